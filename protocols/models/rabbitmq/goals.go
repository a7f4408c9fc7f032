package rabbitmq

import (
	"slices"

	"quorumlab/protocols/engine"
)

type (
	jobForm struct {
		Job string `arg:"true" optional:"true" help:"job ID; default: all jobs"`
	}
	queueForm struct {
		Queue string `arg:"true" optional:"true" help:"queue name; default: all queues except the dead-letter queue"`
	}
	noForm struct{}
)

func goals() []engine.Goal {
	counted := func(name, help, label string, count func(q *queue) int) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, f queueForm) (sum int64) {
			for _, n := range engine.Each[*broker](g) {
				for _, q := range n.queues {
					if n.serves && (q.Name == f.Queue || f.Queue == "" && q.Name != dead) {
						sum += int64(count(q))
					}
				}
			}
			return sum
		}).Said(label + "[ in queue {queue}]").Labeled(label)
	}
	return []engine.Goal{
		engine.Measure("effects", "how many times jobs took effect, across all consumers' databases", func(g *engine.Global, f jobForm) (times int64) {
			for i := range g.IDs {
				for _, job := range effectsAt(g, i) {
					if f.Job == "" || f.Job == job {
						times++
					}
				}
			}
			return times
		}).Said("times that {job|a job} took effect").
			Labeled("side effects"),
		engine.Measure("lost", "how many confirmed messages are gone without being processed; 0 unless a broker is serving and all consumers are up", lost).
			Said("confirmed messages lost[ with job ID {job}]").
			Labeled("lost confirmed messages"),
		counted("ready", "how many messages are ready for delivery", "ready messages", func(q *queue) int { return q.Ready }),
		counted("unacked", "how many messages are delivered but not yet acknowledged", "unacknowledged messages", func(q *queue) int { return len(q.Jobs) - q.Ready }),
		engine.When("drained", "whether all queues except the dead-letter queue are empty", func(g *engine.Global, _ noForm) bool {
			serves := false
			for _, n := range engine.Each[*broker](g) {
				serves = serves || n.serves && n.stored == len(n.queue(dead).Jobs)
			}
			return serves
		}).Said("the queues are drained / the queues are not drained").
			Labeled("the queues are drained"),
		engine.Measure("dead", "how many messages are in the dead-letter queue", func(g *engine.Global, _ noForm) (sum int64) {
			for _, n := range engine.Each[*broker](g) {
				if n.serves {
					sum += int64(len(n.queue(dead).Jobs))
				}
			}
			return sum
		}).Said("dead-lettered messages").
			Labeled("dead-lettered messages").Aliased("dead-lettered"),
		engine.Measure("redelivered", "how many deliveries were marked as redelivered since the broker started", func(g *engine.Global, _ noForm) (sum int64) {
			for _, n := range engine.Each[*broker](g) {
				sum += int64(n.redelivered)
			}
			return sum
		}).Said("redeliveries").
			Labeled("redeliveries").Now(),
	}
}

// lost counts the confirmed jobs that no queue or consumer has. It returns 0 while that can't be decided: when an auto-acked delivery is in
// flight, a consumer is down, or no broker is serving.
func lost(g *engine.Global, f jobForm) (count int64) {
	has := map[string]bool{}
	up, serves := 0, false
	for _, w := range engine.Each[*consumer](g) {
		up++
		for _, job := range w.effects {
			has[job] = true
		}
		for i := range w.waiting {
			has[w.waiting[i].Job] = true
		}
		for i := range w.working {
			has[w.working[i].Job] = true
		}
	}
	for _, n := range engine.Each[*broker](g) {
		serves = serves || n.serves
		for _, q := range n.queues {
			for _, m := range q.Jobs {
				has[m.Job] = true
			}
		}
		for _, c := range n.channels {
			if w, is := engine.Find[*consumer](g, c.To); is && c.NoAck && c.Tag > w.lastTag {
				return 0
			}
		}
	}
	if !serves || up < len(slices.DeleteFunc(slices.Clone(g.IDs), func(id engine.NodeID) bool { return id.Letter() != 'w' })) {
		return 0
	}
	for _, p := range engine.Each[*publisher](g) {
		for _, job := range p.confirmed {
			if !has[job] && (f.Job == "" || f.Job == job) {
				has[job] = true
				count++
			}
		}
	}
	return count
}
