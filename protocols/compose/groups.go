package compose

import (
	"quorumlab/protocols/compose/internal/parts"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// groupGoals declares the lag of each service that consumes a log, such as log.indexer.lag.
func groupGoals(part *plan.Part) (goals []engine.Goal) {
	for i, s := range part.Subscriptions {
		name, group := s.Service.Name, ""
		if part.Groups != nil {
			group = part.Groups[i].Name
		}
		if part.Kind.HasGroups() {
			goals = append(goals, engine.Measure(name+".lag", "how many records are past the committed offsets of the consumer group "+name,
				func(g *engine.Global, _ struct{}) int64 { return parts.GroupLag(g, group) }).
				Said("records that "+name+" has yet to commit").Labeled("lag of "+name).Now())
		}
	}
	return goals
}

// slowestGroup returns the consumer group that lags most, or "" unless it is behind another one.
func slowestGroup(part *plan.Part, own *engine.Global) (name string) {
	var least, most int64
	for i, group := range part.Groups {
		lag := parts.GroupLag(own, group.Name)
		if i == 0 || lag > most {
			name, most = group.Name, lag
		}
		if i == 0 || lag < least {
			least = lag
		}
	}
	if least == most {
		return ""
	}
	return name
}
