package check

import (
	"fmt"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

func (s *story) committed(node, steps string) int {
	_, response := s.commit(node, steps)
	return response
}

func TestTransactionAnomaliesCiteTheirCause(t *testing.T) {
	const g1b = "intermediate read (G1b)"
	copied := func(writes string) string { return `{"type":"replicate","txn":[` + writes + `]}` }
	checkStories(t, "txn-rw-register", checkTransactions, []storyCase{
		{name: "one write at a time", kind: g1b, hint: "message of its own", tell: func(s *story) []int {
			request, response := s.commit("n0", "w7=1 w8=1 w7=2")
			s.tell("n0", "n1", copied(`["w",8,1]`))
			first, read := s.tell("n0", "n1", copied(`["w",7,1]`)), s.committed("n1", "r7=1")
			return []int{request, response, first, read, s.tell("n0", "n1", copied(`["w",7,2]`))}
		}},
		{name: "both writes together", kind: g1b, hint: "both writes in one message", tell: func(s *story) []int {
			request, response := s.commit("n0", "w7=1 w7=2")
			return []int{request, response, s.tell("n0", "n1", copied(`["w",7,1],["w",7,2]`)), s.committed("n1", "r7=1")}
		}},
		{name: "through a service", kind: g1b, hint: "message of its own", tell: func(s *story) []int {
			request, commit := s.begin("n0", "w7=1 w7=2")
			first, read := s.tell("n0", trace.LinKV, kvWrite(7, 1)), s.committed("n1", "r7=1")
			return []int{request, first, read, s.tell("n0", trace.LinKV, kvWrite(7, 2)), commit()}
		}},
		{name: "overlap on one node", kind: g1b, hint: "overlapped on n0", tell: func(s *story) []int {
			request, commit := s.begin("n0", "w7=1 w7=2")
			return []int{request, s.committed("n0", "r7=1"), commit()}
		}},
		{name: "replicated before an abort", kind: "aborted read (G1a)", hint: "Error 30", tell: func(s *story) []int {
			request, _ := s.begin("n0", "w7=1")
			return []int{request, s.tell("n0", "n1", copied(`["w",7,1]`)), s.reply(request, kvError(30)), s.committed("n1", "r7=1")}
		}},
		{name: "shortest cycle", kind: "circular reads (G1c)", hint: "before that transaction", tell: func(s *story) []int {
			for _, steps := range []string{"w1=1 r3=1", "w2=1 r1=1", "w3=1 r2=1"} {
				s.commit("n2", steps)
			}
			_, first := s.begin("n0", "w7=1 r8=1")
			_, second := s.begin("n1", "w8=1 r7=1")
			return []int{s.tell("n0", "n1", copied(`["w",7,1]`)), s.tell("n1", "n0", copied(`["w",8,1]`)), first(), second()}
		}},
		{name: "write cycle", kind: "write cycle (G0)", hint: "before that transaction", tell: func(s *story) []int {
			_, first := s.begin("n0", "w7=1 r8=1 w8=2")
			return []int{s.committed("n0", "w8=1 r7=1 w7=2"), first()}
		}},
	})
}

// unreplicated has n1 read null from keys that n0 wrote a while ago, and returns the messages of the first write and read.
func unreplicated(s *story, keys int, delay time.Duration) (cited []int) {
	for key := range keys {
		write := s.committed("n0", fmt.Sprintf("w%d=1", key))
		s.run.End += delay
		request, response := s.commit("n1", fmt.Sprintf("r%d=null", key))
		cited = append(cited, write, request, response)
	}
	return cited[:3]
}

func TestWrongResponsesToTransactionsCiteTheirCause(t *testing.T) {
	checkStories(t, "txn-rw-register", checkTransactions, []storyCase{
		{name: "zero for null", kind: "unwritten value", hint: "must return null", tell: func(s *story) []int {
			return []int{s.committed("n0", "r7=0")}
		}},
		{name: "own later write", kind: "unwritten value", hint: "later step", tell: func(s *story) []int {
			return []int{s.committed("n0", "r7=1 w7=1")}
		}},
		{name: "own write", kind: "own write not read", hint: "own transaction", tell: func(s *story) []int {
			request, response := s.commit("n0", "w7=1 r7=null")
			return []int{request, response}
		}},
		{name: "dropped step", kind: "changed transaction", hint: "must repeat", tell: func(s *story) []int {
			request, _ := s.begin("n0", "w7=1 r8=null")
			_, response := txnBodies("r8=null")
			return []int{request, s.reply(request, response)}
		}},
		{name: "all time out", kind: "nothing to check", severity: trace.NotChecked, hint: "Raise", tell: func(s *story) []int {
			s.begin("n0", "w7=1")
			return nil
		}},
	})
}

func TestNodesAreNotCalledIsolatedWithoutAmpleOpportunity(t *testing.T) {
	for name, tell := range map[string]func(*story){
		"no gossip yet": func(s *story) { unreplicated(s, 20, 0) },
		"few reads":     func(s *story) { unreplicated(s, 9, 2*time.Second) },
		"quick reads": func(s *story) {
			s.send("n0", "n1", `{"type":"replicate"}`)
			unreplicated(s, 20, 500*time.Millisecond)
		},
		"a partition": func(s *story) {
			s.fault("partition", "n0")
			s.drop(s.send("n0", "n1", `{"type":"replicate"}`))
			unreplicated(s, 20, 2*time.Second)
		},
		"one write arrives": func(s *story) {
			unreplicated(s, 20, 2*time.Second)
			s.commit("n1", "r0=1")
		},
	} {
		s := newStory("txn-rw-register")
		s.commit("n0", "w99=1")
		s.commit("n0", "r99=1")
		tell(s)
		if findings := checkTransactions(&s.run, Options{Model: ReadCommitted}); len(findings) > 0 {
			t.Errorf("%s: found %+v", name, findings)
		}
	}
}
