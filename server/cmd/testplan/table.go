package main

// projectTable is the selection of tests for this repository. web/docs/contributors/testing.md explains how to edit it.
func projectTable() table {
	return table{
		suites: suites(),
		core: rule{
			suites:   []string{"smoke"},
			narrowed: []string{"engines", "lessons", "wasm", "drawing"},
		},
		rules:           rules(),
		sweeps:          sweeps(),
		sampleProtocols: []string{"paxos", "twophase"},
		sampleLessons:   []string{"elections"},
		// Packages that mostly wait, such as server/rooms, are not listed: they should not have a core to themselves.
		// web/tests/roomtest is, because it would otherwise start last and run alone.
		seconds: map[string]float64{
			browser: 2000, "server/servertest/clonetest": 300, "web/tests/crosstest": 210, "web/tests/drawtest": 130, "wasm": 100,
			"server/internal/program": 80, "wasm/answer": 40, "lessons": 95, "lessons/labs": 60,
			"protocols/all": 60, "protocols/analysis/experiment": 20, "protocols/gotest": 70, "protocols/raft": 40, "protocols/search": 35, "protocols/search/random": 35,
			"server/cmd/package": 15, "web/tests/statictest": 60, "web/tests/roomtest": 100,
		},
		// As root, Chromium raises the priority of its threads. Beside it, Firefox and WebKit get too little CPU time to finish a step.
		exclusive: []string{browser, "web/tests/crosstest"},
	}
}

