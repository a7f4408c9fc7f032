package etcd

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsALeaseRunOut(t *testing.T) {
	const crash = "cluster etcd ttl=10s latency=10ms seed=1\nrun 6s\ncrash i1 silent=true\n"
	s := stagetest.Text(t, &Protocol, crash+"run 6s")
	stagetest.Shows(t, s, "i1", "lease 3 TTL 3 s")
	stagetest.Shows(t, s, "@store", "/service-b/instances/i1 10.0.0.1:8080 3[doubt]")
	s = stagetest.Text(t, &Protocol, crash+"run 12s")
	stagetest.Shows(t, s, "@store", "Key-value store revision 5", "events +i3[committed] +i1[committed] +i2[committed] −i1[committed]")
	stagetest.Shows(t, s, "c1", "instance list i2[committed] i3[committed]")
}
