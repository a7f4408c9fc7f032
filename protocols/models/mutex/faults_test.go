package mutex

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
)

func TestAddingToTheFixedMembershipIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "process")
}
