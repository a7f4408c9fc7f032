package all

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// Package fleet describes the shared scenarios.
func TestServiceRegistriesRunTheSameActionsInSharedScenarios(t *testing.T) {
	for _, scenario := range []string{"register", "dies", "says-goodbye", "one-cut", "stale-list"} {
		first, of := "", ""
		for _, e := range Protocols() {
			if !slices.ContainsFunc(e.Protocol.Commands(), func(c any) bool { return engine.SameType(c, fleet.Lookup{}) }) {
				continue // not a service registry
			}
			text, err := fs.ReadFile(protocols.Scenarios(e.Protocol.Name), "scenarios/"+scenario+".txt")
			if err != nil {
				t.Error(err)
				continue
			}
			switch done := actions(string(text)); {
			case of == "":
				first, of = done, e.Protocol.Name
			case done != first:
				t.Errorf("%s: the actions in %s are\n%sbut in %s they are\n%s", scenario, of, first, e.Protocol.Name, done)
			}
		}
		if first == "" {
			t.Errorf("%s has no actions", scenario)
		}
	}
}

// actions returns the action lines of a recorded run, with their times.
func actions(text string) (done string) {
	_, output, _ := strings.Cut(text, "\n----\n")
	for line := range strings.Lines(output) {
		if strings.Contains(line, "ms ") && strings.Contains(line, " you: ") {
			done += line
		}
	}
	return done
}
