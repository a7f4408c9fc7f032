package hystrix

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsAnOpenCircuit(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster hystrix seed=1\ncommand s1 fail\nload c1 get every=10ms count=20\nrun 1s\ncommand c1 get\nrun 1s")
	stagetest.Shows(t, s, "n1/breaker", "Circuit breaker open", "Open", "rolling window 20 of 20 failed", "error rate 100%")
	stagetest.Shows(t, s, "n1/fallback", "served 21", "short-circuited 1")
	stagetest.Shows(t, s, "s1", "Dependency 100% errors")
}

func TestStageExplainsWhyACircuitStaysClosed(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster hystrix seed=1\npause s1\nload c1 get every=200ms count=19\nrun 6s")
	stagetest.Shows(t, s, "n1/breaker", "Circuit breaker only 19 of 20 calls", "Closed")
	stagetest.Shows(t, s, "n1/pool", "timed out 19")
	stagetest.Shows(t, s, "s1", "Dependency not responding")
}
