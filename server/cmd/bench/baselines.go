package main

import (
	"encoding/json"
	"fmt"
	"os"
)

const baselinesFile = "server/cmd/bench/baselines.json"

// baselines holds the recorded values of the gated results, by benchmark and then by result.
type baselines map[string]map[string]float64

func loadBaselines(file string) (baselines, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("%w; run the command from the root of the repository", err)
	}
	var b baselines
	if err := json.Unmarshal(text, &b); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	if b == nil {
		return nil, fmt.Errorf("%s: expected a JSON object", file)
	}
	return b, nil
}

// record replaces all baselines of one benchmark with the given results.
func (b baselines) record(benchmark string, results []result) {
	values := map[string]float64{}
	for _, r := range results {
		if r.gated() {
			values[r.name] = rounded(r.value, 4)
		}
	}
	if b[benchmark] = values; len(values) == 0 {
		delete(b, benchmark)
	}
}

func (b baselines) save(file string) error {
	text, err := json.MarshalIndent(b, "", "\t")
	if err != nil {
		return err
	}
	return os.WriteFile(file, append(text, '\n'), 0o644)
}
