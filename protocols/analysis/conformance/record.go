package conformance

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"go.yaml.in/yaml/v4"
)

// A Record holds the results of running one scenario on real servers. It is stored as real/NAME.yaml in the engine's folder.
type Record struct {
	// Scenario is the text of a case that exists only for this comparison. If it is empty, the text is scenarios/NAME.txt.
	Scenario string `yaml:"scenario,omitempty"`
	Program  string `yaml:"program,omitempty"` // with its version: "RabbitMQ 4.2.5"
	Client   string `yaml:"client,omitempty"`  // the client library, whose policies decide half of what a client sees
	Runs     int    `yaml:"runs,omitempty"`
	// Scale is how many times slower than simulated time the real runs were. All recorded times are divided by it.
	Scale int `yaml:"scale,omitempty"`
	// Lag is the longest that the runner overslept in any run, in wall-clock time. Smaller differences prove nothing.
	Lag      string   `yaml:"lag,omitempty"`
	Branches []Branch `yaml:"branches,omitempty"`
}

// A Branch holds the results of one Plan.
type Branch struct {
	Name    string `yaml:"name"`
	Cluster string `yaml:"cluster"` // the cluster line
	// Skipped says why real servers can't run this branch. Its comparisons are then unobserved.
	Skipped string `yaml:"skipped,omitempty"`
	Lines   []Line `yaml:"lines"`
}

// A Line holds the results of one Step.
type Line struct {
	Text string `yaml:"line"`
	// Shortened is how long the real runs waited, if that was less than the line says.
	Shortened   string       `yaml:"shortened,omitempty"`
	Comparisons []Comparison `yaml:"compared,omitempty"`
}

// A Comparison holds both sides' values of one Check.
type Comparison struct {
	Kind      Kind     `yaml:"kind"`
	Subject   string   `yaml:"subject,omitempty"`
	Simulator string   `yaml:"simulator"`
	Real      []string `yaml:"real,flow,omitempty"` // one value per run; empty if unobserved
	Verdict   Verdict  `yaml:"verdict"`
	// Reason explains an accepted difference. It is written by hand, and kept when the scenario is recorded again.
	Reason string `yaml:"reason,omitempty"`
}

// File returns the path of a record within its engine's folder.
func File(name string) string { return "real/" + name + ".yaml" }

// Names lists the records in an engine's folder, in alphabetical order.
func Names(folder fs.FS) []string {
	files, _ := fs.Glob(folder, File("*")) // the pattern is valid
	for i, file := range files {
		files[i] = strings.TrimSuffix(path.Base(file), ".yaml")
	}
	return files
}

// Read reads a record from an engine's folder. If there is none, the error wraps fs.ErrNotExist.
func Read(folder fs.FS, name string) (*Record, error) {
	data, err := fs.ReadFile(folder, File(name))
	if err != nil {
		return nil, err
	}
	var r Record
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	decoder.KnownFields(true)
	if err := decoder.Decode(&r); err != nil {
		return nil, fmt.Errorf("%s: %w", File(name), err)
	}
	return &r, nil
}

// Text returns the scenario that a record of this name is about.
func (r *Record) Text(folder fs.FS, name string) (string, error) {
	if r.Scenario != "" {
		return r.Scenario, nil
	}
	text, err := fs.ReadFile(folder, "scenarios/"+name+".txt")
	return string(text), err
}

// Marshal returns the contents of the record's file.
func (r *Record) Marshal() ([]byte, error) {
	var b bytes.Buffer
	encoder := yaml.NewEncoder(&b)
	encoder.SetIndent(2)
	if err := encoder.Encode(r); err != nil {
		return nil, err
	}
	err := encoder.Close()
	return b.Bytes(), err
}
