package main

import "slices"

// playerBenchmarks measure what a user of the built site waits for.
func playerBenchmarks(t *goTests) []benchmark {
	return []benchmark{{"player-waits", t.playerWaits}, {"player", t.player}}
}

// playerWaits measures the waits that are bound by the processor.
func (t *goTests) playerWaits() ([]result, error) {
	m, c, err := t.calibratedInBrowser("TenThousandEvents", "TenThousandElections", "SystemMinute", "MovedSetting")
	wait := func(name, metric, unit string, goal float64) []result {
		return c.restate(result{name: name, value: m.get(metric), unit: unit}, goal)
	}
	return slices.Concat(
		wait("Replay 10,000 etcd/raft events from the start", "TenThousandEvents replay-ms", "ms", 0.0189),
		wait("Seek to any point of that run, p95", "TenThousandEvents seek-ms", "ms", 0.0042),
		wait("Run 10,000 elections on 1 worker", "TenThousandElections elections-ms", "ms", 1.1),
		wait("Recompute 10 s at 500 requests/s after changing a setting", "MovedSetting setting-ms", "ms", 0.155),
		wait("Compute 1 min of the checkout at 100 requests/s", "SystemMinute minute-s", "s", 1.33),
		[]result{{name: "Memory for that minute", value: m.get("SystemMinute memory-MB"), unit: "MB", goal: 150, gate: memoryGate}},
	), err
}

func (t *goTests) player() ([]result, error) {
	m, err := t.inBrowser("MinuteOfCalls", "Crowds", "HundredMembers", "Search")
	return []result{
		{name: "Play 1 min at 1,000 requests/s: data sent to the page", value: m.get("MinuteOfCalls told-MB"),
			unit: "MB", goal: 5, gate: ratioGate}, // includes frames, whose number depends on timing
		longestTask("Play 1 min at 1,000 requests/s", m.get("MinuteOfCalls play-task-ms")),
		longestTask("Play Kafka, RabbitMQ and 100 Envoy hosts at 10× load, phone screen", m.get("Crowds task-ms")),
		longestTask("Play 100 SWIM members, phone screen, 4× CPU throttling", m.get("HundredMembers task-ms")),
		{name: "*Find a bad run*: exhaustive search of a two-phase commit transfer", value: m.get("Search all-ms") / 1000,
			unit: "s", goal: 2},
		{name: "*Find a bad run*: find and show the run that loses money", value: m.get("Search found-ms") / 1000, unit: "s", goal: 5},
		{name: "*Find a bad run*: cancel a search", value: m.get("Search stop-ms"), unit: "ms", goal: 100, mayBeZero: true},
		longestTask("*Find a bad run*", m.get("Search task-ms")),
	}, err
}
