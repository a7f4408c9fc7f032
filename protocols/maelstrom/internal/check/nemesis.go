package check

import (
	"slices"

	"quorumlab/protocols/internal/trace"
)

// checkNemesis requires that each of the faults was injected at least once.
func checkNemesis(run *trace.Run, faults []string) []trace.Finding {
	injected := map[string]bool{}
	for _, step := range run.Steps {
		switch f := step.Fault; {
		case f == nil:
		case f.Verb == "crash":
			injected["kill"] = true
		case f.Verb == "cut" && f.Both:
			injected["partition"] = true
		case f.Verb == "cut":
			injected["one-way"] = true
		default:
			injected[f.Verb] = true
		}
	}
	i := slices.IndexFunc(faults, func(fault string) bool { return !injected[fault] })
	if i < 0 {
		return nil
	}
	hint := "Raise --time-limit, or lower --nemesis-interval."
	if ofNetwork := faults[i] == "partition" || faults[i] == "one-way"; ofNetwork && len(run.Nodes) == 1 {
		hint = "It cuts only links between nodes. Raise --node-count, or leave it out."
	}
	return []trace.Finding{{Severity: trace.NotChecked, Kind: noFault, Text: "--nemesis " + faults[i] + " never took effect", Hint: hint}}
}
