package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/configfile"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/answer"
)

// configuredTable returns a sandbox's table for a configuration.
func configuredTable(t *testing.T, protocol, text string) *answer.Table {
	t.Helper()
	base, err := scenario.Parse(all.Protocol(protocol).Sandbox.Scenario, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	report, err := configfile.Read(base, []configfile.File{{Data: []byte(text)}})
	if err != nil {
		t.Fatal(err)
	}
	script, err := base.Override(report.Settings)
	if err != nil {
		t.Fatal(err)
	}
	script.Deployment = report.Deployment
	table, err := answer.Incidents(t.Context(), script)
	if err != nil {
		t.Fatal(err)
	}
	return table
}

func TestPatronisLeaderKeyLeavesOnePrimary(t *testing.T) {
	t.Parallel()
	table := configuredTable(t, "replication", "synchronous_mode: true")
	for _, row := range table.Rows {
		notes := strings.Join(row.Notes, " ")
		if row.Verdict != "good" || row.Fix != nil || strings.Contains(notes, "rpl_") || !strings.Contains(notes, "with `synchronous_mode_strict=false`.") {
			t.Errorf("%s is %s: %s %s", row.Title, row.Verdict, row.Answer, notes)
		}
	}
	if table.Outcome != "passed" {
		t.Errorf("the table has %s", table.Outcome)
	}
}

func TestAnIsolatedPatroniPrimaryLosesNothingWithAnyTimings(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ ttl, loopWait, retryTimeout int }{{20, 1, 3}, {20, 2, 3}, {20, 14, 3}, {20, 2, 9}, {25, 5, 5}, {30, 2, 3}, {60, 10, 20}} {
		text := fmt.Sprintf("synchronous_mode: true\nttl: %d\nloop_wait: %d\nretry_timeout: %d", c.ttl, c.loopWait, c.retryTimeout)
		for _, row := range configuredTable(t, "replication", text).Rows {
			if row.Verdict != "good" {
				t.Errorf("%+v: %s is %s: %s", c, row.Title, row.Verdict, row.Answer)
			}
		}
	}
}

func TestARowThatTheModelCannotDecideHasNeitherVerdictNorFix(t *testing.T) {
	t.Parallel()
	table := configuredTable(t, "replication", "loop_wait: 10\npause: true")
	row := table.Rows[1]
	if row.Title != "Isolate the leader" || row.Verdict != "none" || row.Fix != nil || !strings.Contains(strings.Join(row.Notes, " "), "does not fail over") {
		t.Errorf("got %+v", row)
	}
	if table.Outcome != "not checked" || !strings.Contains(table.Summary, "not checked could lose data") {
		t.Errorf("%s: %s", table.Outcome, table.Summary)
	}
}

func TestAFixNamesPatronisSetting(t *testing.T) {
	t.Parallel()
	table := configuredTable(t, "replication", "loop_wait: 10")
	if row := table.Rows[1]; table.Outcome != "failed" || row.Fix == nil || row.Fix.Label != "synchronous_mode=true" || row.Says != "The fix held in all 12 reruns." {
		t.Errorf("%s: %+v", table.Outcome, row)
	}
}

func TestAFixForAKafkaClientAddressesTheCause(t *testing.T) {
	for _, c := range []struct{ text, row, fix string }{
		{"bootstrap.servers=a\nacks=1\nretries=0\nenable.auto.commit=false", "Kill the leader", "acks=all enable.idempotence=true"},
		{"bootstrap.servers=a\ngroup.id=a\nenable.auto.commit=false\nsession.timeout.ms=20000\nheartbeat.interval.ms=100", "Isolate the leader", "auto.offset.reset=earliest"},
	} {
		t.Run(c.fix, func(t *testing.T) {
			t.Parallel()
			if row := rowOf(t, configuredTable(t, "kafka", c.text), c.row); row.Fix == nil || row.Fix.Label != c.fix {
				t.Errorf("%s has the fix %+v: %s %s", row.Title, row.Fix, row.Answer, row.Says)
			}
		})
	}
}
