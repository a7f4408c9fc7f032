package plan

import (
	"slices"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/parts"
	"quorumlab/protocols/engine"
)

const transactional = "a part with transactions"

func hasTransactions(k *parts.Kind) bool { return k.Transaction != nil }

func (s *Step) participants() []engine.Word { return append([]engine.Word{s.Target}, s.Others...) }

// Participants lists the databases of a transaction, in the order of its line.
func (p *Plan) Participants(s *Step) (all []*Part) {
	for _, w := range s.participants() {
		all = append(all, p.Part(w.Value))
	}
	return all
}

// checkParticipants checks the line of a two-phase commit.
func (r *resolver) checkParticipants(s *Step) error {
	var seen []*Part
	for _, w := range s.participants() {
		if part := r.plan.Part(w.Value); part != nil && !hasTransactions(part.Kind) {
			return design.ErrorAt(s.Line, w, "transaction: %s can't take part in two-phase commit, because it can't prepare a transaction; "+
				"only PostgreSQL can. For a payment provider or a queue, use a saga or an outbox", w.Value)
		}
		part, err := r.plan.partFor(s.Line, string(s.Verb), w, transactional, hasTransactions)
		if err != nil {
			return err
		}
		if slices.Contains(seen, part) {
			return design.ErrorAt(s.Line, w, "transaction: %s is named twice", w.Value)
		}
		seen = append(seen, part)
	}
	if s.Recovery && r.service.Options.Pool < 2 {
		return design.ErrorAt(s.Line, engine.Word{}, "recovery: it reserves one connection to each database, so %s needs pool=2 or more", r.service.Name)
	}
	return nil
}

// enlist checks that a two-phase commit's block uses each database, and makes an audit wait for their prepared transactions.
func (r *resolver) enlist(s *Step) error {
	all, inside := r.plan.Participants(s), r.plan.Steps[s.Index+1:]
	for i, part := range all {
		if !slices.ContainsFunc(inside, func(c *Step) bool { return c.Part == part }) {
			return design.ErrorAt(s.Line, s.participants()[i], "transaction: its block never calls %s; add a call, or remove the name", part.Name)
		}
		for _, other := range all {
			part.Feeds |= other.Set()
		}
		if list := part.Kind.Transaction.InDoubt; !slices.Contains(part.Polls, list) {
			part.Polls = append(part.Polls, list)
		}
	}
	r.plan.Lingers = true
	return nil
}
