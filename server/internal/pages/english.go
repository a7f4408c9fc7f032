package pages

// English is the site in English.
func English() *Words {
	return &Words{
		Lang:      "en",
		Site:      englishSite(),
		Home:      englishHome(),
		Find:      englishFind(),
		Lessons:   englishLessons(),
		Map:       englishMap(),
		Lesson:    englishLesson(),
		Interview: englishInterview(),
		Play:      englishPlay(),
		Reference: englishReference(),
		About:     englishAbout(),
		Embed:     englishEmbed(),
		Door:      englishDoor(),
		Teach:     englishTeach(),
		Failure:   englishFailure(),
		Glossary:  englishGlossary(),
		Syllabus:  englishSyllabus(),
		Sandbox:   englishSandbox(),
		Gallery:   englishGallery(),
		Outline:   englishOutline(),
		Evidence:  englishEvidence(),
		Labs:      englishLabs(),
		Design:    englishDesign(),
		Roles:     englishRoles(),
		Assign:    englishAssign(),
		Static:    englishStatic(),
		Header:    englishHeader(),
		Related:   englishRelated(),
		Results:   englishResults(),

		AssignmentLink: englishAssignmentLink(),
	}
}

func englishSite() SiteWords {
	return SiteWords{
		Name:        "Quorumlab",
		ToContent:   "Skip to content",
		ToHome:      "Quorumlab home",
		Menu:        "Menu",
		Close:       "Close",
		Navigation:  "Site",
		Player:      "Player",
		Find:        "Search",
		Lists:       "Browse",
		Lessons:     "Lessons",
		Playground:  "Systems",
		ALesson:     "Lesson",
		Protocols:   "Protocols",
		About:       "About",
		Teach:       "Teach",
		Interview:   "Interview",
		ThemeSystem: "Theme: system default",
		Copy:        "Copy",
		Copied:      "Copied",
		FirstFrame:  "Initial state of the figure",
		Scenario:    "Edit scenario",
		Link:        "Link to this moment",
		Keys:        "Legend and shortcuts",
		Footer:      "No account, no tracking. Your work stays in this browser until you share it or hand it in.",
		Manual:      "Manual",
		Licenses:    "Licenses",
		Minutes:     Plural{"{n} min", "{n} min"},
		And:         "and",
		Done:        "completed",
		Begun:       "in progress",
	}
}

func englishHome() HomeWords {
	return HomeWords{
		Description:    "Run Raft, Paxos, Kafka, Dynamo and more in your browser. Raft is the real etcd/raft library; the other engines are models.",
		HeadingOne:     "Break a distributed system.",
		HeadingTwo:     "Rewind. See why.",
		AllLessons:     "All lessons",
		AllPlaygrounds: "All systems",
	}
}

func englishPlay() PlayWords {
	return PlayWords{
		Title:          "Systems",
		Description:    "Simulated clusters for every protocol and system, with scenarios for normal operation, failures and injected bugs.",
		Example:        "What if the leader crashes?",
		Count:          Plural{"{n} system", "{n} systems"},
		AllOf:          Plural{"1 system", "All {n} systems"},
		Begin:          "Start with a leader crash",
		OfProtocol:     "{protocol}: scenarios",
		Scenarios:      Plural{"{n} scenario", "{n} scenarios"},
		Runs:           "Scenarios",
		Beside:         "Compare with “{run}”",
		GoesWrong:      "Injectable bugs",
		GoesWrongAbout: "Each of these scenarios turns on a deliberate bug. The model checker found the shortest counterexamples by exploring every order of events.",
		Shortest:       "Shortest counterexample",
		Lessons:        "From the lessons",
		LessonsAbout:   "Lesson figures, opened in the full player.",
		BeginWith:      "Start with “{run}”",
		Reference:      "Reference",
		All:            "All systems",
		FoundBy:        "Reproduce it with the model checker:",
		LiveRun:        "An interactive simulation of {protocol}: {scenario}.",
		WithoutScript:  "The simulation needs JavaScript, which is turned off. The figure above shows one moment of the run. The scenario and its recorded output are below.",
	}
}

func englishFailure() FailureWords {
	return FailureWords{
		NoPage:           "Page not found",
		NoScenario:       "Scenario not found",
		NoProtocol:       "Protocol not found",
		NoLesson:         "Lesson not found",
		NoQuestion:       "Question not found",
		NoPageAt:         "There is no page at {path}.",
		NoScenarioCalled: "There is no scenario called {name}.",
		NoProtocolCalled: "There is no protocol called {name}.",
		NoLessonCalled:   "There is no lesson called {name}.",
		LeftOutTitle:     "Lesson has errors",
		LeftOut:          "This lesson has errors and can’t be shown.",
		LeftOutText:      "Each line below gives the location of an error and describes it. Fix the errors, then reload this page.",
		NoQuestionCalled: "There is no question called {name}.",
		Instead:          "This page doesn’t exist. Browse the available scenarios instead.",
		Played:           "Check the address, or choose one of these scenarios.",
		MethodTitle:      "Method not allowed",
		Method:           "This page is read-only.",
		MethodText:       "The request used {method}. Allowed methods: {allowed}.",
		OursTitle:        "Internal server error",
		Ours:             "The server couldn’t render this page.",
		OursText:         "This is a problem on the server. Your work is not lost, and other pages should still load.",
		Logged:           "To find the error in the server log, search for request ID",
		Home:             "Go to the home page",
	}
}
