package readback

import (
	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/sim"
)

// Transfer is the [Suite.Work] of a commit protocol whose accounts start with 1,000,000,000. Each amount is another power of two, so a
// balance shows exactly which transfers it includes.
func Transfer(r *Run, round int) {
	if round < 30 {
		r.Command("n1 begin from=n2.alice to=n3.bob amount=%d", 1<<(round-1))
	}
}

// Balances is the [Suite.ReadBack] for [Transfer].
func Balances(r *Run) Answer {
	const initial = 1_000_000_000
	alice, debitKnown := r.Ask("c1 read account=n2.alice").(bank.Balance)
	bob, creditKnown := r.Ask("c1 read account=n3.bob").(bank.Balance)
	debited, credited := initial-alice.Amount, bob.Amount-initial
	lost, failed := &Finding{}, &Finding{}
	for _, o := range r.World.Ops() {
		switch b, ok := o.In.(bank.Begin); {
		case !ok:
		case !debitKnown || !creditKnown: // an account is still locked
			lost.Unknown, failed.Unknown = append(lost.Unknown, o.ID), append(failed.Unknown, o.ID)
		default:
			lost.Add(o.ID, o.Succeeded() && debited&credited&b.Amount == 0)
			failed.Add(o.ID, o.Refused() && (debited|credited)&b.Amount != 0)
		}
	}
	return Answer{sim.LostWrites: lost, sim.FailedButApplied: failed}
}
