package multipaxos

import (
	"testing"

	"quorumlab/protocols/enginetest"
)

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Goals("leader", "agree"))
}
