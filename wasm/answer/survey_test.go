package answer_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/answer"
)

func tableOf(t *testing.T, protocol, settings string) *answer.Table {
	t.Helper()
	script, err := scenario.Parse(open(t, all.Protocol(protocol), settings).text, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	table, err := answer.Incidents(t.Context(), script)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

func rowOf(t *testing.T, table *answer.Table, title string) answer.Row {
	t.Helper()
	i := slices.IndexFunc(table.Rows, func(r answer.Row) bool { return r.Title == title })
	if i < 0 {
		t.Fatalf("no row %q in %+v", title, table)
	}
	return table.Rows[i]
}

// With -every, this checks all sandboxes.
func TestRowsAreWhatTheirScenariosShow(t *testing.T) {
	cases := [][2]string{{"replication", "misses=20"}, {"twophase", ""}, {"paxos", ""}, {"transactions", ""}, {"generals", ""}, {"raft", ""}}
	for _, e := range all.Protocols() {
		if p := e.Protocol; *every {
			cases = append(cases, [2]string{p.Name, *with})
		}
	}
	for _, c := range cases {
		t.Run(strings.TrimSuffix(c[0]+"/"+c[1], "/"), func(t *testing.T) {
			t.Parallel()
			table, protocol := tableOf(t, c[0], c[1]), all.Protocol(c[0])
			for _, in := range protocol.Sandbox.Incidents {
				if !slices.ContainsFunc(table.Rows, func(r answer.Row) bool { return slices.Contains(r.Incidents, scenario.IncidentName(&in)) }) {
					t.Errorf("%s has no row", in.Title)
				}
			}
			for _, row := range table.Rows {
				if row.Verdict != "none" {
					checkRow(t, open(t, protocol, ""), row)
				}
			}
		})
	}
}

// checkRow compares a row with the ordinary runner's card for its scenario, and with the page's card and fix.
func checkRow(t *testing.T, p *page, row answer.Row) {
	card, _ := headless(t, row.Scenario)
	if card.Verdict != row.Verdict || !strings.HasPrefix(row.Answer, card.Title) || card.Text != row.Detail || !reflect.DeepEqual(card.Counters, row.Counters) {
		t.Errorf("the row is %+v, but the runner says %+v", row, card)
	}
	if slices.ContainsFunc(row.Notes, garbled.MatchString) {
		t.Errorf("%s: a note is incomplete: %q", row.Title, row.Notes)
	}
	p.play(row.Scenario)
	if o := p.story().Outcome; o == nil || o.Verdict != row.Verdict || o.Title != card.Title || o.Text != row.Detail {
		t.Fatalf("the row is %+v, but the page says %v", row, o)
	}
	fix := p.fix()
	if row.Fix == nil {
		if fix.Fix != nil {
			t.Errorf("%s has no fix, but the page offers %s", row.Title, fix.Fix.Settings)
		}
		return
	}
	if fix.Fix == nil || fix.Fix.Settings != row.Fix.Settings || fix.Says != row.Says {
		t.Fatalf("%s has the fix %+v, but the page says %q", row.Title, row.Fix, fix.Says)
	}
	before := p.story().Outcome
	p.vary(fix.Fix.Settings)
	if len(row.Incidents) > 0 && !p.story().Outcome.improvesOn(before) {
		t.Errorf("%s: the fix %s does not improve the verdict", row.Title, fix.Fix.Settings)
	}
}

func TestRowsWaitForTheOutcome(t *testing.T) {
	for _, c := range []struct{ protocol, settings, title, verdict, says string }{
		{"replication", "misses=20", "Isolate the leader", "broken", "The failover to"}, // green at the sandbox's settling time
		{"zookeeper", "tick=10s session=40s", "Isolate the leader", "good", "became the leader"},
		{"quorum", "", "Kill a replica, then Restart replicas", "broken", " of 5 runs."}, // only the repair shows the harm
		{"replication", "limit=100", "Kill a follower", "none", "reached its limit"},
		{"replication", "limit=400", "Kill a follower", "good", "the outcome could still change"},
		{"replication", "", "Kill a follower", "good", "is not guaranteed with `replication mode = async`"},
		{"hystrix", "", "Hang the dependency", "good", "It has recovered, but was still degraded"},
		{"raft", "server=1", "Kill a follower", "none", "does not apply"},
		{"replication", "limit=20", "Kill a follower", "none", "ends before the cluster is ready"},
		{"transactions", "", "Race step by step", "none", "the steps that you choose"},
	} {
		row := rowOf(t, tableOf(t, c.protocol, c.settings), c.title)
		if text := row.Answer + strings.Join(row.Notes, " "); row.Verdict != c.verdict || !strings.Contains(text, c.says) {
			t.Errorf("%+v: %s: %s", c, row.Verdict, text)
		}
	}
}
