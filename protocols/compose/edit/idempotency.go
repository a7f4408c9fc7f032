package edit

import (
	"slices"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

const idempotencyKey = "idempotency-key"

func (d *document) chargesAmong(own [][]*plan.Step) (all []*plan.Step) {
	for _, call := range own {
		if s := call[0]; s.Part != nil && templateOf(s.Part.Kind).role == providerRole && d.gives(s.Part, "charge")(s) {
			all = append(all, s)
		}
	}
	return all
}

// keySetting describes the idempotency key of a connection's first charge, if it has a charge.
func (d *document) keySetting(own [][]*plan.Step, ends string) []Setting {
	charges := d.chargesAmong(own)
	if charges == nil {
		return nil
	}
	s := Setting{Name: "idempotency key", Help: "with the request’s ID as its key, a repeated call returns the first result and doesn’t charge again",
		Value: none, Default: none, Choices: []string{none, "$id"}, Gesture: idempotencyKey + " " + ends}
	if key := option(charges[0].Command, idempotencyKey); key != "" {
		if s.Value = key; !slices.Contains(s.Choices, key) {
			s.Choices = append(s.Choices, key)
		}
	}
	return []Setting{s}
}

func (d *document) setIdempotencyKey(from, to, on, key string) error {
	var charges []*plan.Step
	if s := d.plan.Service(from); s != nil {
		charges = d.chargesAmong(calls(s, to, on))
	}
	if charges == nil {
		return say.Errorf("%s does not charge at %s", engine.Quote(from), engine.Quote(to))
	}
	if key == none {
		key = ""
	}
	for _, s := range charges {
		d.setOption(d.declared(s.Line), engine.Field{Name: idempotencyKey}, key)
	}
	return nil
}
