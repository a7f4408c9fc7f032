package runner

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

func planOf(t *testing.T, text string) *conformance.Plan {
	t.Helper()
	plans, err := conformance.Plans(text+"\nexpect leaders >= 0\n", all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	return plans[0]
}

func TestWhatOnlyTheSimulatorCanDoIsRefused(t *testing.T) {
	system := &System{Settings: []string{"pre-vote"}}
	for text, want := range map[string]string{
		"cluster raft server=3 pre-vote=true latency=5ms seed=2\nrun 1s\ncrash leader silent=true\nisolate n2": "",
		"cluster raft forget-sessions=true":                 "the setting forget-sessions",
		"cluster raft fsync=5ms":                            "the setting fsync",
		"cluster raft\nrun 1s\nset dup=5%":                  "the setting dup",
		"cluster raft\nhold from=n1":                        "only in the simulator",
		"cluster raft\nskew n1 rate=50%":                    "only in the simulator",
		"cluster raft\ncrash n1 disk=torn":                  "loses nothing",
		"cluster raft\nlink n1 n2 kind=MsgApp latency=50ms": "packets, not messages",
	} {
		err := system.Check(planOf(t, text))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

func TestRegionsAndListsExpandToSingleNodes(t *testing.T) {
	for line, want := range map[string][]string{
		"crash eu":                   {"crash n1", "crash n2"},
		"partition eu | us":          {"partition n1 n2 | n3"},
		"link eu eu latency=5ms":     {"link n1 n2 latency=5ms", "link n2 n1 latency=5ms"},
		"link n1,n2 us latency=40ms": {"link n1 n3 latency=40ms", "link n2 n3 latency=40ms"},
		"cut n1 n2":                  {"cut n1 n2"},
	} {
		step := planOf(t, "cluster raft nodes=3\nregion eu n1 n2\nregion us n3\n"+line).Steps[2]
		actions, err := expand(step.Do.(scenario.Act).Action, step.Before)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, action := range actions {
			got = append(got, sim.Line(action))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}
