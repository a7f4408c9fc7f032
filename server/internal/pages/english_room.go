package pages

func englishDoor() DoorWords {
	return DoorWords{
		Title:         "Join a room",
		Description:   "Enter a join code to share a live cluster. No account needed.",
		Lede:          "Enter your class’s code, or the code of a friend’s room.",
		TheRoom:       "Room",
		Room:          "Room {code}",
		Of:            "Room {code}",
		Another:       "Enter a different code",
		Next:          "Next",
		Join:          "Join",
		Code:          "Join code",
		CodeHelp:      "7 letters and digits. Case and spaces don’t matter.",
		NoCode:        "“{typed}” isn’t a valid join code. Codes have 7 letters and digits, like KHD 472M, and never contain 0, 1, I, L, O or U.",
		Nickname:      "Your nickname",
		NicknameHelp:  "Visible to everyone in the room. No account needed.",
		Watch:         "Projector view",
		WatchAbout:    "a read-only view that follows the teacher and doesn’t count as a participant.",
		Recovery:      "Lost your own room? Use its recovery file",
		RecoveryFile:  "Choose the file to restore your access to the room.",
		Teach:         "Teach your own class",
		WithoutScript: "Turn on JavaScript to join. The room’s cluster runs in your browser.",
		JoinAt:        "Join at",
		With:          "with code",
		Picture:       "QR code for {address}",
		NoWay:         "Other devices can’t reach this server.",
		NoWayAbout:    "Restart it with `--addr :8080` so that phones on the same network can connect, or set its public address with `--url`.",
		Near:          "Phones must be on the same network.",
		OtherWays:     "QR codes for this computer’s other addresses:",
		Link:          "Join link",
		Letters: map[string]string{
			"A": "alpha", "B": "bravo", "C": "charlie", "D": "delta", "E": "echo", "F": "foxtrot", "G": "golf", "H": "hotel",
			"J": "juliet", "K": "kilo", "M": "mike", "N": "november", "P": "papa", "Q": "quebec", "R": "romeo", "S": "sierra",
			"T": "tango", "V": "victor", "W": "whiskey", "X": "x-ray", "Y": "yankee", "Z": "zulu",
			"2": "two", "3": "three", "4": "four", "5": "five", "6": "six", "7": "seven", "8": "eight", "9": "nine",
		},
	}
}

