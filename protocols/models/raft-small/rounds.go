package raftsmall

import "strings"

// The scenarios of the rounds call the servers A, B and C, so that a variant can give any part to any seat. They have no no-ops, so
// every entry is a client's write.
const (
	// timed leaves the timers running, so another server stands if the first declines.
	timed = "cluster raft-small nodes=3 no-op=false latency=20ms election=1s..2s heartbeat=200ms seed=1\n"
	// staged has timers that expire only when a line fires them.
	staged = "cluster raft-small nodes=3 no-op=false latency=20ms election=1m heartbeat=10s seed=1\n"

	// aLeads elects A without a question.
	aLeads = `decide B vote grant
decide C vote grant
command A campaign
run 100ms
`
	// bStands gives B three chances to win, so the round goes on if someone declines. A leader has no election timer to fire.
	bStands   = bTimesOut + bTimesOut + bTimesOut
	bTimesOut = `fire B election
run 100ms
`
	firstElection = timed + `run 100ms
fire A election
`
	firstWrite = `run until=leader limit=10s
run 50ms
command leader propose value=red
`
	converge = `run until=agree limit=2s
run 10ms
`

	normalCase = firstElection + firstWrite + converge

	// slowNetwork tempts the leader to commit alone, and nothing comes of it.
	slowNetwork = firstElection + firstWrite + `hold kind=AppendEntries
run 250ms
release
` + converge

	// oldLeader replaces A behind a partition. A is tempted to commit alone and to take over, C to accept A's stale entry, and B to vote
	// for A's stale log.
	oldLeader = staged + aLeads + `partition A | B C
command A propose value=red
run 200ms
` + bStands + `command B propose value=blue
run 100ms
heal A C
fire A heartbeat
run 100ms
partition A B | C
run 200ms
fire A election
run 300ms
fire B election
run 200ms
`

	// twoCandidates makes A and B stand in the same term, so C's second vote elects a second leader.
	twoCandidates = firstElection + `run 5ms
fire B election
` + firstWrite + converge

	// staleCandidate lets C miss a committed write and then ask B for its vote.
	staleCandidate = staged + aLeads + `partition B A | C
command A propose value=red
run 100ms
fire A heartbeat
run 100ms
crash A
heal
run 200ms
fire C election
run 200ms
restart A
run 100ms
fire B election
run 200ms
`

	// rejoin follows A's disk. A misses an election, and then gets an entry that does not fit its log.
	rejoin = `disk B log=2 values=blue
disk C log=2 values=blue
partition A | B C
run 100ms
` + bStands + `command leader propose value=green
run 100ms
heal
fire leader heartbeat
run 200ms
fire leader heartbeat
run 100ms
`
	conflictingLog = staged + "disk A term=2 log=1 values=red\n" + rejoin
	shortLog       = staged + "disk A term=2\n" + rejoin

	// oldEntry is the paper's Figure 8 with three servers: B gets red, from term 1, onto a majority, and C can still overwrite it.
	oldEntry = staged + `disk A term=2 vote=C
disk B term=2 log=1 values=red
disk C term=2 vote=C log=2 values=blue
run 100ms
fire B election
run 30ms
partition B A | C
run 70ms
` + bTimesOut + bTimesOut + `run 100ms
crash A
heal
run 100ms
fire C election
run 200ms
fire C election
run 200ms
`
)

// cast gives a scenario's parts A, B and C to three servers.
func cast(scenario, a, b, c string) string {
	return strings.NewReplacer(" A", " "+a, " B", " "+b, " C", " "+c, "=C", "="+c).Replace(scenario)
}

// surprises are the variants of the last round. Each is about a temptation for n1, except that the last two are about n2 and n3.
var surprises = [...]struct{ scenario, a, b, c string }{
	{twoCandidates, "n2", "n3", "n1"},
	{staleCandidate, "n2", "n1", "n3"},
	{conflictingLog, "n1", "n2", "n3"},
	{oldEntry, "n2", "n1", "n3"},
	{oldLeader, "n2", "n3", "n1"},
	{slowNetwork, "n1", "n2", "n3"},
	{twoCandidates, "n3", "n1", "n2"},
	{shortLog, "n3", "n1", "n2"},
}

func surprise(variant int) string {
	v := surprises[variant]
	return cast(v.scenario, v.a, v.b, v.c)
}
