package replog_test

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	multipaxos "quorumlab/protocols/models/multi-paxos"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/raft"
)

func TestAnElectionShowsItsVotes(t *testing.T) {
	const (
		minority = " latency=10ms\npartition n1 n2 n5 | n3 n4\ncommand n4 campaign\nrun 30ms"
		elected  = " latency=10ms\ncommand n1 campaign\nrun until=leader n1\n"
	)
	joint := map[engine.End]string{"n2": "term 2 candidate\nold n2[committed] 1 vote, needs 2\nnew 0 votes, needs 2"}
	for _, c := range []struct {
		protocol *engine.Protocol
		scenario string
		cards    map[engine.End]string
	}{
		{&raft.Protocol, "server=5" + minority, map[engine.End]string{
			"n4": "term 1 candidate\nn4[committed] n3[committed] 2 votes, needs 3",
			"n3": "voted for n4 follower", "n1": "term 0 follower"}},
		{&raftsmall.Protocol, "server=5" + minority, map[engine.End]string{
			"n4": "term 1 candidate\nn4[committed] n3[committed] 2 votes, needs 3", "n3": "voted for n4 follower"}},
		{&multipaxos.Protocol, "server=5" + minority, map[engine.End]string{
			"n4": "ballot 4 preparing\nn4[committed] n3[committed] 2 promises, needs 3", "n3": "promised n4 acceptor"}},
		{&raft.Protocol, "server=5 pre-vote=true" + minority, map[engine.End]string{
			"n4": "term 0 pre-candidate\nn4[committed] n3[committed] 2 pre-votes, needs 3", "n3": "term 0 follower"}},
		// n2's vote for n1 belongs to the election that is over.
		{&raft.Protocol, "server=3 pre-vote=true" + elected + "run 30ms\ncrash n1\nrestart n1\ncommand n1 campaign",
			map[engine.End]string{"n1": "term 1 pre-candidate\nn1[committed] 1 pre-vote, needs 2", "n2": "term 1 follower"}},
		{&raft.Protocol, "server=3" + elected, map[engine.End]string{"n1": "term 1 leader", "n2": "term 1 follower"}},
		{&raft.Protocol, "server=3 fsync=5ms" + elected + "crash n1\ncrash n2",
			map[engine.End]string{"n1": "led term 1", "n2": "term 1"}},
		{&raftsmall.Protocol, "server=5 members=3" + elected + "run 50ms\ncommand n1 reconfigure members=n3,n4,n5\nrun 15ms\n" +
			"isolate n2\ncommand n2 campaign", joint},
		{&raft.Protocol, "server=3" + elected + "run 50ms\nadd server\n" +
			"command n1 reconfigure voters=n4 remove=n2 transition=explicit\nrun 300ms\nisolate n2\ncommand n2 campaign", joint},
	} {
		scene := stagetest.Text(t, c.protocol, "cluster "+c.protocol.Name+" "+c.scenario+"\n")
		for end, want := range c.cards {
			if got := stagetest.Print(stagetest.Card(t, scene, end)); got != "Server "+want {
				t.Errorf("%s %s\n%s shows %q, want %q", c.protocol.Name, c.scenario, end, got, want)
			}
		}
	}
}