func englishTeach() TeachWords {
	return TeachWords{
		Title:       "Teach a class",
		Description: "Teach a whole term under one code: a class plan for every topic, one live cluster on your students’ phones, homework and a gradebook.",

		AddressesHere: "Phones can reach this server at",
		NoAddress:     "Other devices can’t reach this server with its current settings.",

		Plan:      "A 90-minute class",
		PlanAbout: "The whole class uses one room and one join code. The blue button in the Class drawer is always the plan’s next step.",
		Minutes:   "{from}–{to} min",
		TheClass:  "The class",
		YouPress:  "Buttons to press",
		OpensRoom: "Open the run",
		YouAsk:    "Poll:",
		Right:     "correct",
		ToReach:   "Goal:",
		Stages: []Stage{
			{
				From: 0, To: 8, Heading: "Join and crash a node", Opens: "lesson/what-breaks/how-many", At: "418.413ms",
				Class:   "joins with the code and sees your cluster. When a student crashes a node, it goes down on every screen. How many nodes can crash before c1 stops getting responses?",
				Presses: []string{"Start class", "Everyone", "Play"},
			},
			{
				From: 8, To: 20, Heading: "Slow or dead?", Lesson: "what-breaks", Part: "fig-curtain", Opens: "lesson/what-breaks/curtain", At: "2ms",
				Class: "sees a client ask for the last ticket, and votes on what it can conclude if no response arrives. After you reveal the answer, pause, crash or partition the server to show that all three look the same to the client.",
				Ask: Question{
					Text: "Suppose that a second passes without a response. What do you know about the server?", Right: 4,
					Options: []string{"It is paused", "It crashed", "It is partitioned from you", "Only that no response has arrived"},
					Whys: []string{
						"It may be, but a crashed or partitioned server is just as silent.",
						"It may have, but it could also be paused, and respond a moment later.",
						"It may be, but a paused or crashed server is just as silent.",
						"",
					},
				},
				Why:     "A pause, a crash and a network partition all look the same to a client. A timeout doesn’t even tell you whether the ticket was sold.",
				Presses: []string{"Next", "Start poll", "Reveal the answer"},
			},
			{
				From: 20, To: 45, Heading: "Play a node", Lesson: "elections", Roles: "raft-small",
				Class:   "splits into tables. Each student plays one Raft server and makes its decisions, seeing only what that server knows. The projector shows each table’s progress. When the tables have finished, open the debrief of a round that broke the guarantee and discuss it.",
				Presses: []string{"Next", "Start"},
			},
			{
				From: 45, To: 62, Heading: "Writes during a network partition", Lesson: "replicated-log", Opens: "lesson/replicated-log/red-and-blue", At: "496.425ms",
				Class: "sees the logs after a network partition: red was written on one side and blue on the other. Students vote on which write survives, then watch the run.",
				Ask: Question{
					Text: "The partition has healed. What will the five logs contain for x?", Right: 4,
					Options: []string{"Red, then blue: merged in order", "Two versions: red in two logs, blue in three", "Only red: it was written first", "Only blue: red was never committed"},
					Whys: []string{
						"Raft never merges logs. A follower deletes any entries that conflict with the leader’s.",
						"That was true during the partition. Once it heals, the new leader brings every log in line with its own.",
						"Order in time doesn’t decide. Red reached only two of five servers, so it was never committed.",
						"",
					},
				},
				Why:     "Blue reached a majority in a later term, so it is committed. Red reached only two servers and was never acknowledged, so the new leader overwrites it.",
				Presses: []string{"Next", "Start poll", "Close poll and play the answer"},
			},
			{
				From: 62, To: 80, Heading: "The coordinator crashes", Lesson: "two-phase-commit", Part: "fig-coordinator-gone", Opens: "lesson/two-phase-commit/coordinator-gone", At: "25.379ms",
				Class: "predicts what Alice’s bank can do while the coordinator is down. Then it watches the run, and discusses why the bank can neither commit nor abort.",
				Ask: Question{
					Text: "The coordinator stays down. What does Alice’s bank do?", Right: 3,
					Options: []string{"Aborts: it never received a commit", "Commits: both banks voted yes", "Asks Bob’s bank, then waits", "Asks Bob’s bank, then commits"},
					Whys: []string{
						"After voting yes, it can’t abort on its own: the coordinator may have decided to commit.",
						"Only the coordinator decides. It may have timed out waiting for a vote and decided to abort.",
						"",
						"Two yes votes don’t prove a commit. The coordinator may have aborted before both votes reached it.",
					},
				},
				Why:     "Both banks voted yes, and neither knows the coordinator’s decision. Either outcome is possible, so they block, holding their locks, until the coordinator recovers.",
				Presses: []string{"Next", "Start poll", "Close poll and play the answer"},
			},
			{
				From: 80, To: 90, Heading: "Challenge", Lesson: "two-phase-commit", Opens: "lesson/two-phase-commit/all-goes-well", At: "0ms",
				Class:   "tries to block Alice’s bank for 5 seconds with a single crash. Each student works on their own phone. Show the class the solution with the fewest actions.",
				Goal:    "blocked n2 >= 5s",
				Presses: []string{"Next", "Start challenge"},
				Challenge: &StageChallenge{
					Text: "Block Alice’s bank for 5 seconds with a single crash.", Limits: []string{"Crash a node once."}, Controls: []string{"budget crash Crash a node"},
				},
			},
		},
		Plans:         "Class plans for every lesson",
		PlansAbout:    "Each lesson has a class plan with polls and a challenge. Choose one and press “Start class”.",
		PlanOf:        "Class plan: {lesson}",
		PlanOfAbout:   "This class corrects a common misconception:",
		Foretells:     "sees the run paused at the deciding moment and predicts the outcome in a poll. The rest of the run shows the answer.",
		TriesHeading:  "Challenge",
		Tries:         "tries a challenge, each student on their own phone: “{ask}” You see who has solved it, and can show any attempt to the class.",
		PlanBegins:    "Press “Start class” and show the join code. The phones and projector follow you, and the blue button in the Class drawer is always the next step.",
		VotesThenSees: "studies the run and votes. Then you reveal the answer.",
		PressInvite:   "Start class",
		PressNext:     "Next",
		PressVote:     []string{"Start poll", "Close poll and play the answer"},
		PressReveal:   []string{"Start poll", "Reveal the answer"},
		PressTry:      []string{"Start challenge"},
		Incident:      "Incident {number}",
		OnCall:        "is on call, and something is slow. Students see the traces, logs and machines, but not the injected fault. They vote on the cause. Then you reveal the answer.",
		PressIncident: []string{"Start poll", "Reveal the answer"},
		RolesHeading:  "Play a node",
		PlaysRoles:    "splits into tables. Each student plays one node and makes its decisions, seeing only what that node knows. The projector shows each table’s progress. When the tables have finished, open the debrief of a round that broke the guarantee and discuss it.",
		PressRoles:    []string{"Start"},

		RolesTry: "Try the rounds yourself",

		HomeHow: "Your classes and all class plans",
	}
}
