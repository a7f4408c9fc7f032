package pages

func englishAbout() AboutWords {
	return AboutWords{
		Title:       "About",
		Description: "What Quorumlab is, why its runs are deterministic, how it handles your data, and the licenses of its components.",
		Lede:        "Quorumlab is a deterministic simulator for learning, teaching and testing distributed systems.",
		What:        "How it works",
		WhatText: []string{
			"Each protocol is an engine written in Go. The simulator runs a whole cluster of its nodes on a virtual clock, as WebAssembly in your browser and natively in tests. The simulation runs on your device, not on the server.",
			"The Raft engine runs the real etcd/raft library, which etcd uses in production, and our model of etcd is built on it. All other engines are simplified models, not the systems’ own code. Each reference page says what its model leaves out.",
			"Nothing is a canned animation: the figures show what the engines actually did. Crash a node, partition the network or delay a message, then rewind to see why the next leader won.",
		},
		Law:     "Determinism",
		LawLine: "The build, scenario, seed and actions fully determine a run.",
		LawText: []string{
			"An engine has no access to a real clock, network or source of randomness. It takes an input and returns its effects. The simulator controls time, and derives delays, message loss and random choices from the seed. The same four inputs therefore produce the same events in every browser and on every machine.",
			"The player shows a run hash, computed over all events so far. If two screens show the same hash, they show the same run.",
			"Determinism makes rewinding exact. It also lets you share a failing run as a short text, and lets us test each lesson’s figures like code.",
		},
		Made: "Credits",
		MadeText: []string{
			"Quorumlab’s maintainers built it on the work of others: the papers cited on each protocol’s reference page, and the libraries and fonts listed below.",
		},
		Privacy: "Privacy",
		PrivacyText: []string{
			"There are no accounts, cookies or tracking. Your theme and lesson progress are stored in your browser. If you join a teacher’s assignment, the server stores your name and your work on it until the assignment is deleted. Search queries go to this site’s server, which doesn’t store them. No page makes requests to third-party sites.",
		},
		Licenses:     "Third-party licenses",
		LicensesText: "Third-party components in this build: {count}. Expand one to read its original license text.",
		Used: map[string]string{
			"server": "used in the server", "engines": "used in the server and the WebAssembly engines",
			"pages": "used in the web pages",
		},
		Build:       "Build {build}",
		Version:     "Version {version}",
		Unversioned: "This copy has no version, because it was built without Git information.",
	}
}
