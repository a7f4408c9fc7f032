package pages

func englishEvidence() EvidenceWords {
	return EvidenceWords{
		Title:       "Evidence",
		Description: "What each engine is based on: the real library, runs on a real server, source code, a paper or documentation.",
		Lede:        "How closely does each engine match the system that it is named after? Each one is listed under the strongest evidence that we have for it.",
		Levels:      "Kinds of evidence",

		Library:       LevelWords{"The real library", "The production code itself runs in the simulator. Time, the network and disks are simulated."},
		Server:        LevelWords{"Checked against a real server", "These are our models. We ran the same scenarios on the real program and compared the results."},
		Source:        LevelWords{"Checked against source code", "These models follow the parts of the source code named here. They were not compared with the running program."},
		Paper:         LevelWords{"Modeled on a paper", "These models follow a published algorithm or design. They were not compared with a real server."},
		Documentation: LevelWords{"Modeled on documentation", "These models follow manuals and articles, which don’t always match what a program does."},
		Unclassified:  LevelWords{"Added to this site", "These engines are not part of Quorumlab. Their reference pages may name their sources."},

		Method: "Method",
		Runs: "A test runner starts a real cluster on one Linux machine and executes the scenario’s text on it, with real crashes, pauses and " +
			"network partitions. It does so five times and records the results. Our tests hold the simulator to those records.",
		Compared: "We compare each expectation (an `expect` or `run until` line), each command’s result and latency, and the time that each " +
			"change of state takes. An expectation agrees if it has the simulator’s outcome in every real run, and a result if it is the same " +
			"in every run. What can’t be seen from outside a server is unobserved, and never counts as agreement.",
		Tolerance: "A simulated time agrees if it lies within the range of the real times, widened by 25% and by the measurement error: 150 ms " +
			"for a state that is polled, and 30 ms for a latency. Some scenarios run in slow motion, which divides that error. Every remaining " +
			"difference is shown with its reason.",
		Limits: "A real election can’t be steered, so if another server wins it, the two swap names. A long first or last wait is shortened. " +
			"Injected bugs, actions on single messages, clock skew and disks that lose writes can’t run on real servers. " +
			"To repeat the runs, use `make real` in a clone of the repository.",

		EngineTitle:       "Evidence for {protocol}",
		EngineDescription: "The same scenarios in the simulator and on {program}, side by side.",
		Checked:           Plural{"1 scenario checked against {program}", "{n} scenarios checked against {program}"},
		BasedOn:           "Sources:",
		AllEngines:        "Evidence for all engines",
		Listed:            "Built-in scenarios",
		ListedAbout:       "A title opens the scenario in the player.",
		Extra:             "Incidents and edge cases",
		ExtraAbout:        "Written for this comparison. A title opens the scenario in the player.",
		Impossible:        "Not checked",
		ImpossibleAbout:   "These incidents of the sandbox could not be run on real servers.",

		Compare:      "Compare",
		Changed:      "You changed this run. Only the original was checked against {program}.",
		Comparison:   "Simulator and real servers",
		Original:     "These results are for the original scenario, “{scenario}”. Each `expect` and `run until` line is an expectation.",
		Line:         "Scenario",
		Simulator:    "Simulator",
		Real:         "Real",
		Verdict:      "Verdict",
		Branch:       "Branch {name}",
		Skipped:      "Not run on real servers: {reason}",
		NoValue:      "–",
		NotChecked:   "This scenario was not checked against a real server.",
		NeverChecked: "Not checked against a real server.",
	}
}
