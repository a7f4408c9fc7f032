package catalog

// A Way is a learning track: a selection of lessons, ordered for one audience. Its name is in pages.LessonsWords.Ways.
type Way struct {
	ID      string
	Lessons []string // lesson IDs; nil for the whole course
}

// Basics is the ID of the short track. Its readers skip each lesson's challenge and written exercise. The predictions
// and questions are enough to complete a lesson.
const Basics = "basics"

// practiceMinutes is what skipping those saves in an average lesson. A test in package lessons checks it against the
// pace model.
const practiceMinutes = 4

// basics has consensus before replication and CAP, whose lessons refer to Raft.
func basics() []string {
	return []string{
		"what-breaks", "retries", "load-balancing", "caching", "message-queue", "elections", "leader-follower", "cap",
		"sharding", "two-phase-commit", "saga-orchestrated",
	}
}

// Ways are the learning tracks. They may include planned lessons (see Coming), which Along skips.
var Ways = []Way{
	{Basics, basics()},
	{"new", []string{
		"introduction", "what-breaks", "elections", "replicated-log", "two-phase-commit", "saga-orchestrated", "calls-and-timeouts",
		"message-queue", "retries", "leader-follower", "sharding",
	}},
	{"interview", append(basics(),
		"calls-and-timeouts", "circuit-breaker", "load-shedding", "rate-limiting", "rebalancing", "replicated-log",
		"commit-is-a-promise", "reads-and-leases", "health-checks", "service-discovery", "isolation-levels", "locking-and-mvcc",
		"commit-or-saga", "event-sourcing", "time-and-order", "lost-updates", "quorums", "linearizability", "consistency-models",
		"paxos",
	)},
	{"on-call", []string{
		"what-breaks", "calls-and-timeouts", "retries", "circuit-breaker", "load-shedding", "tail-latency", "health-checks",
		"elections", "replicated-log", "reads-and-leases", "service-discovery", "load-balancing", "time-and-order", "gossip",
		"leader-follower", "fencing", "quorums", "regions", "traces-and-logs", "metrics", "who-is-asking",
	}},
	{"outages", []string{
		"caching", "rate-limiting", "retry-storm", "cold-cache", "double-charge", "dual-write", "asynchronous-failover",
	}},
	{"sceptic", []string{
		"what-breaks", "elections", "replicated-log", "commit-is-a-promise", "two-phase-commit", "find-a-bad-run", "leader-follower",
		"quorums", "linearizability", "paxos",
	}},
	{"term", nil},
}

// WayOf returns the track with that ID.
func WayOf(id string) (Way, bool) {
	for _, w := range Ways {
		if w.ID == id {
			return w, true
		}
	}
	return Way{}, false
}

// Along returns the track's lessons that are in path, in the track's order, with the minutes that they take in it.
func (w Way) Along(path []Lesson) []Lesson {
	if w.Lessons == nil {
		return path
	}
	var along []Lesson
	for _, id := range w.Lessons {
		for _, l := range path {
			if l.ID == id && !l.Custom {
				if w.ID == Basics {
					l.Minutes = max(1, l.Minutes-practiceMinutes)
				}
				along = append(along, l)
			}
		}
	}
	return along
}

// Minutes returns the total duration of the lessons.
func Minutes(lessons []Lesson) int {
	sum := 0
	for _, l := range lessons {
		sum += l.Minutes
	}
	return sum
}

// Ordered returns the tracks that set their own order, and have a lesson on path.
func Ordered(path []Lesson) (ways []Way) {
	for _, w := range Ways {
		if w.Lessons != nil && len(w.Along(path)) > 0 {
			ways = append(ways, w)
		}
	}
	return ways
}
