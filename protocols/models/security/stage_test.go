package security

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestTheStageShowsWhatTheAttackerReadsAndRepeats(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/replay.txt", -1)
	stagetest.Shows(t, s, "x1", "5 g1 → p1 $10 to Bob[doubt]")
	stagetest.Shows(t, s, "p1", "c1 $10 to Bob repeat[undone]", "c1 $10 to Bob")

	s = stagetest.File(t, &Protocol, "scenarios/stolen-token.txt", -1)
	stagetest.Shows(t, s, "x1", "stolen tokens 1[doubt]")
	stagetest.Shows(t, s, "p1", "c1 $100 to Mallory forged[undone]")
}

func TestANonceOrTLSStopsTheSandboxReplay(t *testing.T) {
	for settings, want := range map[string]int{"": 1, "nonce=true": 0, "channel=tls": 0} {
		rec := stagetest.Sandbox(t, &Protocol, settings)
		if !stagetest.Press(t, rec, Protocol.Sandbox.Incidents[0], Protocol.Sandbox.Settle) {
			t.Errorf("with %q, there is nothing to replay", settings)
		}
		if repeated, _ := rec.Head().Harm(sim.DuplicateWrites); len(repeated) != want {
			t.Errorf("with %q, %d payments are repeated; want %d", settings, len(repeated), want)
		}
	}
}
