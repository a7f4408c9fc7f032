package replog_test

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	multipaxos "quorumlab/protocols/models/multi-paxos"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/raft"
	"quorumlab/protocols/sim"
)

// press starts a sandbox and plays some incidents, whose titles are separated by commas.
func press(t *testing.T, p *engine.Protocol, settings, titles string) *sim.Recording {
	t.Helper()
	rec := stagetest.Sandbox(t, p, settings)
	for title := range strings.SplitSeq(titles, ", ") {
		i := slices.IndexFunc(p.Sandbox.Incidents, func(in engine.Incident) bool { return in.Title == title })
		if i < 0 || !stagetest.Press(t, rec, p.Sandbox.Incidents[i], p.Sandbox.Settle) {
			t.Fatalf("%s does not apply", title)
		}
	}
	return rec
}

func TestAnswers(t *testing.T) {
	etcd, small, paxos := &raft.Protocol, &raftsmall.Protocol, &multipaxos.Protocol
	for _, c := range []struct {
		protocol                  *engine.Protocol
		settings, incidents, want string
	}{
		{etcd, "", "Kill the leader", "good: n3 took over in term 2, after 382 ms"},
		{etcd, "server=2", "Kill the leader", "degraded: No server can take over: at most 1 of 2 can communicate"},
		{etcd, "", "Kill a follower", "good: n1 still leads term 1, with 4 of 5 servers"},
		{etcd, "server=2", "Kill a follower", "degraded: n1 still acts as leader, but reaches only 1 of 2 servers"},
		{etcd, "", "Partition 2–3", "degraded: Only n3 can commit; x=4 is stuck at n1"},
		{etcd, "check-quorum=true", "Partition 2–3", "degraded: n3 leads with a majority, but c1 can't reach it"},
		{etcd, "server=4", "Partition 2–3", "degraded: n1 still acts as leader, but reaches only 2 of 4 servers"},
		{etcd, "", "Partition 2–3, Heal the network", "good: n1 and n2 discarded x=4 at index 5, where it was never committed"},
		{etcd, "", "Isolate a follower, Heal the network", "good: n2's higher term deposed n1, although n1 had a majority"},
		{etcd, "pre-vote=true", "Isolate a follower, Heal the network", "good: n2 caught up with n1, which still leads term 1"},
		{small, "", "Kill the leader", "good: v4 survived: n4 had it, and committed it in term 2"},
		{small, "", "Kill the leader, Restart servers", "good: n1 is back as a follower of n4, and has caught up"},
		{small, "no-op=false", "Kill the leader", "degraded: v4 survived, but n4 can't commit it yet"},
		{small, "election=300ms", "Kill the leader", "degraded: A majority is running, but has not elected a leader yet"},
		{paxos, "", "Kill the leader", "good: n4 finished n1's proposal: v4 is chosen in slot 4"},
		{paxos, "", "Isolate the leader, Heal the network", "good: n1 is back as a follower of n2, and has caught up"},
		{paxos, "", "Isolate the leader, Propose a value, Heal the network", "good: n1 discarded v4 in slot 4, where it was never chosen"},
	} {
		a := stagetest.Answer(press(t, c.protocol, c.settings, c.incidents))
		if got := a.Verdict.String() + ": " + a.Title; got != c.want || len(a.Why) < 2 || len(a.Why) > 4 {
			t.Errorf("%s %s, %s: %q in %d steps, expected %q", c.protocol.Name, c.settings, c.incidents, got, len(a.Why), c.want)
		}
	}
}

func TestOneCutLinkMakesTwoServersDeposeEachOther(t *testing.T) {
	rec := stagetest.Sandbox(t, &multipaxos.Protocol, "server=3")
	cut := engine.Incident{Lines: func(*engine.Snapshot) []string { return []string{"cut n1 n3 both=true"} }}
	stagetest.Press(t, rec, cut, 3*engine.Second)
	if a := stagetest.Answer(rec); a.Verdict != engine.Degraded || a.Label != "Unstable" {
		t.Errorf("%v, %s: %s", a.Verdict, a.Label, a.Title)
	}
}

// act applies action lines, and lets the run go on for a while.
func act(t *testing.T, rec *sim.Recording, then engine.Duration, lines ...string) {
	t.Helper()
	stagetest.Press(t, rec, engine.Incident{Lines: func(*engine.Snapshot) []string { return lines }}, then)
}

func TestAFailoverBeginsWithTheCrashAndNotWithACutOffCandidate(t *testing.T) {
	rec := stagetest.Sandbox(t, &multipaxos.Protocol, "server=3")
	act(t, rec, engine.Second, "isolate n3")
	act(t, rec, engine.Second, "crash n1")
	if start := stagetest.Answer(rec).Counters[2].Start; start.Text != "crash n1" {
		t.Errorf("the failover is timed from %+v", start)
	}
}

func TestACommandedElectionIsNotATimeout(t *testing.T) {
	rec := stagetest.Sandbox(t, &raftsmall.Protocol, "")
	act(t, rec, engine.Second, "crash n1", "command n2 campaign")
	if why := stagetest.Answer(rec).Why; why[1].Text != "n2 campaigns in term 2" {
		t.Errorf("the steps are %+v", why)
	}
}

func TestCountersAgreeWithTheRun(t *testing.T) {
	p := &raft.Protocol
	rec := stagetest.Sandbox(t, p, "")
	stagetest.Press(t, rec, p.Sandbox.Incidents[0], 0)
	crashed := rec.Head().Now()
	leads := func(m engine.Member) bool { return !m.Down && m.Status.Name == "leader" }
	for len(rec.Head().Snapshot(nil).Select(leads)) == 0 {
		if a := stagetest.Answer(rec); a.Verdict != engine.Degraded || !rec.Next(crashed+engine.Time(engine.Second)) {
			t.Fatalf("without a leader at %v: %s", rec.Head().Now(), a.Title)
		}
	}
	failover := engine.Sprint("%", engine.Duration(rec.Head().Now()-crashed).Rounded())
	rec.Run(crashed + engine.Time(p.Sandbox.Settle))
	puts := 0
	for _, op := range rec.Head().Ops() {
		if _, ok := op.In.(raft.Put); ok && op.Succeeded() {
			puts++
		}
	}
	if c := stagetest.Answer(rec).Counters; c[2].Value != failover || c[3].Value != engine.Sprint("%", puts) {
		t.Errorf("the counters are %v and %v, expected %s and %d", *c[2], *c[3], failover, puts)
	}
}
