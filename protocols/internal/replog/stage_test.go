package replog_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	multipaxos "quorumlab/protocols/models/multi-paxos"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/raft"
)

const split = `cluster raft server=5 client=2 election-timeout=300ms heartbeat-interval=100ms latency=20ms seed=1
command n1 campaign
run 300ms
command c1 put key=x value=1
run 700ms
partition n1 n2 c1 | n3 n4 n5 c2
run 1s
command c1 put key=x value=3
run 600ms
command c2 put key=x value=4
run 370ms
`

func TestAPartitionShowsTwoLeadersWithTheirMatchIndexes(t *testing.T) {
	s := stagetest.Text(t, &raft.Protocol, split)
	stagetest.Shows(t, s, "@Logs",
		"n1 leader no-op term 1[committed] x=1 term 1[committed] x=3 term 1 2 3 0",
		"n3 leader no-op term 1[committed] x=1 term 1[committed] no-op term 2[committed] x=4 term 2[committed] 4 2 4",
		"n4 follower no-op term 1[committed] x=1 term 1[committed] no-op term 2[committed] x=4 term 2 3 2 4",
		"x=3 is on 2 of 5. It needs 3 to be committed.",
		"x=4 is on 3 of 5: committed. n4 and n5 don't know that yet.")
	stagetest.Shows(t, s, "n3", "Server term 2 leader")
	stagetest.Shows(t, s, "c1", "Client x=3 waiting")
	if keep := stagetest.Card(t, s, "@Logs").Widgets[0].Keep; keep != 3 {
		t.Errorf("index %d is kept in view, but the logs differ at 3", keep)
	}
}

func TestHealingStrikesOutTheUnacknowledgedEntry(t *testing.T) {
	stagetest.Shows(t, stagetest.Text(t, &raft.Protocol, split+"heal\nrun 500ms\n"), "@Logs", "Discarded: x=3[struck] at index 3 on n1 and n2; retried at 5")
}

func TestLogs(t *testing.T) {
	for _, c := range []struct {
		protocol       *engine.Protocol
		scenario, line string
	}{
		{&raftsmall.Protocol, "server=7 timers=false\ndisk n7 log=1,1,2,3\nrun 1ms", "n7 1 1 2 3 0"},
		{&raftsmall.Protocol, "server=7 timers=false\ncommand n1 campaign\nrun 100ms", "n1 leader no-op t1[committed] 1 1"},
		{&raftsmall.Protocol, "server=3 timers=false\nisolate n2\ncommand n2 campaign\nrun 100ms", "n2 has 1 of 3 votes. It needs 2."},
		{&raft.Protocol, "server=1 compact=2\nrun 1s\ncommand c1 put key=a value=1\nrun 1s\ncommand c1 put key=platform value=9\nrun 1s",
			"n1 leader snapshot 1–2[committed] p…=9 term 1[committed] 3 3"},
		{&raft.Protocol, "server=1\nrun 1s\nadd server\ncommand n1 add-learner node=n2\nrun 1s",
			"n2 learner no-op term 1[committed] (+n2) term 1[committed] 2 2"},
		{&multipaxos.Protocol, "server=3 timers=false latency=10ms\ncommand n1 campaign\nrun 100ms\nisolate n3\ncommand n1 propose value=a\nrun 100ms\n" +
			"heal\ncommand n1 propose value=b\nrun 17ms\nisolate n3\nrun 100ms", "n3 acceptor [missing] b ballot 1 0"},
	} {
		stagetest.Shows(t, stagetest.Text(t, c.protocol, "cluster "+c.protocol.Name+" "+c.scenario+"\n"), "@Logs", c.line)
	}
}

// A figure stops at such a moment to ask what will happen.
func TestNoFailoverIsCountedBeforeAServerCampaigns(t *testing.T) {
	s := stagetest.Text(t, &raft.Protocol, strings.Split(split, "run 1s")[0]+"run 50ms\n")
	if c := engine.AnswerOf(&raft.Protocol, &s.Snapshot).Counters[2]; c.Value != "–" {
		t.Errorf("%+v", *c)
	}
}

func TestTheCaptionGivesTheCountWithWhichTheLeaderCommitted(t *testing.T) {
	for _, p := range []*engine.Protocol{&raft.Protocol, &raftsmall.Protocol} {
		text := "cluster " + p.Name + " server=3 latency=10ms\nlink n3 n1 latency=60ms\ncommand n1 campaign\nrun 45ms\n"
		stagetest.Shows(t, stagetest.Text(t, p, text), "@Logs", "Entry 1 is committed. n1 counts 2 of 3; n3 has it too.")
	}
}

func TestEveryDiscardedCommandIsCounted(t *testing.T) {
	for log, want := range map[string]string{
		"1":       "and 2 more on n2",
		"1,2,2,2": "and 2 more on n2 and n3",
		"1,2":     "and up to 2 more on n2 and n3",
	} {
		text := "cluster raft-small server=3 timers=false\ndisk n1 log=1,3\ndisk n2 log=1,2,2,2\ndisk n3 log=" + log +
			"\ncommand n1 campaign\nrun 300ms\n"
		stagetest.Shows(t, stagetest.Text(t, &raftsmall.Protocol, text), "@Logs", "Discarded: entry 2[struck] "+want)
	}
}
