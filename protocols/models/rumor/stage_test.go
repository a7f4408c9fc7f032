package rumor

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageShowsTheResidueOfARumorThatDiedOut(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/dies-out.txt", -1)
	stagetest.Shows(t, s, "@epidemic", "Epidemic died out", "susceptible 4 of 30", "infective 0 of 30", "lost interest 26 of 30")
	stagetest.Shows(t, s, "n1", "Site lost interest")
}
