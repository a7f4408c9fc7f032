package plan

import (
	"slices"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/internal/backlog"
)

// A Subscription is a service's handler for a queue's jobs.
type Subscription struct {
	Service *Service
	Handler *Step
}

// subscribe lists each queue's consumers. Several services can share only a queue that gives each of them every job.
func (p *Plan) subscribe() error {
	for _, s := range p.Services {
		for _, h := range s.Steps {
			if h.Verb != design.On || h.Part == nil {
				continue
			}
			switch queue := h.Part; {
			case queue.SubscriptionOf(s.Name) != nil:
				return design.ErrorAt(h.Line, h.Target, "on: %s already has a handler for %s", s.Name, queue.Name)
			case queue.Subscriptions != nil && !queue.Kind.HasGroups():
				return design.ErrorAt(h.Line, h.Target, "on: %s already consumes %s. %s delivers each job to one consumer, so two services would "+
					"compete for the jobs; to give both every job, use Kafka or a second queue", queue.Subscriptions[0].Service.Name, queue.Name, queue.Kind.Title)
			}
			h.Part.Subscriptions = append(h.Part.Subscriptions, Subscription{s, h})
		}
	}
	return nil
}

// SubscriptionOf returns the subscription of the service with a name, or nil.
func (p *Part) SubscriptionOf(service string) *Subscription {
	if i := slices.IndexFunc(p.Subscriptions, func(s Subscription) bool { return s.Service.Name == service }); i >= 0 {
		return &p.Subscriptions[i]
	}
	return nil
}

// formGroups makes each service a consumer group, if there are several. A single group has no name, as in the engine by itself.
func (p *Part) formGroups() {
	if len(p.Subscriptions) < 2 {
		return
	}
	for _, s := range p.Subscriptions {
		group := backlog.Group{Name: s.Service.Name}
		for _, seat := range p.Seats {
			if seat.Handler == s.Handler {
				seat.Group, group.Members = group.Name, append(group.Members, seat.ID)
			}
		}
		p.Groups = append(p.Groups, group)
	}
}
