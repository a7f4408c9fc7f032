package voldemort

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestALossStaysCountedAndIsNotBlamedOnADeleteThatFindsTheKeyMissing(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster voldemort server=2 replication-factor=2 latency=1ms
command c1 put key=x value=a
run 100ms
lose n1
lose n2
restart n1
restart n2
run 1s
command c2 delete key=x
run 100ms
expect lost-writes = 1
expect failed-but-applied = 0
command c2 put key=x value=b
run 100ms
expect acknowledged = 2
expect lost-writes = 1`)
}

func TestADeleteThatOnlyAnUnresponsiveServerCanApplyIsNotRefused(t *testing.T) {
	result := runtest.Passes(t, &Protocol, `cluster voldemort server=2 replication-factor=2 required-reads=1 required-writes=1 latency=10ms
set read-repair=false
command c1 put key=x value=a
run 1s
lose n1
restart n1
run 1s
command c2 delete key=x
run 25ms
crash n2
run 10s`)
	if ops := result.Main().Recording().Head().Ops(); !ops[1].Unsure() {
		t.Errorf("the delete returned %T, although its slop will remove the key", ops[1].Out)
	}
}
