package paxos

import (
	"strings"

	"quorumlab/protocols/engine"
)

var n1, n2, n3 = engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)

func rounds() []engine.Round {
	// Each of the first two pairs looks the same to n1 until it has decided. Only one of the pair punishes the unsafe choice.
	surprises := []string{
		cast(overtaken+rivalFinishes, n2, n3, n1),
		cast(overtaken+rivalCrashes, n2, n3, n1),
		cast(unheard+thirdCrashesLate+takeover, n2, n1, n3),
		cast(unheard+thirdCrashesEarly+takeover, n2, n1, n3),
		cast(unheard+firstCrashes+takeover, n2, n3, n1),
		cast(overtaken+rivalFinishes, n3, n1, n2),
	}
	return []engine.Round{
		{Title: "Pick a dinner",
			Intro: "Three servers must agree on dinner. A server that wants a dish starts a numbered attempt, called a ballot: it collects " +
				"promises from a majority, then asks them to accept a value.",
			Scenario: func(int) string { return unopposed }},
		{Title: "Pizza or sushi",
			Intro:    "A new evening, and two servers want different dinners. Messages can now be late or lost, and servers can crash.",
			Scenario: func(int) string { return cast(overtaken+rivalFinishes, n1, n2, n3) }},
		{Title: "One more dinner",
			Intro:    "The servers start over once more. Anything can be late, lost or down, and you see only your own messages.",
			Scenario: func(variant int) string { return surprises[variant] }, Variants: len(surprises)},
	}
}

// cast fills in a scenario's parts: the first proposer wants pizza, its rival wants sushi, and the third server proposes nothing.
func cast(text string, first, rival, third engine.NodeID) string {
	return strings.NewReplacer("FIRST", first.String(), "RIVAL", rival.String(), "THIRD", third.String()).Replace(text)
}

// The limits in these scenarios leave a proposer time to retry after a rejection or a wait, and then the round moves on.
const (
	timing = " latency=10ms patience=500ms backoff=300ms seed=1\n"

	unopposed = "cluster paxos" + timing + `command n2 propose value=pizza
run until=learned n2 limit=750ms
run 20ms
`

	// In contested rounds, only a ballot's proposer learns its result. Otherwise the others would have nothing left to doubt.
	contested = "cluster paxos learn=proposer" + timing

	// settle lets every proposer finish, so that an unsafe choice is not called lucky just before it does harm.
	settle = "run until=idle limit=10s\n"

	// overtaken delays the first proposer's Accept, while its rival starts a higher ballot without hearing of it.
	overtaken = contested + `hold from=FIRST kind=Accept
command FIRST propose value=pizza
run until=voted FIRST limit=600ms
run 20ms
drop held to=RIVAL
partition FIRST | RIVAL
command RIVAL propose value=sushi
`
	// The late Accept reaches the third server just before the rival's. The first proposer then retries, and only the rival can
	// tell it about sushi.
	rivalFinishes = `run until=voted RIVAL limit=400ms
release
run 50ms
crash THIRD
heal
` + settle
	rivalCrashes = `run 15ms
crash RIVAL
run 5ms
release
` + settle

	// unheard keeps the first proposer's Accept from its rival. One of the other two servers then crashes, and the rival takes over.
	unheard = contested + `hold from=FIRST to=RIVAL kind=Accept
command FIRST propose value=pizza
run until=voted FIRST limit=600ms
`
	thirdCrashesEarly = "run 5ms\ncrash THIRD\nrun 45ms\n"
	thirdCrashesLate  = "run 50ms\ncrash THIRD\n"
	firstCrashes      = "run 50ms\ncrash FIRST\n"
	takeover          = `drop held
release
command RIVAL propose value=sushi
` + settle
)
