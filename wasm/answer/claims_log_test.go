package answer_test

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

func committedInLog(*sim.Recording, engine.Claim) bool { panic("not written") }
