package rpc

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestTheTopologyCannotBeChangedDuringARun(t *testing.T) {
	runtest.Refuses(t, &Protocol, "cluster rpc\nset shape=fan", "two routes")
}
