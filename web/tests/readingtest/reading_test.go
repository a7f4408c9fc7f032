package readingtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

// The scripts assert, and a failed assertion fails the test.

func TestAPinnedFigureLeavesRoomForItsText(t *testing.T) { testkit.Node(t, "placement.mjs") }

func TestAFigureHidesExactlyWhatItNames(t *testing.T) { testkit.Node(t, "trim.mjs") }

func TestARateIncludesTheRequestsBeforeTheFirstTotal(t *testing.T) { testkit.Node(t, "rates.mjs") }

func TestAControlReadsAndChangesOnlyItsOwnBranch(t *testing.T) { testkit.Node(t, "branches.mjs") }