// rules maps changed paths to suites. The first rule that matches a path applies.
func rules() []rule {
	kernel := []string{"kernel", "engines", "lessons", "wasm", "wasm-search", "wasm-bridge", "programs"}
	return []rule{
		// Pages whose examples are tested, and what only the core tests read
		{paths: []string{"web/docs/users/hosting.md", "server/servertest/hostingtest"}, suites: []string{"hosting", "backup"}},
		{paths: []string{"web/docs/users/simtest.md"}, suites: []string{"simtest"}},
		{paths: []string{"web/docs/users/own-module.md"}, suites: []string{"own-module"}},
		{paths: []string{"web/docs/users/python.md", "web/docs/users/writing-labs.md"}, suites: []string{"programs", "browser-labs"}},
		{paths: []string{"web/docs/users/embedding.md"}, suites: []string{"browser-embedding"}},
		{paths: []string{"README.md", "web/docs", "protocols/internal/layouttest", "server/cmd/bench", "server/cmd/cluster", "server/internal/program/completion", "server/cmd/testplan", "web/tests/shots"}},

		// Tests that are not in _test.go files. A change in a test package's folder selects that package's tests.
		{paths: []string{"web/tests/*test", "server/servertest/clonetest", "server/internal/storage/localpg", "server/internal/storage/pgtest"}},

		// The runner of real servers is a module of its own, which make test-all checks. Only the core tests read its records.
		{paths: []string{"protocols/realtest", "protocols/analysis/conformance"}},

		// Tests of users' own code
		{paths: []string{"protocols/simtest", "server/internal/program/testmodule", "protocols/internal/gocmd", "protocols/internal/codecache",
			"protocols/internal/stacks"}, suites: []string{"simtest"}},
		{paths: []string{"protocols/maelstrom/example"}, suites: []string{"maelstrom"}},
		{paths: []string{"protocols/maelstrom"}},
		{paths: []string{"protocols/gotest"}, suites: []string{"gotest"}}, // it embeds packages that it does not import

		// Python programs and labs
		{paths: []string{"protocols/script", "protocols/script_examples.go", "lessons/labs", "wasm/cmd/script*", "wasm/internal/grading"}, suites: []string{"programs", "browser-labs"}},
		{paths: []string{"web/src/pages/grading/exercise.ts"}, suites: []string{"browser-labs", "browser-systems"}},
		{paths: []string{"server/internal/content/labs", "server/internal/pages/labs*", "web/src/pages/grading", "web/src/pages/lab", "web/src/entry/lab*", "web/styles/labs.css", "web/styles/lab-*"}, suites: []string{"browser-labs"}},

		// Recordings
		{paths: []string{"protocols/recorded", "wasm/cmd/recorded"}, suites: []string{"wasm-bridge"}},

		// Systems
		{paths: []string{"protocols/compose", "wasm/bridge/composed", "wasm/cmd/system", "wasm/cmd/system-raft"}, suites: []string{"lessons", "wasm", "browser-systems"}},
		{paths: []string{"web/src/features/system", "web/src/base/words/system.ts", "web/styles/system.css", "web/src/pages/exercise", "web/src/base/words/exercise.ts", "web/styles/exercise.css"}, suites: []string{"browser-systems"}},
		{paths: []string{"web/src/pages/design", "web/src/entry/design.ts", "web/src/base/words/design*", "web/styles/design*"}, suites: []string{"browser-systems", "firefox-webkit"}},

		// Lessons
		{paths: []string{"lessons/*/*"}, scope: lesson, suites: []string{"site"}, narrowed: []string{"lessons", "wasm", "drawing", "browser-lesson-page", "browser-challenges", "browser-class"}},
		{paths: []string{"protocols/play/answerkey", "wasm/cmd/lesson-grader", "wasm/internal/lessongrade", "web/src/pages/grading/lesson-*"}, suites: []string{"wasm-bridge", "browser-lessons"}},
		{paths: []string{"lessons", "server/lesson", "server/lesson/interview"}, suites: []string{"lessons", "site", "browser-lessons"}},

		// The kernel, then the engines and the parts that they share
		{paths: []string{"protocols/engine", "protocols/internal/typed", "protocols/sim", "protocols/scenario", "protocols/all", "protocols/*.go"}, suites: kernel},
		{paths: []string{"protocols/search", "protocols/history", "protocols/play/challenge", "protocols/analysis/experiment", "protocols/analysis/causality", "protocols/analysis/cost", "protocols/analysis/tracing"}, suites: kernel},
		{paths: []string{"protocols/enginetest", "protocols/kit/bank/banktest"}, suites: []string{"kernel", "engines"}},
		{paths: []string{"protocols/analysis/export"}, suites: []string{"wasm", "wasm-bridge", "browser-links"}},
		{paths: []string{"protocols/play/link"}, suites: []string{"browser-links"}},
		{paths: []string{"protocols/play/roomlog"}, suites: []string{"wasm-bridge", "browser-rooms"}},
		{paths: []string{"protocols"}, scope: engines, narrowed: []string{"engines", "lessons", "wasm", "wasm-search", "drawing", "browser-engine", "browser-challenges"}},
		{paths: []string{"wasm"}, suites: []string{"wasm", "wasm-search", "wasm-bridge", "browser-engine"}},

		// The exported site
		{paths: []string{"server/internal/program/staticsite", "web/src/targets/static", "web/src/entry/static.ts", "web/src/targets/offline", "web/src/entry/offline*", "web/src/entry/wrong-path.ts", "web/src/entry/embed-origin.ts"}, suites: []string{"site", "static-site"}},

		// The server
		{paths: []string{"server/rooms/journal", "server/servertest/cluster", "server/internal/storage/importer", "server/internal/storage/natsfiles", "server/internal/storage/backups", "server/internal/storage/admin", "server/internal/storage/retention"}, suites: []string{"backup", "browser-room-entry"}},
		{paths: []string{"server/rooms", "server/rooms/wire", "server/rooms/guest"}, suites: []string{"backup", "browser-rooms"}},
		{paths: []string{"server/internal/pages/lesson*", "server/internal/pages/interview*", "server/internal/pages/experiment*"}, suites: []string{"site", "browser-lessons"}, narrowed: []string{"browser-lesson-page"}},
		{paths: []string{"server/internal/pages/room*", "server/internal/pages/teach*", "server/internal/pages/desk", "web/src/pages/desk", "web/src/entry/desk.ts"}, suites: []string{"site", "browser-pages", "browser-room-entry"}},
		{paths: []string{"server/internal/pages/embed*"}, suites: []string{"browser-embedding"}},
		{paths: []string{"server/internal/pages", "server/internal/pages/home", "server/internal/pages/manualpage", "server/internal/content/manual", "server/catalog", "server/internal/content/finder", "server/internal/content/evidence", "server/internal/content/glossary", "server/catalog/reference", "server/internal/pages/preview", "server/internal/pages/qr", "server/internal/build/accept", "server/internal/content/shelf"}, suites: []string{"site", "browser-pages"}},
		{paths: []string{"server/routes"}, suites: []string{"site", "hosting", "browser-pages", "browser-embedding", "browser-room-entry", "static-site"}},
		{paths: []string{"server/cli"}, suites: []string{"browser-links", "own-module"}},

		// Building and shipping
		{paths: []string{"Makefile", ".gitignore", "server/assets", "server/cmd", "server/internal/build/devserver", "server/internal/build/livesite", "web/standin", "web/src/entry/reload.ts", "server/site", "server/internal/program", "server/internal/build/licenses"}, suites: []string{ifAffected, "release", "site", "hosting", "backup", "browser-pages"}},

		// The browser's code
		{paths: []string{"web/src/pages/gradebook", "web/src/entry/gradebook.ts", "web/styles/gradebook.css", "web/src/base/words/gradebook.ts"}, suites: []string{"browser-rooms"}},
		{paths: []string{"web/src/pages/results", "web/src/entry/results.ts", "web/styles/results.css", "web/src/base/words/results.ts", "web/src/base/words/room-results.ts"}, suites: []string{"browser-rooms"}},
		{paths: []string{"web/src/assembly/room", "web/styles/room*", "web/tests/internal/classroom"}, suites: []string{"browser-rooms"}},
		{paths: []string{"web/src/clients/room-client"}, suites: []string{"browser-rooms", "browser-roleplay"}},
		{paths: []string{"web/src/pages/roles", "web/src/entry/roles.ts", "web/styles/roles*"}, suites: []string{"browser-roleplay", "static-site"}},
		{paths: []string{"web/src/pages/lesson", "web/src/entry/lesson.ts", "web/src/pages/interview", "web/src/entry/interview.ts", "web/src/entry/practice.ts", "web/src/pages/page/kept.ts"}, suites: []string{"browser-lessons"}},
		{paths: []string{"web/src/assembly/element/fold.ts"}, suites: []string{"browser-embedding", "browser-pages"}},
		{paths: []string{"web/src/assembly/element", "web/src/entry/element.ts", "web/src/targets/package", "web/src/entry/package.ts", "web/src/figure/styles.ts", "web/src/figure/on-other-sites.ts", "web/src/entry/engine-frame.ts"}, suites: []string{"browser-embedding"}},
		{paths: []string{"web/src/pages/page", "web/src/pages/map", "web/src/entry/map.ts", "web/src/entry/find.ts"}, suites: []string{"browser-pages"}},
		{paths: []string{"web/src/features/share", "web/src/targets/standalone", "web/src/entry/standalone.ts"}, suites: []string{"browser-links"}},
		{paths: []string{"web/src/drawing/draw", "web/src/drawing/picture", "web/styles"}, suites: []string{"shapes", "drawing", "browser-appearance", "firefox-webkit"}},
		{paths: []string{"web/src"}, suites: []string{"shapes", "browser-player", "browser-links", "browser-engine"}},
	}
}

