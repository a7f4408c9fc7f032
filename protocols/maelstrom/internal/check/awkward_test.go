package check

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

func TestAFinalPollThatSucceedsWhenRepeatedIsNotUnanswered(t *testing.T) {
	for key, want := range map[string][]string{"7": nil, "8": {"unanswered final read"}} {
		s := newStory("kafka")
		s.done("n0", `{"type":"send","key":"7","msg":1}`, `{"type":"send_ok","offset":0}`)
		s.done("n0", fmt.Sprintf(`{"type":"poll","offsets":{%q:0}}`, key), kvError(11))
		s.done("n0", `{"type":"poll","offsets":{"7":0}}`, `{"type":"poll_ok","msgs":{"7":[[0,1]]}}`)
		s.run.Ops[1].Final, s.run.Ops[2].Final = true, true
		if got := kindsAt(findingsOf(&s.run, Options{}), trace.NotChecked); !slices.Equal(got, want) {
			t.Errorf("after a failed poll of key %s, what is not checked is %q, want %q", key, got, want)
		}
	}
}

func TestEachValueKnowsTheLastReadThatLacksIt(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	for range 200 {
		run := &trace.Run{}
		for i := range 20 {
			op := trace.Op{Call: time.Duration(i), Return: time.Duration(i + r.IntN(8)), Outcome: trace.OK}
			op.In = trace.Object{"type": "add", "element": jsonInt(i)}
			if r.IntN(2) == 0 {
				var values []any
				for range 30 {
					values = append(values, jsonInt(r.IntN(20)))
				}
				op.In, op.Out = trace.Object{"type": "read"}, trace.Object{"value": values}
			}
			run.Ops = append(run.Ops, op)
		}
		s := newSet(run, setTerms{write: "add", value: "element", read: "value"})
		for _, e := range s.elements {
			want := never
			for i, read := range s.reads {
				if read.Return >= e.write.Call && !s.has(read, e.text) {
					want = i
				}
			}
			if e.lastAbsent != want {
				t.Fatalf("the last read without %s is number %d, want %d", e.text, e.lastAbsent, want)
			}
		}
	}
}

// quickly is a whole operation. Unlike do, it takes no longer in a long story.
func (s *story) quickly(node, request, response string) {
	earlier := s.run.Ops
	s.run.Ops = nil
	s.do(node, request, response)
	s.run.Ops = append(earlier, s.run.Ops...)
}

// BenchmarkAwkwardFailures checks long histories on which a simple search takes quadratic time.
func BenchmarkAwkwardFailures(b *testing.B) {
	const n = 40_000
	for _, c := range []struct {
		name, workload string
		tell           func(s *story)
	}{
		{"empty reads", "g-set", func(s *story) {
			for i := range n {
				s.quickly("n0", fmt.Sprintf(`{"type":"add","element":%d}`, i), `{"type":"add_ok"}`)
				s.quickly("n0", `{"type":"read"}`, kvReadOK("[]"))
			}
			s.finalRead("n0", "[]")
		}},
		{"only errors", "lin-kv", func(s *story) {
			for i := range n / 4 {
				s.quickly("n0", kvWrite(i/20, 1), kvError(13))
				s.quickly("n0", kvRead(i/20), kvError(20))
			}
		}},
		{"equal deltas", "g-counter", func(s *story) {
			for range n / 4 {
				s.quickly("n1", `{"type":"add","delta":1}`, `{"type":"add_ok"}`)
				s.tell("n1", "n0", `{"type":"delta","delta":1}`)
			}
			s.tell("n1", "n0", `{"type":"delta","delta":1}`)
			s.finalRead("n0", n/4+1)
		}},
		{"a long cycle", "txn-rw-register", func(s *story) {
			var commits []func() int
			for i := range n / 10 {
				_, commit := s.begin(s.run.Nodes[i%2], fmt.Sprintf("r%d=1 w%d=1", i, (i+1)%(n/10)))
				commits = append(commits, commit)
				s.tell(s.run.Nodes[i%2], s.run.Nodes[1-i%2], `{"type":"heartbeat"}`)
			}
			for _, commit := range commits {
				commit()
			}
		}},
		{"a long response", "txn-rw-register", func(s *story) {
			var steps strings.Builder
			for i := range n {
				fmt.Fprintf(&steps, "r%d=1 ", i)
			}
			s.commit("n0", strings.ReplaceAll(steps.String(), "r", "w"))
			s.commit("n1", steps.String()+"r0=2")
		}},
	} {
		b.Run(c.name, func(b *testing.B) {
			s := newStory(c.workload)
			c.tell(s)
			for b.Loop() {
				if len(findingsOf(&s.run, Options{})) == 0 {
					b.Fatal("the wrong history passed")
				}
			}
		})
	}
}
