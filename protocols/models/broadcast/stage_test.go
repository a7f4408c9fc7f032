package broadcast

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestADeliveryIsNumberedByItsPosition(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster broadcast algorithm=sequencer\ncommand n2 broadcast value=tea\nrun 100ms\n")
	widgets := stagetest.Card(t, s, "n3").Widgets
	if cells := widgets[len(widgets)-1].Lines[0].Cells; len(cells) != 1 || cells[0].At != 1 {
		t.Errorf("the deliveries are %v, want tea at 1", cells)
	}
}
