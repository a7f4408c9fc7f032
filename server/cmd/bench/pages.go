package main

// pageBenchmarks measure what a reader waits for and downloads, and what a playing page costs.
func pageBenchmarks(t *goTests) []benchmark {
	return []benchmark{{"cold-loads", t.coldLoads}, {"4g", t.fourG}, {"home-playback", t.homePlayback}, {"long-runs", t.longRuns},
		{"canvas", t.canvas}, {"causes", t.causes}}
}

func (t *goTests) causes() ([]result, error) {
	m, err := t.inBrowser("Causes")
	const name = "From the end of playback to the causes"
	return []result{
		{name: name + ", p50", value: m.get("Causes p50-ms") / 1000, unit: "s", mayBeZero: true},
		{name: name + ", p95", value: m.get("Causes p95-ms") / 1000, unit: "s", goal: 1.5, mayBeZero: true},
		longestTask(name, m.get("Causes task-ms")),
		{name: "From the last click to the causes, p95", value: m.get("Causes click-p95-ms") / 1000, unit: "s"},
	}, err
}

func (t *goTests) canvas() ([]result, error) {
	m, err := t.inBrowser("DesignDrag", "DesignVerdict")
	return []result{dragResult(m), verdictResult(m)}, err
}

func dragResult(m metrics) result {
	r := longestTask("Canvas, dragging one of 20 boxes", m.get("DesignDrag task-ms"))
	r.goal, r.required = 49, true // a long task takes 50 ms or more
	return r
}

func verdictRatio(m metrics) result {
	return result{name: "Canvas: CPU time to the verdict ÷ the other build's", value: m.get("DesignVerdict cpu-ratio"), goal: 0.4, required: true}
}

func verdictResult(m metrics) result {
	return result{name: "Canvas: CPU time from changing `acks` to the verdict", value: m.get("DesignVerdict cpu-s"), unit: "s"}
}

func (t *goTests) coldLoads() ([]result, error) {
	m, err := t.inBrowser("ColdLoads")
	var results []result
	for _, page := range []struct {
		key, name string
		goal      float64
	}{{"core", "Player with `core.wasm`", 1}, {"raft", "Player with `raft.wasm`", 2}, {"lesson", "Lesson", 2}, {"home", "Home page", 2}} {
		key := "ColdLoads " + page.key
		results = append(results,
			result{name: page.name + ": first figure interactive", value: m.get(key+"-alive-ms") / 1000, unit: "s", goal: page.goal},
			result{name: page.name + ": layout shift", value: m.get(key + "-shift"), goal: 0.001, gate: shiftGate, mayBeZero: true},
			longestTask(page.name+", playing", m.get(key+"-task-ms")))
	}
	// The first two depend on what has been requested by a certain moment, so `make size` gates them instead.
	return append(results,
		result{name: "Lesson: scripts and styles", value: m.get("ColdLoads lesson-scripts-kB"), unit: "kB"},
		result{name: "Lesson: fonts at first paint", value: m.get("ColdLoads lesson-painted-kB"), unit: "kB", goal: 110},
		result{name: "Lesson: all fonts", value: m.get("ColdLoads lesson-fonts-kB"), unit: "kB", goal: 165, gate: countGate},
	), err
}

func (t *goTests) fourG() ([]result, error) {
	m, err := t.inBrowser("FourG")
	return fourGResults(m), err
}

func fourGResults(m metrics) []result {
	return []result{
		{name: "Home page on 4G: first figure interactive", value: m.get("FourG home-live-s"), unit: "s", goal: 2.6},
		{name: "Home page on 4G: requests", value: m.get("FourG home-requests"), gate: requestGate},
		{name: "Lesson on 4G: first figure interactive", value: m.get("FourG lesson-live-s"), unit: "s", goal: 2.6},
		{name: "Lesson on 4G: requests", value: m.get("FourG lesson-requests"), gate: requestGate},
	}
}

func (t *goTests) homePlayback() ([]result, error) {
	m, err := t.inBrowser("HomePlayback")
	return homePlaybackResults(m), err
}

func homePlaybackResults(m metrics) []result {
	return []result{
		{name: "Untouched home page: main thread busy", value: m.get("HomePlayback main-thread-%"), unit: "%", goal: 20},
		{name: "Untouched home page: paints", value: m.get("HomePlayback paints/s"), unit: "per s", gate: ratioGate},
	}
}

func (t *goTests) longRuns() ([]result, error) {
	m, c, err := t.calibratedInBrowser("LongRun", "RunModel", "LateJoiner")
	catchUp := result{name: "Catch up with a 1-hour room, with no delay", value: m.get("LateJoiner hasty-ms") / 1000, unit: "s"}
	return append([]result{
		longestTask("Play 10,000 events", m.get("LongRun play-task-ms")),
		// These two are mostly painting, which a headless browser does in software.
		{name: "Frame time while scrubbing through 10,000 events", value: m.get("LongRun scrub-frame-ms"), unit: "ms", goal: 50},
		{name: "The same with all events visible", value: m.get("LongRun wide-frame-ms"), unit: "ms", goal: 80},
		{name: "Query time per frame of that run", value: m.get("RunModel query-ms"), unit: "ms", goal: 16, mayBeZero: true},
		{name: "Catch up with a 1-hour room, if typing a name took 2 s", value: m.get("LateJoiner step-ms") / 1000, unit: "s", goal: 1},
	}, c.restate(catchUp, 0.57)...), err
}
