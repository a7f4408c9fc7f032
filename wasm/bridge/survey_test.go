package bridge_test

import (
	"reflect"
	"strings"
	"testing"

	"quorumlab/protocols/all"
)

type surveyed struct {
	More        bool
	Done, Total int
	Summary     string
	Rows        []struct {
		Title, Verdict, Text string
		Fix                  *fix
	}
}

// survey asks until the table is complete. It also returns the number of responses that had only some of the rows.
func (p *page) survey(budget int) (s surveyed, partial int) {
	for {
		if s = request[surveyed](p, "survey 1 events=%d", budget); !s.More {
			return s, partial
		}
		if len(s.Rows) > 0 {
			partial++
		}
	}
}

func TestSurveyStreamsItsRowsAndLeavesARoomAlone(t *testing.T) {
	text := all.Protocol("quorum").Sandbox.Scenario
	alone := newPage(t)
	alone.play(text)
	want, _ := alone.survey(20_000)
	if want.Done != want.Total || !strings.HasPrefix(want.Summary, "Of ") || want.Rows[1].Fix == nil {
		t.Fatalf("survey %+v", want)
	}
	room := playingRoom(t, text)
	before := request[run](room.page, "more 1").Hash
	if got, partial := room.survey(500); !reflect.DeepEqual(got, want) || partial < 10 {
		t.Errorf("a room, after %d partial responses, has\n%+v\nwant\n%+v", partial, got, want)
	}
	if request[run](room.page, "more 1").Hash != before {
		t.Error("the survey has changed the room's run")
	}
}

func TestSurveyStartsOverWhenTheClusterChanges(t *testing.T) {
	p := newPage(t)
	p.play(all.Protocol("quorum").Sandbox.Scenario)
	var s surveyed
	for len(s.Rows) < 2 {
		s = request[surveyed](p, "survey 1 events=500")
	}
	p.play(s.Rows[1].Text)
	if again := request[surveyed](p, "survey 1 events=1"); len(again.Rows) < 2 {
		t.Errorf("watching a row has restarted the survey: %+v", again)
	}
	p.play(p.vary(s.Rows[1].Fix.Settings).Text)
	if fixed, _ := p.survey(20_000); fixed.Rows[1].Verdict == s.Rows[1].Verdict {
		t.Errorf("with the fix: %+v", fixed)
	}
}
