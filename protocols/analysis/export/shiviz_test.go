package export_test

import (
	"encoding/json"
	"maps"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/sim"
)

var (
	shivizReceive = regexp.MustCompile(`^receive .*? \| message: (\S+)`)
	shivizSend    = regexp.MustCompile(`(?:sent:|;) (\S+\.\d+) to `)
)

// The rules are those of js/shiviz.js and js/model/modelGraph.js in github.com/DistributedClocks/shiviz: line 1 parses the events, a
// host's own entry counts them from 1, and each clock is what the host's earlier events and the senders' clocks imply.
func TestAShiVizLogParsesWithItsOwnExpressionAndHasCorrectClocks(t *testing.T) {
	eachSample(t, func(t *testing.T, s sample) {
		text, _ := s.export(t, export.ShiViz)
		lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
		if len(lines) < 3 || lines[1] != "" || strings.ContainsAny(text, "\r\u2028\u2029") {
			t.Fatalf("expected an expression, an empty delimiter and one event per line: %.200q", text)
		}
		parser := regexp.MustCompile("^" + lines[0] + "$")
		clocks, senders, received := map[string]map[string]int{}, map[string]map[string]int{}, 0
		for _, line := range lines[2:] {
			m := parser.FindStringSubmatch(line)
			if m == nil {
				t.Fatalf("the expression doesn't match %q", line)
			}
			host, event := m[parser.SubexpIndex("host")], m[parser.SubexpIndex("event")]
			var got map[string]int
			if err := json.Unmarshal([]byte(m[parser.SubexpIndex("clock")]), &got); err != nil {
				t.Fatalf("%q: %v", line, err)
			}
			want := map[string]int{}
			maps.Copy(want, clocks[host])
			want[host]++
			if id := shivizReceive.FindStringSubmatch(event); id != nil {
				received++
				if senders[id[1]] == nil && s.options.From == 0 {
					t.Fatalf("nothing sent the message of %q", line)
				}
				for other, n := range senders[id[1]] {
					want[other] = max(want[other], n)
				}
			}
			if !maps.Equal(got, want) {
				t.Fatalf("%q: expected the clock %v", line, want)
			}
			clocks[host] = want
			for _, id := range shivizSend.FindAllStringSubmatch(event, -1) {
				if strings.HasPrefix(id[1], host+".") && senders[id[1]] == nil {
					senders[id[1]] = want
				}
			}
		}
		if want := s.count(sim.KindRecv); received != want {
			t.Errorf("the log has %d of %d received messages", received, want)
		}
	})
}

func TestAShiVizLogOfIdleTimersIsNotEmpty(t *testing.T) {
	s := sampleOf(t, "cluster raft seed=1\nrun 100ms\n", 1000)
	s.options.From = 1
	if text, summary := s.export(t, export.ShiViz); summary.Events < 2 || strings.Count(text, "\n") != 3 {
		t.Errorf("expected one of the %d idle timers:\n%s", summary.Events, text)
	}
}
