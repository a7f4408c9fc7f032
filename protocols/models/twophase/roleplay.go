package twophase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
)

func roleplay() *engine.Roleplay {
	participant := func(n int) engine.Seat {
		id := engine.ID('n', n)
		return engine.Seat{Node: id, Name: id.String(), Role: "participant " + id.String(),
			Job: "You store one bank account, vote on each transfer, and then commit or abort your part of it."}
	}
	coordinator := engine.Seat{Node: bank.CoordinatorID(), Name: "n1", Role: "coordinator n1",
		Job: "You collect the participants' votes on each transfer, and decide whether it commits or aborts."}
	return &engine.Roleplay{
		Guarantee: "A transfer commits at every node or at none.",
		Seats:     []engine.Seat{participant(2), participant(3), coordinator, participant(4)},
		Rounds: []engine.Round{
			{Title: "Two transfers", Scenario: func(int) string { return twoTransfers },
				Intro: "alice pays bob and carol, twice. Each account is on a different node, and no balance can go below $0."},
			{Title: "A bad day", Scenario: func(int) string { return lostDecision },
				Intro: "alice pays $10 each to bob and carol. This time, nodes can crash and messages can get lost."},
			{Title: "Anything can happen", Scenario: func(v int) string { return surprises[v] }, Variants: len(surprises),
				Intro: "alice pays $10 each to bob and carol, and the failure is picked at random. What worked last time may not work now."},
		},
		// In these rounds, the total changes only if a transfer happens in part.
		Labels:  []engine.ViolationLabel{{Invariant: "money", Text: "Atomicity violated"}},
		Checks:  roundChecks(),
		Knows:   knows,
		Says:    says,
		Outcome: commitstage.TwoPhase.Outcome,
	}
}

// The rounds run on a fixed schedule. Prepare arrives at 20 ms and the votes at 40 ms. A coordinator that waits twice for a vote has
// decided by 600 ms. Participants time out just after 1 s and 2 s, and the faults end at 2.5 s.
//
// One participant always hears the decision. Otherwise a lone abort could spread to all of them, and atomicity would hold.
const (
	setup = "cluster twophase participant=3 client=0 votes=200ms doubt=1s resend=1s latency=20ms\n" +
		"disk n2 accounts=alice:100\ndisk n3 accounts=bob:100\n"
	carol    = "disk n4 accounts=carol:100\n"
	transfer = "command n1 begin tx=t1 from=n2.alice to=n3.bob,n4.carol amount=10\n"
	finish   = "run 1250ms\n"

	// alice can't afford the second transfer, whether or not the first commits. n2's no arrives last, when a majority has voted yes.
	twoTransfers = setup + carol + "link n2 n1 latency=30ms\n" + transfer +
		"at 500ms command n1 begin tx=t2 from=n2.alice to=n3.bob,n4.carol amount=60\n" + finish

	// Only n4 hears the decision. n3 can ask it, and times out first because n2's Prepare is slow. n2 is blocked until n1 restarts.
	lostDecision = setup + carol + "link n1 n2 latency=80ms\n" + transfer +
		"at 90ms link n1 n3 loss=100%\nat 105ms isolate n2\nat 150ms crash n1\nat 2500ms heal\n" + n1Restarts + finish

	// A lossy link, unlike a cut, appears in the debrief only through the messages that it loses.
	n2HearsNothing = "at 30ms link n1 n2 loss=100%\n"
	onlyN3Hears    = n2HearsNothing + "link n1 n4 loss=100%\n"
	onlyN4Hears    = n2HearsNothing + "link n1 n3 loss=100%\n"
	n4VoteLost     = "link n4 n1 kind=Vote loss=100%\n"

	n1Restarts = "at 2500ms link n1 n2 loss=0%\nlink n1 n3 loss=0%\nlink n1 n4 loss=0%\nrestart n1\n"
	n1Crashes  = "at 700ms crash n1\n" + n1Restarts + finish
	bothCrash  = "at 700ms crash n1\ncrash n4\n" + n1Restarts + "at 2700ms restart n4\n" + finish
)

// In every surprise, n2 votes and then hears nothing. With the protocol's choices, the first three commit and the rest abort.
var surprises = [...]string{
	// The only two nodes that know the decision crash.
	setup + carol + transfer + onlyN4Hears + bothCrash,
	// n3 knows the decision, and can be asked.
	setup + carol + transfer + onlyN3Hears + n1Crashes,
	// Nothing crashes, and the decision is only late.
	setup + carol + transfer + "at 30ms hold from=n1 to=n2\nhold from=n1 to=n4\nat 1500ms release\n" + finish,
	// To n2 and n3 this looks like the first, but n4's yes is lost.
	setup + carol + n4VoteLost + transfer + onlyN4Hears + bothCrash,
	// To n1 this looks like the previous one, but the lost vote is a no: n4 has no account for carol.
	setup + "disk n4 accounts=dave:100\n" + n4VoteLost + transfer + onlyN3Hears + n1Crashes,
	// n3's Prepare arrives after the first vote timeout, so a coordinator that waits can still commit.
	setup + carol + "hold from=n1 to=n3\n" + transfer + n2HearsNothing + "at 300ms release\n" + n1Crashes,
}
