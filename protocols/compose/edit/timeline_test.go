package edit

import (
	"testing"

	"quorumlab/protocols/engine"
)

func TestSentencesGiveTimesInSeconds(t *testing.T) {
	for micros, want := range map[engine.Time]string{0: "0s", 10_000_000: "10s", 7_500_000: "7.5s", 4_029_000: "4.029s", 1: "0.000001s"} {
		if got := inSeconds(micros); got != want {
			t.Errorf("%d µs: got %s, want %s", micros, got, want)
		}
	}
}
