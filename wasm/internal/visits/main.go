// Command visits prints random visits to sandboxes as a JSON array of scenarios, for the browser benchmarks, which can't import package
// clicktest.
//
//	go run ./wasm/internal/visits -visits 10 raft kafka
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"

	"quorumlab/protocols/all"
	"quorumlab/wasm/internal/clicktest"
)

const faultsMax = 12

func main() {
	seed := flag.Int("seed", 1, "the first visit's seed")
	visits := flag.Int("visits", 1, "the number of visits to each sandbox")
	flag.Parse()
	if err := run(flag.Args(), *seed, *visits); err != nil {
		fmt.Fprintln(os.Stderr, "visits:", err)
		os.Exit(1)
	}
}

func run(protocols []string, seed, visits int) error {
	var texts []string
	for _, name := range protocols {
		p := all.Protocol(name)
		if p == nil || p.Sandbox == nil {
			return fmt.Errorf("%q has no sandbox", name)
		}
		for i := range visits {
			v, err := clicktest.Play(p, seed+i, faultsMax)
			if err != nil {
				return fmt.Errorf("%s, seed %d: %w", name, seed+i, err)
			}
			texts = append(texts, v.Text)
		}
	}
	return json.NewEncoder(os.Stdout).Encode(texts)
}
