package security

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/audit"
)

// lostWrites finds acknowledged transfers without a payment, and acknowledged compilations without their output file.
func lostWrites(g *engine.Global, ops []engine.Op) []engine.Harm {
	newestFirst := slices.Clone(ops) // only a lost disk loses payments, so of equal transfers the oldest are missing
	slices.Reverse(newestFirst)
	lost := audit.LostMessages(newestFirst, transferOf, timesPaid(g))
	slices.Reverse(lost)
	return append(lost, audit.LostAccesses(outputs(ops), writtenFor(g))...)
}

// rejectedButApplied finds requests that were rejected after an earlier attempt, or an earlier step of a compilation, had taken effect.
func rejectedButApplied(g *engine.Global, ops []engine.Op) []engine.Harm {
	return append(audit.FailedEffects(ops, transferOf, timesPaid(g)), audit.FailedAccesses(outputs(ops), writtenFor(g))...)
}

// outputs returns the files that compilations write. A file has no content here, so its value is the user who had it written.
func outputs(ops []engine.Op) (writes []audit.Access) {
	for i := range ops {
		if c, ok := ops[i].In.(Compile); ok {
			writes = append(writes, audit.Writing(&ops[i], c.Output, ops[i].Client.String()))
		}
	}
	return writes
}

// writtenFor returns a function that reports whether a file was last written for a user.
func writtenFor(g *engine.Global) func(file, user string) bool {
	users := map[string]string{}
	for _, f := range filesOf(g) {
		users[f.Name] = f.For.String()
	}
	return func(file, user string) bool { return users[file] == user }
}

// duplicatePayments finds transfers that were paid more often than they were requested. A forged payment is not a duplicate.
func duplicatePayments(g *engine.Global, ops []engine.Op) []engine.Harm {
	return audit.Duplicates(ops, transferOf, timesPaid(g))
}

func transferName(user engine.NodeID, t Transfer) string {
	return say.Sprintf("%v %d %s", user, t.Amount, t.To)
}

func transferOf(o *engine.Op) (string, bool) {
	t, ok := o.In.(Transfer)
	return transferName(o.Client, t), ok
}

func timesPaid(g *engine.Global) func(name string) int {
	times := map[string]int{}
	for _, p := range paidOf(g) {
		times[transferName(p.User, Transfer{p.To, p.Amount})]++
	}
	return func(name string) int { return times[name] }
}
