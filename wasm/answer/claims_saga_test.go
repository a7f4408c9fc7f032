package answer_test

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

func committedInSaga(*sim.Recording, engine.Claim) bool { panic("not written") }
