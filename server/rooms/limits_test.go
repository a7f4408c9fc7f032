package rooms

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"golang.org/x/time/rate"

	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

func TestEachRefusalNamesTheLimitThatItIsAbout(t *testing.T) {
	l := newLimits()
	minute, hour := rate.Limit(time.Minute.Seconds()), rate.Limit(time.Hour.Seconds())
	for _, c := range []struct {
		says string
		has  any
	}{
		{errJoins.Error(), l.joins.often}, {errSockets.Error(), l.sockets.often},
		{errWrong.Error(), int(time.Minute / wrongEach)}, {errManyLost.say, int(time.Minute / wrongEach)}, {errKeys.Error(), l.keys.often * minute}, {errOpenings.Error(), l.openings.often * hour},
		{errFull.say, roomSockets}, {errMeetings.Error(), l.meetings.often * hour}, {errAssignings.Error(), l.creations.often * hour},
	} {
		if !strings.Contains(c.says, fmt.Sprintf(" %v ", c.has)) {
			t.Errorf("%q does not say %v", c.says, c.has)
		}
	}
}

func TestThePageForClientsSaysTheLimitsThatAreKept(t *testing.T) {
	page, err := os.ReadFile("wire/doc.go")
	if err != nil {
		t.Fatal(err)
	}
	text := strings.Join(strings.Fields(strings.ReplaceAll(string(page), "\n//", " ")), " ")
	l := newLimits()
	for _, want := range []string{
		fmt.Sprintf("a frame %d KiB; %d KiB where", wire.FrameMax>>10, wire.BranchMax>>10),
		fmt.Sprintf("a scenario %d KiB with its program, before JSON escaping, and %d KiB as", wire.ScenarioMax>>10, journal.EntryMax>>10),
		fmt.Sprintf("a frame of more than %d KiB closes", readMax>>10),
		fmt.Sprintf("frames %d a second, %d at once", saidOften, saidBurst),
		fmt.Sprintf("entries %d a second, %d at once; of all in a room %d and %d. Who has %d on", actsEach, actsEachBurst, actsAll, actsAllBurst, pendingMax),
		fmt.Sprintf("move %d a second, %d at once; a question takes %d answers", keepsOften, keepsBurst, votesEach),
		fmt.Sprintf("hashes one in %d s, %d at once", hashesEach/time.Second, hashesBurst),
		fmt.Sprintf("%v who join a second, %d at once; %d wrong codes a minute", l.joins.often, l.joins.burst, time.Minute/wrongEach),
		fmt.Sprintf("%v connections a second, %d at once; %.0f rooms opened an hour, %d at once", l.sockets.often, l.sockets.burst, l.openings.often*3600, l.openings.burst),
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the page does not say %q", want)
		}
	}
}
