package main

// playerBenchmarks measure what a user of the built site waits for.
func playerBenchmarks(t *goTests) []benchmark { return []benchmark{{"player", t.player}} }

func (t *goTests) player() ([]result, error) {
	m, err := t.inBrowser("TenThousandEvents", "TenThousandElections", "SystemMinute", "MovedSetting", "MinuteOfCalls",
		"Crowds", "HundredMembers", "Search")
	return []result{
		{name: "Replay 10,000 etcd/raft events from the start", value: m.get("TenThousandEvents replay-ms"), unit: "ms", goal: 60},
		{name: "Seek to any point of that run, p95", value: m.get("TenThousandEvents seek-ms"), unit: "ms", goal: 10},
		{name: "Run 10,000 elections on 1 worker", value: m.get("TenThousandElections elections-ms") / 1000, unit: "s", goal: 3},
		{name: "Compute 1 min of the checkout at 100 requests/s", value: m.get("SystemMinute minute-s"), unit: "s", goal: 4},
		{name: "Memory for that minute", value: m.get("SystemMinute memory-MB"), unit: "MB", goal: 150, gate: memoryGate},
		{name: "Recompute 10 s at 500 requests/s after changing a setting", value: m.get("MovedSetting setting-ms"),
			unit: "ms", goal: 500},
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
