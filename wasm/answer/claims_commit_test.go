package answer_test

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

func committedTransaction(*sim.Recording, engine.Claim) bool { panic("not written") }
