package twophase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
)

func stage(s *engine.Scene) {
	// The plain cards describe a coordinator that logs its decisions and collects Acks.
	p, _ := s.Params.(Params)
	if p.Plain && p.Opens != byParticipant && !p.ForgetsDecision {
		commitstage.PlainStage(s)
		return
	}
	commitstage.TwoPhase.Stage(s)
}
