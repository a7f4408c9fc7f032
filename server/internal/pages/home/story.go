package home

import "quorumlab/server/catalog"

// The run that the page tells. Its scenario ends at Pause, and the reader's buttons apply the actions from there.
const (
	Scenario = "twophase/two-transfers"

	Opening = "0ms"      // the first transfer begins
	second  = "77.672ms" // the second one does
	Pause   = "104.23ms" // both votes have arrived, and the decision has not left

	crash   = "crash n1 disk=kept"
	restart = "restart n1"

	afterCrash   = "3100ms" // how long the run then plays; it ends between two rounds of inquiries
	afterRestart = "55ms"
)

// Place is the figure's place in a [catalog.FirstKey].
const Place = "story"

// Attributes returns those that the figure is prerendered with, at Opening or at Pause.
func Attributes(at string) map[string]string {
	return map[string]string{"scenario": Scenario, "controls": "picture", "at": at}
}

func firstKey(at string) string { return catalog.FirstKey(Place, Scenario, at, "") }
