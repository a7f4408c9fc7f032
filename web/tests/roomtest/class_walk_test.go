package roomtest

import (
	"flag"
	"fmt"
	"strconv"
	"testing"
)

var (
	walks = flag.Int("walks", 3, "the number of seeds for the walk of a class")
	moves = flag.Int("moves", 25, "the number of random moves in each walk")
)

// The seed decides the moves and the faults. Whether an interrupted request arrives is a real race, so a walk may
// differ from there on.
func TestAClassStaysTogetherOnARandomWalk(t *testing.T) {
	plans := []string{"/teach/two-phase-commit", "/teach/traces-and-logs", "/teach/class"} // the second has hidden incidents
	for seed := range *walks {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			t.Parallel()
			plan := plans[seed%len(plans)]
			t.Logf("%s; repeat with: go test ./web/tests/roomtest -run '%s$' -args -walks %d -moves %d", plan, t.Name(), seed+1, *moves)
			t.Logf("%s", startSite(t).runWithDevices(t, "class-walk.ts", plan, strconv.Itoa(seed), strconv.Itoa(*moves)))
		})
	}
}

func TestAClassPlanGoesOn(t *testing.T) {
	t.Parallel()
	s := startSite(t)
	for _, name := range []string{"storedByTheLastRelease", "partFailsToOpen", "reloadWhileAChallengeStarts"} {
		t.Run(name, func(t *testing.T) { s.runWithDevices(t, "class-plan.ts", name) })
	}
}
