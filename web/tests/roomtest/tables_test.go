package roomtest

import (
	"encoding/json"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheRulesOfATable(t *testing.T) {
	var got map[string]map[string]string
	if err := json.Unmarshal(testkit.Node(t, "tables.ts"), &got); err != nil {
		t.Fatal(err)
	}
	for group, cases := range map[string]map[string]string{
		"timing": { // in seconds since the question was asked
			"slow":           "offer 15, decide 60",
			"slowAgain":      "offer 15, decide 20",
			"leaves":         "offer 15, decide 25",
			"reloads":        "offer 15, decide 60",
			"justLeft":       "offer never, decide 15", // the log allows it no sooner
			"longGone":       "offer never, decide 0",
			"restart":        "offer 201, decide 220",
			"lostInRestart":  "offer 201, decide 215",
			"countdown":      "- - 20 1 0", // at 0, 39, 40, 59 and 70 s
			"countdownAgain": "20 0 0 0 0",
			"countdownAlone": "- - - - -",
		},
		"timeouts": {"timedOut": "true", "answeredSince": "false", "wonTheRace": "false", "otherTable": "false", "beforeSwap": "true", "formerHolder": "false"},
		"reading": {
			"playing":      "round 0, 1 answers, seat 0, live",
			"nextRound":    "round 0, 3 answers, seat 0, round",
			"stillReading": "round 0, 3 answers, seat 0, round",
			"continued":    "round 1, 4 answers, seat 0, live",
			"rewound":      "round 1, 4 answers, seat 0, rewind",
			"afterRewind":  "round 1, 5 answers, seat 0, live",
			"swapped":      "round 1, 5 answers, seat 0, swap",
			"ownDeal":      "round 2, 0 answers, seat 1, live",
			"newTables":    "round 1, 0 answers, seat 2, live",
		},
		"cards":  {"rewound": "playing: violated safe; ", "stalled": "stalled: ; ", "finished": "finished: safe; lucky"},
		"outage": {"choice": "sent", "timeout": "dropped", "deal": "reported"},
		"pages": {
			"phoneThere": "/roles/saga?room=C", "phoneBack": "/room/C", "phoneOn": "/roles/paxos?room=C",
			"projectorThere": "/roles/saga?room=C&screen", "projectorBack": "/room/C/screen", "projectorRun": "stays",
		},
	} {
		for name, want := range cases {
			if got := got[group][name]; got != want {
				t.Errorf("%s, %s: got %q, want %q", group, name, got, want)
			}
		}
	}
}
