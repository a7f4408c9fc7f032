package broadcast

import "quorumlab/protocols/engine"

// Which limits a goal to one process, or to messages with one value.
type Which struct {
	Node  engine.NodeID `arg:"true" optional:"true" help:"default: all running processes"`
	Value string        `help:"count only recent messages with this value"`
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("delivered", "number of deliveries, by all running processes or by the given one", total(func(p *process, value string) (n int) {
			if value == "" {
				return p.count
			}
			for _, m := range p.log {
				if m.Value == value {
					n++
				}
			}
			return n
		})).Said("deliveries[ of {value}][ by {node}]").Labeled("deliveries"),
		engine.Measure("held-back", "number of messages in hold-back queues", total(func(p *process, value string) (n int) {
			for _, h := range p.holdBack {
				if value == "" || h.Value == value {
					n++
				}
			}
			return n
		})).Said("messages held back[ with the value {value}][ at {node}]").Labeled("messages held back"),
		engine.When("diverged", "whether two processes have delivered the same messages, but a different value last", diverged).
			Said("two replicas have diverged / no two replicas have diverged").Labeled("two replicas diverge"),
	}
}

func total(count func(p *process, value string) int) func(*engine.Global, Which) int64 {
	return func(g *engine.Global, w Which) (n int64) {
		for id, p := range engine.Each[*process](g) {
			if w.Node == 0 || w.Node == id {
				n += int64(count(p, w.Value))
			}
		}
		return n
	}
}

// value is the process's state as a replica of a register, which each delivery overwrites.
func (p *process) value() string {
	if len(p.log) == 0 {
		return ""
	}
	return p.log[len(p.log)-1].Value
}

func diverged(g *engine.Global, _ struct{}) bool {
	for _, p := range engine.Each[*process](g) {
		for _, q := range engine.Each[*process](g) {
			if _, missing := p.delivered.lacks(&q.delivered); !missing && !p.stopped && !q.stopped && p.count == q.count && p.value() != q.value() {
				return true
			}
		}
	}
	return false
}
