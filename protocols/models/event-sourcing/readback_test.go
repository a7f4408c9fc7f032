package eventsourcing

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

// An accountTest gives each write its own amount, so that a client can identify the events from the balance at each version.
type accountTest struct{ writes, reads []engine.OpID }

func (a *accountTest) work(r *readback.Run, round int) {
	if round == 1 {
		*a = accountTest{}
	}
	command := []string{"deposit", "deposit", "withdraw"}[r.Rand.IntN(3)]
	if op := r.Command("%v %s %d", r.Any("client"), command, 100+round); op != 0 {
		a.writes = append(a.writes, op)
	}
	if op := r.Command("%v balance", r.Any("client")); op != 0 {
		a.reads = append(a.reads, op)
	}
}

func amountOf(o *sim.Op) int {
	if w, ok := o.In.(Withdraw); ok {
		return w.Amount
	}
	return o.In.(Deposit).Amount
}

func (a *accountTest) readBack(r *readback.Run) readback.Answer {
	versions := map[int][]int{} // by amount
	r.OnCopy(func() {
		for v, before := 1, 0; ; v++ {
			at, ok := r.Ask("c1 balance at=%d", v).(Amount)
			if !ok || at.Version < v {
				break
			}
			amount := max(at.Dollars-before, before-at.Dollars)
			versions[amount], before = append(versions[amount], v), at.Dollars
		}
	})
	answer := r.ByEffects(a.writes, func(op engine.OpID) int { return len(versions[amountOf(r.Op(op))]) })
	stale := &readback.Finding{}
	for _, op := range a.reads {
		read := r.Op(op)
		earlier := func(w engine.OpID) bool { return r.Op(w).Succeeded() && r.Op(w).Return <= read.Call }
		switch {
		case !read.Succeeded():
		case slices.ContainsFunc(answer[sim.LostWrites].Harmed, earlier): // versions were reused, so a balance doesn't say what it includes
			stale.Unknown = append(stale.Unknown, op)
		case slices.ContainsFunc(a.writes, func(w engine.OpID) bool {
			return earlier(w) && r.Op(w).Out.(Appended).Version > read.Out.(Amount).Version
		}):
			stale.Harmed = append(stale.Harmed, op)
		}
	}
	answer[sim.StaleReads] = stale
	return answer
}

func TestReadBack(t *testing.T) {
	const cluster = "cluster event-sourcing client=3 push=150ms latency=1ms..40ms "
	everyone := []string{"store", "projection", "client"}
	a := &accountTest{}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 200 * engine.Millisecond, Settle: 10 * engine.Second, Seeds: 16,
		Clusters: []readback.Cluster{
			{Text: cluster + "retry=200ms snapshot-every=5", Victims: everyone, Durable: true},
			{Text: cluster + "retry=70ms event-ids=new", Victims: everyone, Durable: true},
			{Text: cluster + "retry=70ms event-ids=new expected=false", Victims: []string{"store"}, Durable: true},
			{Text: cluster + "retry=70ms event-ids=new", Faults: []readback.Fault{readback.DiskLoss, readback.PowerLoss, readback.Isolate}, Unchecked: true},
		},
		Work: a.work, ReadBack: a.readBack,
		Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites, sim.StaleReads, sim.FailedButApplied}})
}

func TestAWithdrawalThatItsOwnFirstAttemptMakesFailTookEffect(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster event-sourcing event-ids=new latency=10ms seed=1
		command c1 deposit 50
		run 1s
		command c1 withdraw 50
		run 25ms
		cut n1 c1
		run 500ms
		heal
		run 2s
		expect acknowledged = 1
		expect failed-but-applied = 1`)
}
