package bridge_test

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario"
)

// playingRoom opens a room of version 5 in which both participants may act and drive, and mirrors it as session 1.
func playingRoom(t *testing.T, text string) *lesson {
	l := &lesson{page: newPage(t), stamp: 1_700_000_000_000_000}
	l.ask(&struct{}{}, "room 1")
	l.put(0, `"is":"open","v":5,"auto":true,"scenario":%s,"can":7`, asJSON(text))
	l.put(0, `"is":"join","u":"u1","name":"Ana"`)
	l.put(0, `"is":"join","u":"u2","name":"Bo"`)
	l.run("join 1 1")
	return l
}

func asJSON(v any) []byte {
	b, _ := json.Marshal(v)
	return b
}

// toTheEnd returns the story of session 1, and the hash at its end, or else at a given time.
func (p *page) toTheEnd(orAt int64) (story, string) {
	s := p.story("")
	end := request[struct{ End *int64 }](p, "story 1").End
	if end == nil {
		end = &orAt
	}
	for r := (run{Now: -1}); r.Now < *end && r.Ended == nil; {
		r = p.run("extend 1 %d events=20000", *end)
	}
	return s, p.frame(p.countAt(*end)).Hash
}

// builtIn returns the scenarios of every protocol and lesson.
func builtIn(t *testing.T) *protocols.Library {
	library := &protocols.Library{}
	for _, e := range all.Playable() {
		if err := library.AddProtocol(e.Protocol.Name); err != nil {
			t.Fatal(err)
		}
	}
	if err := library.AddLessons(os.DirFS("../../lessons")); err != nil {
		t.Fatal(err)
	}
	return library
}

// protocols/all compares the hashes of all scenarios. This adds what only a page has: flattened branches, and the story.
func TestARoomOpenedFromAPageTellsTheStoryThatThePageDid(t *testing.T) {
	library := builtIn(t)
	for i, name := range library.Names() {
		text, _ := library.Text(name)
		if i%40 != 0 && !*every && name != "raft/leader-crash" && name != "twophase/blocked" && name != "rpc/throttled" {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			alone := newPage(t)
			for _, b := range alone.play(text).Branches {
				now := alone.run("switch 1 %s", b.Name).Now
				opening := request[struct{ Scenario string }](alone, "opening 1 0 0 plays")
				want, wantHash := alone.toTheEnd(now)
				got, gotHash := playingRoom(t, opening.Scenario).toTheEnd(now)
				if b.Of == "" && !reflect.DeepEqual(got, want) {
					t.Errorf("the room's story is\n%s\nwant\n%s", asJSON(got), asJSON(want))
				}
				if b.Of != "" { // a flattened branch is a recording, which may play on longer
					l := playingRoom(t, opening.Scenario)
					l.toTheEnd(now)
					k := alone.countAt(now)
					gotHash, wantHash = l.frame(k).Hash, alone.frame(k).Hash
				}
				if gotHash != wantHash {
					t.Errorf("branch %s: the room's hash is %s, want %s", b.Name, gotHash, wantHash)
				}
			}
		})
	}
}

func TestAnIncidentAndASettingGiveTheSameAnswerInARoomAsAlone(t *testing.T) {
	for i, e := range all.Protocols() {
		box, name := e.Protocol.Sandbox, e.Protocol.Name
		central := strings.Contains(" raft twophase saga kafka ", " "+name+" ")
		for k := range box.Incidents {
			if !*every && (k > 0 || !central && i%6 != 0) {
				continue
			}
			t.Run(name+"/"+scenario.IncidentName(&box.Incidents[k]), func(t *testing.T) {
				t.Parallel()
				alone := afterIncident(t, e.Protocol, "", k)
				if alone == nil {
					return
				}
				l, at := playingRoom(t, box.Scenario), int64(box.Warmup)
				for l.run("extend 1 %d events=20000", at).Now < at {
				}
				where := request[struct{ At []int64 }](l.page, "incident 1 %d %d %d", l.countAt(at), at, k).At
				l.put(2, `"is":"incident","do":%q,"at":%s`, scenario.IncidentName(&box.Incidents[k]), asJSON(where))
				l.mirror("sync 1")
				compare := func(what string) {
					want, wantHash := alone.toTheEnd(at)
					if got, hash := l.toTheEnd(at); hash != wantHash || !reflect.DeepEqual(got, want) {
						t.Fatalf("after the %s, the room has %s and\n%s\nwant %s and\n%s", what, hash, asJSON(got), wantHash, asJSON(want))
					}
				}
				compare("incident")

				s := box.Settings[0]
				setting := fmt.Sprintf("%s=%q", s.Param, s.Choices[len(s.Choices)-1])
				varied := request[struct {
					Text    string
					Who     []int
					Dropped []any
				}](l.page, "vary 1\n%s", setting)
				alone.play(alone.vary(setting).Text)
				l.put(1, `"is":"revise","upto":4,"scenario":%s,"who":%s`, asJSON(varied.Text), asJSON(append([]int{}, varied.Who...)))
				l.run("join 1 1")
				compare("setting")
				if authors := request[struct{ Authors []int }](l.page, "more 1").Authors; len(varied.Dropped) == 0 && (len(authors) == 0 || authors[1] != 2) {
					t.Errorf("after the setting, the authors are %v; want the incident to stay participant 2's", authors)
				}
				told := request[struct {
					Authors   []int
					Incidents []struct {
						Name           string
						Event, Actions int
					}
				}](l.page, "more 1")
				if in := told.Incidents; len(varied.Dropped) == 0 &&
					(len(in) != 1 || in[0].Name != scenario.IncidentName(&box.Incidents[k]) || in[0].Event != told.Authors[0] || 2*in[0].Actions != len(told.Authors)) {
					t.Errorf("after the setting, the incidents are %v; want one, with the actions of the authors %v", in, told.Authors)
				}
			})
		}
	}
}

func TestAPageThatHasComputedAheadLearnsHowLittleOfThatIsLeftAfterAnAct(t *testing.T) {
	l := playingRoom(t, busyMutex)
	l.mirror("extend 1 900000 events=20000")
	l.put(2, `"is":"seek","at":[100000]`)
	l.put(2, `"is":"act","do":"crash n1"`)
	if now := l.mirror("sync 1 since=500000").Now; now > 100_000 {
		t.Errorf("the run is said to be known up to %d µs, but was rewound to 100000", now)
	}
}

func TestARoomAtItsFirstMomentHasTheLinesOfThatMoment(t *testing.T) {
	events := playingRoom(t, "cluster mutex\nat 0ms crash n1").run("join 1 1").Events
	if last := events[len(events)-1]; !strings.HasPrefix(last.X, "crash n1") {
		t.Errorf("the last event is %+v, want the crash", last)
	}
}
