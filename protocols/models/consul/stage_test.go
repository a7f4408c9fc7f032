package consul

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageTellsAFailedNodeFromAFailedService(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster consul latency=10ms seed=1\nrun 20s\ncrash i1 silent=true\ncommand i2 health 503\nrun 20s")
	stagetest.Shows(t, s, "@catalog", "Catalog 1 passing", "i1 failed[undone] critical[undone] passing", "i2 alive passing critical[undone]")
	stagetest.Shows(t, s, "@checks", "i2 503[undone] critical[undone] –")
	stagetest.Shows(t, s, "c1", "instance list i3[committed]")
}
