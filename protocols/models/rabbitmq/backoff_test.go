package rabbitmq

import "testing"

func TestAPublisherThatBacksOffSendsLittleWhileThereIsNoLeader(t *testing.T) {
	outage := func(backoff, messages string) string {
		return threeReplicas + "work=1ms publisher-backoff=" + backoff + `
run 500ms
crash n1
crash n2
load c1 publish job=j% key=jobs every=30ms count=100
run 3s
expect messages kind=basic.publish ` + messages + `
restart n1
restart n2
run 15s
expect acknowledged = 100
expect lost-writes = 0`
	}
	passes(t, map[string]string{"without": outage("0ms", ">= 3000"), "with": outage("500ms", "<= 1500")})
}
