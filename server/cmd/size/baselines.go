package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"text/tabwriter"
)

// tolerance is how many percent a download may exceed its baseline.
const tolerance = 3

// baselines is the content of baselines.json.
type baselines struct {
	Go    string         `json:"go"`    // the version that compiled the modules, such as "go1.26"
	Bytes map[string]int `json:"bytes"` // by the download's name

	ignoreModules bool
}

func readBaselines(file string) (baselines, error) {
	var b baselines
	data, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(data, &b)
	}
	if err != nil {
		return b, fmt.Errorf("cannot read the baselines in %s: %w", file, err)
	}
	return b, nil
}

// record stores new baselines, unless a download is above its ceiling.
func record(file, goVersion string, measured []download) error {
	b := baselines{Go: goVersion, Bytes: make(map[string]int)}
	for _, d := range measured {
		if err := d.checkCeiling(); err != nil {
			return fmt.Errorf("nothing was recorded: %w", err)
		}
		b.Bytes[d.name] = d.size
	}
	data, err := json.MarshalIndent(b, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(file, append(data, '\n'), 0o644)
}

func (d download) checkCeiling() error {
	if d.ceiling > 0 && d.size > d.ceiling {
		return fmt.Errorf("%s: %s kB is above the ceiling of %s kB, which recording cannot raise", d.name, kB(d.size), kB(d.ceiling))
	}
	return nil
}

// check returns an error if d is too large.
func (b baselines) check(d download) error {
	if err := d.checkCeiling(); err != nil || d.module && b.ignoreModules {
		return err
	}
	const advice = "if that is intended, run `make size RECORD=1` and give the reason in the commit"
	switch base, ok := b.Bytes[d.name]; {
	case !ok:
		return fmt.Errorf("%s has no baseline; %s", d.name, advice)
	case d.size*100 > base*(100+tolerance):
		return fmt.Errorf("%s: %s kB is more than %d%% above the baseline of %s kB; %s", d.name, kB(d.size), tolerance, kB(base), advice)
	}
	return nil
}

// report prints a table, and returns an error for each download that is too large.
func report(w io.Writer, measured []download, b baselines) error {
	var errs []error
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprint(t, "brotli kB\tbaseline\tchange\tceiling\t\n")
	for _, d := range measured {
		base, change, note := b.Bytes[d.name], "", ""
		if base > 0 {
			change = fmt.Sprintf("%+.1f%%", 100*float64(d.size-base)/float64(base))
		}
		if err := b.check(d); err != nil {
			errs, note = append(errs, err), "  FAILS"
		} else if d.size*100 < base*(100-tolerance) && !(d.module && b.ignoreModules) {
			note = "  smaller; keep the saving with RECORD=1"
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t  %s%s\n", kB(d.size), kB(base), change, kB(d.ceiling), d.name, note)
	}
	return errors.Join(append(errs, t.Flush())...)
}

// kB formats a size for the table, where 0 stands for none.
func kB(bytes int) string {
	if bytes == 0 {
		return ""
	}
	return fmt.Sprintf("%.1f", float64(bytes)/1000)
}