const (
	browser  = "web/tests/browsertest"
	examples = "web/tests/exampletest"
)

// suites are the tests that do not always run.
func suites() []suite {
	var (
		byProtocol = []string{"{protocol}"}
		byLesson   = []string{"{lesson}"}
	)
	return []suite{
		{name: ifAffected, pkg: "lessons/labs"},
		{name: ifAffected, pkg: "protocols/compose/edit"},
		{name: ifAffected, pkg: "protocols/compose/exercise"},
		{name: ifAffected, pkg: "protocols/compose/inspect"},
		{name: ifAffected, pkg: "protocols/analysis/conformance"},
		{name: ifAffected, pkg: "protocols/gotest"},
		{name: ifAffected, pkg: "protocols/maelstrom"},
		{name: ifAffected, pkg: "protocols/maelstrom/internal/host"},
		{name: ifAffected, pkg: "protocols/play/roleplay"},
		{name: ifAffected, pkg: "protocols/script"},
		{name: ifAffected, pkg: "protocols/models/transactions/internal/db"},
		{name: ifAffected, pkg: "protocols/models/transactions/internal/recorded"},
		{name: ifAffected, pkg: "server/servertest/cluster"},
		{name: ifAffected, pkg: "server/internal/build/devserver"},
		{name: ifAffected, pkg: "server/internal/program"},
		{name: ifAffected, pkg: "server/internal/content/shelf"},
		{name: ifAffected, pkg: "wasm/answer"},
		{name: ifAffected, pkg: "wasm/modules"},
		{name: ifAffected, pkg: "web/tests/internal/testkit"},
		{name: ifAffected, pkg: "protocols/all", tests: []string{
			"TestStagesAreStableAndLinkTheRolesThatTalk",
			"TestSandboxesWorkWithEverySetting",
		}},
		{name: ifAffected, pkg: "server/assets", tests: []string{
			"TestLaterPartsOfAModuleMatchItsTailInEveryEncoding",
			"TestEachFileIsTheSameInEveryEncoding",
			"TestEnginesThatWerePutAwayAreServedAsBefore",
		}},
		{name: ifAffected, pkg: "server/rooms/journal", tests: []string{
			"postgres_test.go", "postgres_outage_test.go", "postgres_settings_test.go", "postgres_standby_test.go",
		}},
		{name: ifAffected, pkg: "server/rooms", tests: []string{
			"TestWhoIsAwayFor20SecondsIsAwayInTheLogAndWhoAnswersNoPingIsDropped",
			"course_test.go", "storage_test.go", "upgrade_test.go", "class_term_test.go",
		}},

		{name: "kernel", pkg: "protocols/all", tests: []string{"TestWhatIsFoundFromTheEndOfAnyScenarioIsPlayedByItsText"}},
		{name: "kernel", pkg: "protocols/engine", tests: []string{"TestHalfOfTheDrawsDoNotExceedTheMedian"}},
		{name: "kernel", pkg: "protocols/scenario", tests: []string{"TestNoTextRunsAway"}},
		{name: "kernel", pkg: examples, tests: []string{"engine_test.go"}},
		{name: "own-module", pkg: examples, tests: []string{"engine_test.go"}},
		{name: "kernel", pkg: "protocols/search/random"},

		{name: "engines", pkg: eachEngine},
		{name: "engines", pkg: "protocols/all", tests: []string{"TestASearchFindsEveryKnownMistakeAndItsShortestRunIsKept"}, subtests: byProtocol},
		{name: "engines", pkg: "protocols/analysis/experiment", tests: []string{"TestEveryExperimentGivesWhatWasPublished"}, subtests: byProtocol},

		{name: "lessons", pkg: "lessons", subtests: byLesson, tests: []string{
			"TestALessonTakesTheMinutesThatItPromises",
			"TestEveryFigureOfALessonShowsWhatItsLinesSay",
			"TestEveryLessonSaysOfItsRunsWhatTheyDo",
			"TestEveryInterviewQuestionMatchesItsRuns",
			"TestNoChallengeIsWonByChance",
			"TestWhatIsSaidToBeImpossibleIsSoInItsSearch",
		}},
		{name: "lessons", pkg: "wasm/internal/explain/story", tests: []string{"TestEveryChallengeCanBeWonWithAThumb"}, subtests: byLesson},

		{name: "wasm", pkg: "wasm", tests: []string{"TestEachScenarioIsTheSameRunNativelyAndAsWebAssembly"}, subtests: []string{"./{protocol}", "./^lesson$/{lesson}"}},
		{name: "wasm-bridge", pkg: "wasm", tests: []string{"TestARecordingReplaysExactlyNativelyAndAsWebAssembly"}},
		{name: "wasm-search", pkg: "wasm", tests: []string{"TestTheModuleSearchesEachProtocolAsNatively", "TestEachKnownMistakeIsFoundAndToldAsARunThatBreaksTheSame"}, subtests: byProtocol},
		{name: "wasm-search", pkg: "wasm", tests: []string{"find_test.go"}},
		{name: "wasm-bridge", pkg: "wasm", tests: []string{"lesson_test.go", "rooms_test.go", "TestARunThatReachesAGoalIsReported", "TestACounterexampleReplaysWithoutManualStepping"}},

		{name: "programs", pkg: "wasm", tests: []string{"program_test.go"}},

		{name: "simtest", pkg: "protocols/simtest", tests: []string{"badinput_test.go", "crash_test.go", "exact_test.go", "gap_test.go"}},
		{name: "simtest", pkg: examples, tests: []string{"simtest_test.go"}},
		{name: "simtest", pkg: "server/internal/program/testmodule", tests: []string{"TestTheFirstTestPassesAndFindsABugThatItsCommentSuggests"}},

		{name: "maelstrom", pkg: "protocols/maelstrom", tests: []string{"example_nodes_test.go"}},
		{name: "gotest", pkg: "protocols/gotest"},

		{name: "shapes", pkg: "web/tests/drawtest", tests: []string{"TestDrawing"}},
		{name: "drawing", pkg: "web/tests/drawtest", tests: []string{"TestNoWordCoversANodeOrAWordInTheFramesOfAnyScenario"}, subtests: []string{"{protocol}", "^lesson$/{lesson}"}},

		{name: "site", pkg: "server/internal/program", tests: []string{
			"TestEachQueryGetsTheExpectedFirstResult",
			"TestTheSearchFindsTheManualsPagesAndSections",
			"TestATeacherCreatesChecksAndServesALesson",
			"TestCrawlersFindEveryPageUnderABasePathAndNoRoom",
			"TestEachLessonHasAPlanWhoseRunsIncludeTheirPolls",
			"TestEveryListedPageIsServed",
			"TestExportWritesTheWholeSiteWithoutBrokenLinks",
		}},

		{name: "backup", pkg: "server/servertest/hostingtest", tests: []string{"backup_test.go"}},
		{name: "backup", pkg: "server/internal/storage/importer", tests: []string{"cluster_test.go"}, needs: []string{"nats-server"}},
		{name: "hosting", pkg: "server/servertest/hostingtest", tests: []string{"proxy_test.go"}, needs: []string{"nginx"}},

		{name: "release", pkg: "server/servertest/clonetest", needs: []string{"build", "size"}},
		{name: "release", pkg: "server/cmd/package", tests: []string{"TestTheProgramCompilesForEveryPlatform"}},
		{name: "release", pkg: "server/internal/program", tests: []string{"licenses_test.go"}},
		{name: "release", pkg: browser, needs: []string{"build"}, tests: []string{
			"TestAFigureWaitsForASlowEngineDownloadAndShowsProgress",
			"TestAPolicyOnTheWayThatForbidsWebAssemblyIsNotTakenForAFault",
			"TestNothingMovesWhereAPageArrivesInPieces",
			"TestNothingMovesWhileTheFigureComesAlive",
			"TestTheFirstFrameStandsInThePageUntilTheFigureThatShowsTheSameIsAlive",
			"TestTheFirstFrameStandsOnAPageOfAnotherOriginToo",
			"TestWithoutScriptsAFigureIsItsFirstFrameInPictureAndWords",
		}},

		{name: "firefox-webkit", pkg: "web/tests/crosstest", needs: []string{"firefox-webkit"}},
		{name: "static-site", pkg: "web/tests/statictest"},

		{name: "browser", pkg: browser},
		{name: "smoke", pkg: "server/internal/program", tests: []string{"TestClientsOpenAndJoinARoomFromTheCommandLineAndAgreeOnItsHash"}},
		{name: "smoke", pkg: browser, tests: []string{
			"TestAChallengeIsJudgedOnAFreshRun",
			"TestAFigureLivesInAFrameOnAPageOfAnotherOrigin",
			"TestALinkOpensTheSameMomentInTheSameBranchWithTheSameHash",
			"TestANewcomerCrashesTheLeaderAndStepsBack",
			"TestAPhoneBreaksTheClusterFromASheet",
			"TestAPredictionIsRunSeenAndAnsweredWhereItWasChosen",
			"TestACounterexampleCanBeFoundExploredAndShared",
			"TestHomeTellsWhyTheMoneyIsStuck",
			"TestThreeScreensOfARoomShowTheSameRun",
			"TestTwoBranchesAreShownSideBySideOnOneClock",
		}},
		{name: "browser-engine", pkg: browser, tests: []string{"TestScenariosRunAlikeInTheBrowserAndOutside"}, subtests: byProtocol, every: true},
		{name: "browser-challenges", pkg: browser, tests: []string{"TestASampleSolutionPlaysToItsGoal", "TestChallengesAreWonByHandOnAPhone"}, subtests: byLesson, every: true},
		{name: "browser-class", pkg: browser, tests: []string{"TestAClassOfThirtyIsLedThroughItsPlanByWhatThatNames"}, subtests: byLesson, every: true},
		{name: "browser-lesson-page", pkg: browser, subtests: byLesson, every: true, tests: []string{
			"TestAPinnedFigureComesToRestAtEachStep",
			"TestAPinnedFigureFitsWithEachOfItsSteps",
			"TestAxeFindsNothingAndNothingScrollsSidewaysOnAnyPageOrState",
			"TestNothingMovesWhileTheFigureComesAlive",
		}},
		{name: "browser-appearance", pkg: browser, tests: []string{"aids_test.go", "axe_glossary_test.go", "faultless_test.go", "looks_test.go", "bulk_traffic_test.go", "spacetime_test.go", "still_test.go", "thumb_reach_test.go"}},
		{name: "browser-embedding", pkg: browser, tests: []string{"abroad_test.go", "embed_test.go", "embedded_sandbox_test.go", "hosts_test.go", "late_styles_test.go", "moved_test.go", "sandbox_test.go", "under_base_path_test.go"}},
		{name: "browser-lessons", pkg: browser, tests: []string{"assigned_lesson_test.go", "challenge_test.go", "experiment_test.go", "figure_fit_test.go", "following_test.go", "interview_test.go", "lesson_test.go", "lesson_outline_test.go", "lessons_test.go", "reading_test.go", "sleep_test.go", "steps_test.go", "thumb_reach_test.go"}},
		{name: "browser-labs", pkg: browser, tests: []string{"assign_test.go", "hand_in_test.go", "lab_test.go", "program_test.go", "student_home_test.go", "work_walk_test.go"}},
		{name: "browser-systems", pkg: browser, tests: []string{"design_diagram_test.go", "design_exercise_test.go", "design_run_test.go", "design_test.go", "follow_test.go", "system_test.go"}},
		{name: "browser-links", pkg: browser, tests: []string{"links_test.go", "one_file_test.go", "pictures_test.go", "share_test.go"}},
		{name: "browser-pages", pkg: browser, tests: []string{"evidence_test.go", "find_test.go", "first_test.go", "gallery_test.go", "home_test.go", "map_test.go", "old_browser_test.go", "pages_test.go", "partial_page_test.go"}},
		{name: "browser-roleplay", pkg: browser, tests: []string{"roleplay_solo_test.go"}},
		{name: "browser-player", pkg: browser, tests: []string{
			"against_test.go", "aids_test.go", "branches_test.go", "calls_test.go", "clients_test.go", "clocks_test.go", "compare_test.go", "configuration_test.go",
			"consistency_test.go", "engine_test.go", "hands_test.go", "looks_test.go", "bulk_traffic_test.go", "modules_test.go", "outcomes_test.go", "planned_actions_test.go", "player_test.go",
			"lost_writes_test.go", "regions_test.go", "run_again_test.go", "safari_test.go", "scenario_test.go", "search_test.go", "slow_test.go", "smooth_test.go",
			"player_layout_test.go", "protocol_sandbox_test.go", "spacetime_test.go", "stage_test.go", "story_test.go", "traces_test.go", "transactions_test.go",
			"recording_test.go", "slow_frames_test.go", "starters_test.go",
		}},
		{name: "browser-rooms", pkg: browser, tests: []string{"class_walk_test.go"}},
		{name: "browser-rooms", pkg: "web/tests/roomtest", tests: []string{"class_walk_test.go"}},
		{name: "browser-room-entry", pkg: browser, tests: []string{"desk_test.go", "door_test.go", "plan_test.go"}},
		{name: "browser-rooms", pkg: browser, tests: []string{
			"delivery_test.go", "poll_answer_test.go", "poll_bars_test.go", "named_poll_test.go", "question_focus_test.go", "door_test.go", "ended_test.go", "faces_test.go", "guests_test.go", "late_test.go", "locks_test.go",
			"invite_test.go", "class_drawer_test.go", "markup_test.go", "meeting_test.go", "moments_test.go", "onward_test.go", "places_test.go", "plan_test.go", "projector_test.go", "roles_test.go",
			"planned_challenge_test.go", "planned_run_test.go", "presence_test.go", "gradebook_test.go", "results_test.go", "together_test.go", "rooms_test.go", "silence_test.go", "staged_room_test.go", "tables_test.go", "teaching_plan_test.go", "upgrade_test.go", "client_address_test.go",
		}},
	}
}

