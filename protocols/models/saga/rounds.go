package saga

import "quorumlab/protocols/engine"

func rounds() []engine.Round {
	return []engine.Round{
		{
			Title:    "Two orders",
			Intro:    "A customer orders two $40 chairs, one after the other. Each order goes to Payment, then Inventory, then Shipping, and nothing is lost on the way.",
			Scenario: func(int) string { return twoOrders("places=1", "", "") },
		},
		{
			Title:    "A bad network",
			Intro:    "The customer orders two more chairs. This time, messages can get lost.",
			Scenario: lostReplies,
		},
		{
			Title:    "Anything can happen",
			Intro:    "The customer orders two more chairs. Messages can be lost, delayed or duplicated, and a service can crash.",
			Scenario: func(variant int) string { return surprises()[variant] },
			Variants: len(surprises()),
		},
	}
}

// twoOrders returns a round in which c1 buys at 0 s and at 1 s. first and second are the faults that each order meets. A message takes
// 10 ms, so an undisturbed order reaches Payment after 20 ms, Inventory after 40 ms and Shipping after 60 ms. A timeout takes 100 ms.
func twoOrders(params, first, second string) string {
	return "cluster saga customer=1 credit=160 chairs=5 latency=10ms retry=1m " + params + "\n" +
		"command c1 buy\n" + first + "at 1s command c1 buy\n" + second + "run until=idle limit=5s\n"
}

// losing returns the lines that lose what one service sends another at a time, in milliseconds.
func losing(from, to Step, at int) string {
	return engine.Sprint("at %ms link % % ", at-5, from.at(), to.at()) + "loss=100%\n" +
		engine.Sprint("at %ms link % % ", at+5, from.at(), to.at()) + "loss=0%\n"
}

// duplicating returns the line that makes a kind of request for the second order reach Payment twice.
func duplicating(kind string) string { return "at 1s link n1 n2 kind=" + kind + " dup=100%\n" }

// lostReplies loses each service's first reply.
func lostReplies(int) string {
	return twoOrders("", "", losing(Paying, Ordering, 1020)+losing(Reserving, Ordering, 1140)+losing(Shipping, Ordering, 1260))
}

// overtaken delays the request for a step until the orchestrator has given up on it and compensated it. The order meets further
// faults too.
func overtaken(step Step, faults string) string {
	return twoOrders("tries=1", "", faults+"at 1s hold kind="+step.request(false)+"\nat 1600ms release\n")
}

// surprises returns the variants of the last round.
func surprises() []string {
	return []string{
		overtaken(Paying, ""),
		// The truck is full, and the reply to Refund is lost.
		twoOrders("places=1", "", losing(Paying, Ordering, 1100)),
		// Charge is duplicated, so it does no harm to decline the copy. Then Reserve is lost, so the silent step really has not happened.
		twoOrders("", "", duplicating("Charge")+losing(Ordering, Reserving, 1030)),
		overtaken(Reserving, duplicating("Refund")),
		// Charge is lost, so Refund has nothing to undo and no late request follows.
		twoOrders("tries=1", "", losing(Ordering, Paying, 1010)),
		// The orchestrator crashes before it hears from Payment. Later the truck is full, and the reply to Release is lost.
		twoOrders("places=1", "at 25ms crash n1\nat 200ms restart n1\n", losing(Reserving, Ordering, 1080)),
		overtaken(Shipping, duplicating("Charge")),
	}
}
