package check

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

func findingsOf(run *trace.Run, o Options) []trace.Finding { return Run(run, o).Findings }

func (s *story) generate(node string, msgID int, id any) int {
	return s.done(node, fmt.Sprintf(`{"type":"generate","msg_id":%d}`, msgID), fmt.Sprintf(`{"type":"generate_ok","id":%v}`, id))
}

func TestADuplicateIDNamesBothSourcesUnlessTheRunTellsThemApart(t *testing.T) {
	const kind = "duplicate ID"
	checkStories(t, "unique-ids", findingsOf, []storyCase{
		{name: "one client for each node", kind: kind, hint: "may come from either", tell: func(s *story) []int {
			return []int{s.generate("n0", 1, 1), s.generate("n1", 1, 1)}
		}},
		{name: "a timeout advances both", kind: kind, hint: "may come from either", tell: func(s *story) []int {
			cited := []int{s.generate("n0", 1, `"id-1"`), s.generate("n1", 1, `"id-1"`)}
			s.call("n0", `{"type":"generate","msg_id":2}`)
			s.generate("n0", 3, `"id-3"`)
			return cited
		}},
		{name: "a restart resets the count", kind: kind, hint: "killed between the two responses, so", tell: func(s *story) []int {
			return []int{s.generate("n0", 1, 1), s.restart("n0"), s.generate("n0", 1, 1)}
		}},
		{name: "a later ID follows the count", kind: kind, hint: "all nodes count alike", tell: func(s *story) []int {
			cited := []int{s.generate("n0", 1, 1), s.generate("n1", 1, 1)}
			s.generate("n0", 1, 2)
			return cited
		}},
		{name: "a later ID follows msg_id", kind: kind, hint: "msg_id is not unique", tell: func(s *story) []int {
			cited := []int{s.generate("n0", 1, 1), s.generate("n1", 1, 1)}
			s.generate("n0", 5, 5)
			return cited
		}},
	})
}

func (s *story) add(node, field string, n int) int {
	return s.done(node, fmt.Sprintf(`{"type":"add",%q:%d}`, field, n), `{"type":"add_ok"}`)
}

func (s *story) read(node string, value any) int {
	return s.done(node, `{"type":"read"}`, kvReadOK(value))
}

func (s *story) finalRead(node string, value any) int {
	response := s.read(node, value)
	s.run.Ops[len(s.run.Ops)-1].Final = true
	return response
}

func (s *story) replicate(from, to, elements string) int {
	return s.tell(from, to, `{"type":"replicate","elements":`+elements+`}`)
}

func TestAVanishedValueCitesTheMessageThatLacksIt(t *testing.T) {
	const kind, certain = "lost value", "instead of replacing its set."
	checkStories(t, "g-set", findingsOf, []storyCase{
		{name: "acknowledged", kind: kind, hint: "stores 7 in the first place", tell: func(s *story) []int {
			acknowledged, replacement := s.add("n0", "element", 7), s.replicate("n1", "n0", "[]")
			s.add("n0", "element", 8)
			return []int{acknowledged, replacement, s.finalRead("n0", "[8]")}
		}},
		{name: "sent", kind: kind, hint: certain, tell: func(s *story) []int {
			acknowledged := s.add("n0", "element", 7)
			s.replicate("n2", "n0", "[]")
			return []int{acknowledged, s.replicate("n0", "n1", "[7]"), s.replicate("n2", "n0", "[]"), s.finalRead("n0", "[]")}
		}},
		{name: "returned", kind: kind, hint: certain, tell: func(s *story) []int {
			acknowledged, with := s.add("n0", "element", 7), s.read("n0", "[7]")
			s.tell("n1", "n0", `{"type":"ping"}`)
			return []int{acknowledged, with, s.replicate("n1", "n0", "[]"), s.read("n0", "[]"), s.finalRead("n0", "[]")}
		}},
		{name: "missing before any message", kind: kind, hint: "add handler stores", tell: func(s *story) []int {
			acknowledged := s.add("n0", "element", 7)
			s.read("n0", "[]")
			s.replicate("n1", "n0", "[]")
			return []int{acknowledged, s.finalRead("n0", "[]")}
		}},
	})
}

func TestCountersThatDisagreeSayWhetherMessagesGotThrough(t *testing.T) {
	const kind, update = "wrong counter", `{"type":"merge","total":-4}`
	checkStories(t, "pn-counter", findingsOf, []storyCase{
		{name: "a total arrives", kind: kind, hint: "merging with max", tell: func(s *story) []int {
			return []int{s.add("n1", "delta", -4), s.tell("n1", "n0", update), s.finalRead("n0", 0), s.finalRead("n1", -4)}
		}},
		{name: "a total is lost and sent again", kind: kind, hint: "merging with max", tell: func(s *story) []int {
			acknowledged := s.add("n1", "delta", -4)
			s.drop(s.send("n1", "n0", update))
			return []int{acknowledged, s.tell("n1", "n0", update), s.finalRead("n0", 0), s.finalRead("n1", -4)}
		}},
		{name: "another format arrives", kind: kind, hint: "n1 is right and n0 is not, although", tell: func(s *story) []int {
			acknowledged, arrival := s.add("n1", "delta", -4), s.tell("n1", "n0", `{"type":"merge","down":4}`)
			return []int{acknowledged, arrival, s.finalRead("n0", 0), s.finalRead("n1", -4)}
		}},
		{name: "nothing arrives", kind: kind, hint: "no message with a count from n1 reached n0", tell: func(s *story) []int {
			return []int{s.add("n1", "delta", -4), s.finalRead("n0", -1), s.finalRead("n1", -4)}
		}},
	})
}

func TestAWrongCounterNamesTheNodesThatAreRight(t *testing.T) {
	s := newStory("pn-counter")
	s.add("n1", "delta", -4)
	for node, value := range []int{0, -4, 0} {
		s.finalRead(s.run.Nodes[node], value)
	}
	if text := findingsOf(&s.run, Options{})[0].Text; !strings.Contains(text, "right on n1, and wrong on n0 and n2") {
		t.Errorf("got %q", text)
	}
}

func TestMomentsAreTruncatedToMilliseconds(t *testing.T) {
	for at, want := range map[time.Duration]string{334_600_000: "0.334s", 12_999_999_999: "12.999s", time.Second: "1.000s"} {
		if got := stepTime(&trace.Run{Steps: []trace.Step{{At: at}}}, 0); got != want {
			t.Errorf("%v is written as %s, want %s", at, got, want)
		}
	}
}