// sweeps are the tests of which make test-all runs at most a sample.
func sweeps() []sweep {
	return []sweep{
		// On every protocol or lesson, with a sample in the core
		{pkg: "wasm", tests: []string{"TestEachScenarioIsTheSameRunNativelyAndAsWebAssembly"}},
		{pkg: "lessons", tests: []string{"TestNoChallengeIsWonByChance"}},
		{pkg: "web/tests/drawtest", tests: []string{"TestNoWordCoversANodeOrAWordInTheFramesOfAnyScenario"}},
		{pkg: "protocols/analysis/experiment", tests: []string{"TestEveryExperimentGivesWhatWasPublished"}},
		{pkg: "protocols/all", tests: []string{"TestASearchFindsEveryKnownMistakeAndItsShortestRunIsKept"}},

		// On every protocol or platform
		{pkg: "protocols/all", tests: []string{"TestWhatIsFoundFromTheEndOfAnyScenarioIsPlayedByItsText"}},
		{pkg: "wasm/answer", tests: []string{"TestSandboxes", "TestCardsAfterRandomClicks"}, sample: "^(raft|multi-paxos|twophase|saga)$"},
		{pkg: "server/cmd/package", tests: []string{"TestTheProgramCompilesForEveryPlatform"}},

		// On many programs, each with many seeds
		{pkg: "lessons/labs", tests: []string{"TestLabs", "TestMutantsLosePoints"}, sample: "^(at-most-once-rpc|two-phase-commit)$"},
		{pkg: "protocols/gotest", tests: []string{"TestStateThatCannotBeReadIsNeitherAPassNorAnAlarm"}, sample: "^(term|misleading_log)$"},
		{pkg: "protocols/maelstrom", tests: []string{"TestCorrectNodesPassAndRepeat", "TestEachWrongNodeFailsAndCitesTheMessageAtFault"}, sample: "^(1|lin-kv)$"},
		{pkg: "protocols/play/roleplay", tests: []string{"TestRounds", "TestVerdictsAgreeWithTheNodesData"}, sample: "^twophase$"},
		{pkg: "protocols/search/random", tests: []string{"TestTheMistakesOfProtocolsAreFoundAndMadeSmall"}, sample: "^(no-replies|gives-up|forgets-decision)$"},
		{pkg: "protocols/simtest", tests: []string{"TestRandomCrashesFindBugsAtASaveAndPassCorrectCode"}, sample: "^(one_save|two_saves|reply_before_saving)$"},
		{pkg: "protocols/models/transactions/internal/db", tests: []string{"TestHermitageTable"}, sample: "^PostgreSQL_serializable$"},
		{pkg: "protocols/models/transactions/internal/db", tests: []string{"TestCheckerAgainstSerialExecution"}},

		// On many designs and seeds
		{pkg: "protocols/compose", tests: []string{
			"TestRetryStormsDoubleChargesAndFailoversHoldOnSixSeeds",
			"TestTheCacheScenariosHoldOnOtherSeeds",
			"TestTheDualWriteAndTheOutboxOnOtherSeeds",
			"TestTwoPhaseCommitExamplesOnOtherSeeds",
			"TestTwoPhaseCommitWithACrashAtEveryStep",
		}},
		{pkg: "protocols/compose/edit", tests: []string{"TestRandomGesturesKeepASagaWhole", "TestSettingKeysAndConnectingCommute"}},
		{pkg: "protocols/compose/exercise", tests: []string{"TestGradesOfMutantsAgreeWithARandomSweep"}},
		{pkg: "protocols/compose/inspect", tests: []string{"TestTheFastVerdictEqualsTheRecordedOne"}, sample: "^(cache-leases|job-queue|multi-region)"},

		// Random walks. The core has one through a term.
		{pkg: "web/tests/roomtest", tests: []string{"TestAClassStaysTogetherOnARandomWalk"}, sample: "^seed=1$"},
		{pkg: browser, tests: []string{"TestAClassStaysTogetherOnARandomWalk", "TestAStudentsWorkSurvivesARandomWalk"}},

		// On many pages, sizes or input devices
		{pkg: browser, tests: []string{"TestAxeFindsNothingAndNothingScrollsSidewaysOnAnyPageOrState"},
			sample: "^state$/^(home|teach|labs|a_sandbox|an_end_card|a_frame|a_class|a_question_at_a_seat|a_lesson_in_which_all_is_asked_and_answered)$"},
		{pkg: browser, tests: []string{"TestNothingMovesWhileTheFigureComesAlive"}, sample: "^(home|elections|saga)$"},
		{pkg: browser, tests: []string{"TestChallengesAreWonByHandOnAPhone"}, sample: "^(caching|fencing)$"},
		{pkg: browser, tests: []string{"TestEveryDeedIsTheSameLineByMouseTouchAndKeyboardAndIsUndoneByAStepBack"}, sample: "^touch$"},
		{pkg: browser, tests: []string{"TestTheProjectorViewIsLegibleFromTheBackRow"}, sample: "^nine_nodes$"},

		// In Firefox and WebKit, the longest flows that browsertest or statictest has for Chromium
		{pkg: "web/tests/crosstest", tests: []string{
			"TestEveryBrowserCausesWriteSkewAndRerunsItAtSerializable",
			"TestEveryBrowserDragsAPinAndMovesItByKeys",
			"TestEveryBrowserEditsADesign",
			"TestEveryBrowserEditsHandsInAndGradesALab",
			"TestEveryBrowserFindsABadRunAndChartsHowLikelyItWas",
			"TestEveryBrowserFollowsALostOrderAndFixesTheCheckout",
			"TestEveryBrowserNamesTheLineOfAPastedConfigurationThatLosesData",
			"TestEveryBrowserOpensAnExportedSite",
			"TestEveryBrowserOpensAndSearchesARecording",
			"TestEveryBrowserRunsAnExperimentAndShowsAnExample",
			"TestEveryBrowserSavesARunAsOneFileAndOpensItFromADisk",
		}},
	}
}
