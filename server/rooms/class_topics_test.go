package rooms

import (
	"net/http"
	"strings"
	"testing"

	"quorumlab/server/rooms/wire"
)

func TestAMeetingListsEachTopicThatWasTaughtOnce(t *testing.T) {
	t.Parallel()
	topics := map[string]struct{ plan, title string }{
		"locks": {"locks", "Mutual exclusion"}, "locks-page": {"locks", "A lock's run"},
		"leases": {"leases", "Leases"}, "sandbox": {"", "Mutex"},
	}
	for steps, want := range map[string]string{
		"locks join poll sandbox":           "locks:Mutual exclusion",
		"sandbox join locks poll":           "locks:Mutual exclusion",
		"locks join poll locks-page":        "locks:Mutual exclusion",
		"locks join poll leases poll":       "locks:Mutual exclusion, leases:Leases",
		"leases join locks poll":            "locks:Mutual exclusion",
		"leases poll locks join poll":       "locks:Mutual exclusion",
		"locks join poll leases locks poll": "locks:Mutual exclusion",
		"locks join poll leases":            "locks:Mutual exclusion",
		"locks join":                        ":Mutual exclusion",
	} {
		t.Run(steps, func(t *testing.T) {
			t.Parallel()
			c := open(t, nil).newClass()
			var pass wire.Pass
			var teacher *client
			for step := range strings.FieldsSeq(steps) {
				switch step {
				case "join":
					c.seat(c.join("Ben"))
				case "poll":
					if teacher == nil {
						teacher = c.enter(pass)
					}
					teacher.writes(`"is":"ask","text":"Who?","options":["n1","n2"]`)
				default:
					o, status := c.opening(c.Key), 0
					o.Meeting.Plan, o.Meeting.Title = topics[step].plan, topics[step].title
					if pass, _, status = c.post("/rooms", o); status != http.StatusOK {
						t.Fatalf("%s: status %d", step, status)
					}
				}
			}
			c.end(pass)
			var got []string
			for _, topic := range c.overview().Meetings[0].Topics {
				got = append(got, topic.Plan+":"+topic.Title)
			}
			if strings.Join(got, ", ") != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}
