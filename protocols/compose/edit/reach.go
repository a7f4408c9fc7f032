package edit

import (
	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
)

// consumer returns the first service that consumes a queue, and its handler.
func (d *document) consumer(queue *plan.Part) (*plan.Service, *plan.Step) {
	if queue.Subscriptions == nil {
		return nil, nil
	}
	return queue.Subscriptions[0].Service, queue.Subscriptions[0].Handler
}

// reach visits each step that a handler leads to, through requests, queues and relays that poll a store.
func (d *document) reach(h *plan.Step, visit func(*plan.Step)) {
	seen := map[*plan.Step]bool{}
	var enter func(*plan.Step)
	enter = func(h *plan.Step) {
		if h == nil || seen[h] {
			return
		}
		seen[h] = true
		walk([]*plan.Step{h}, func(s *plan.Step) {
			visit(s)
			if s.Verb == design.Ask {
				enter(s.Service.Route(s.Route.Value))
			} else if s.Verb == design.Call {
				for _, next := range s.Part.Subscriptions {
					enter(next.Handler)
				}
				for _, other := range d.plan.Services {
					for _, relay := range other.Periodic {
						if find(relay, targets(s.Part.Name)) != nil && templateOf(s.Part.Kind).role == storeRole {
							enter(relay)
						}
					}
				}
			}
		})
	}
	enter(h)
}
