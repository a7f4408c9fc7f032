package check

import (
	"testing"

	"quorumlab/protocols/internal/trace"
)

func TestRegisterViolationsCiteTheirCause(t *testing.T) {
	const kind, copied = "not linearizable", `{"type":"replicate","key":7,"value":2}`
	// overwrite has n0 write 1 and then 2 to key 7.
	overwrite := func(s *story) []int {
		return []int{s.done("n0", kvWrite(7, 1), kvWriteOK), s.done("n0", kvWrite(7, 2), kvWriteOK)}
	}
	staleRead := func(s *story) []int {
		request, response := s.do("n1", kvRead(7), kvReadOK(1))
		return []int{request, response}
	}
	checkStories(t, "lin-kv", checkRegisters, []storyCase{
		{name: "no replication", kind: kind, hint: "No node ever sent", tell: func(s *story) []int {
			s.done("n0", kvWrite(7, 4), kvWriteOK)
			s.done("n0", kvWrite(8, 2), kvWriteOK)
			return append(overwrite(s), staleRead(s)...)
		}},
		{name: "lost copy", kind: kind, hint: "partition dropped", tell: func(s *story) []int {
			cited := overwrite(s)
			s.drop(s.send("n0", "n1", `{"type":"replicate","key":8,"value":2}`))
			return append(append(cited, s.drop(s.send("n0", "n1", copied))), staleRead(s)...)
		}},
		{name: "slow copy", kind: kind, hint: "still in flight", tell: func(s *story) []int {
			cited := append(overwrite(s), s.send("n0", "n1", copied))
			return append(append(cited, staleRead(s)...), s.deliver(cited[2]))
		}},
		{name: "ignored copy", kind: kind, hint: "n1 had received the value 2", tell: func(s *story) []int {
			return append(overwrite(s), s.tell("n0", "n1", copied), staleRead(s)[1])
		}},
		{name: "late copy of the old value", kind: kind, hint: "late message from n1", tell: func(s *story) []int {
			old := s.done("n1", kvWrite(7, 1), kvWriteOK)
			late := s.send("n1", "n0", `{"type":"replicate","store":{"7":1}}`)
			return []int{old, s.done("n0", kvWrite(7, 2), kvWriteOK), s.deliver(late), s.done("n0", kvRead(7), kvReadOK(1))}
		}},
		{name: "cache", kind: kind, hint: "without asking lin-kv", tell: func(s *story) []int {
			old, cached := s.done("n0", kvWrite(7, 1), kvWriteOK), s.ask("n1", trace.LinKV, kvRead(7), kvReadOK(1))
			write := s.call("n0", kvWrite(7, 2))
			stored := s.ask("n0", trace.LinKV, kvWrite(7, 2), kvWriteOK)
			return append([]int{old, cached, stored, s.reply(write, kvWriteOK)}, staleRead(s)...)
		}},
		{name: "reads go back during a write", kind: kind, tell: func(s *story) []int {
			old, write := s.done("n1", kvWrite(7, 1), kvWriteOK), s.call("n0", kvWrite(7, 2))
			return []int{old, write, s.done("n1", kvRead(7), kvReadOK(2)), s.done("n1", kvRead(7), kvReadOK(1))}
		}},
		{name: "weak service", kind: kind, hint: "n1 relies on seq-kv", tell: func(s *story) []int {
			cited := overwrite(s)
			read := s.call("n1", kvRead(7))
			return append(cited, s.ask("n1", trace.SeqKV, kvRead(7), kvReadOK(1)), s.reply(read, kvReadOK(1)))
		}},
		{name: "forwarded to a stale node", kind: kind, hint: "n2 responded from its own state", tell: func(s *story) []int {
			cited := overwrite(s)
			read := s.call("n1", kvRead(7))
			forwarded := s.tell("n1", "n2", kvRead(7))
			s.reply(forwarded, kvReadOK(1))
			return append(cited, forwarded, s.reply(read, kvReadOK(1)))
		}},
		{name: "no visible cause", kind: kind, tell: func(s *story) []int {
			cited := overwrite(s)
			read := s.call("n1", kvRead(7))
			s.ask("n1", "n2", `{"type":"vote"}`, `{"type":"vote_ok"}`)
			return append(cited, s.reply(read, kvReadOK(1)))
		}},
		{name: "cas as a read and a write", kind: kind, hint: "a read and then a write", tell: func(s *story) []int {
			written := s.done("n0", kvWrite(7, 1), kvWriteOK)
			a, b := s.call("n0", kvCas(7, 1, 2)), s.call("n1", kvCas(7, 1, 3))
			s.ask("n0", trace.LinKV, kvRead(7), kvReadOK(1))
			return []int{
				written, s.ask("n1", trace.LinKV, kvRead(7), kvReadOK(1)),
				s.ask("n0", trace.LinKV, kvWrite(7, 2), kvWriteOK), s.ask("n1", trace.LinKV, kvWrite(7, 3), kvWriteOK),
				s.reply(a, kvCasOK), s.reply(b, kvCasOK),
			}
		}},
		{name: "cas that does not compare", kind: kind, hint: "must fail with error 22", tell: func(s *story) []int {
			return []int{s.done("n0", kvWrite(7, 1), kvWriteOK), s.done("n0", kvCas(7, 3, 4), kvCasOK)}
		}},
		{name: "failed write that took effect", kind: kind, hint: "Only a failed write", tell: func(s *story) []int {
			return []int{s.done("n0", kvWrite(7, 1), kvError(11)), s.done("n1", kvRead(7), kvReadOK(1))}
		}},
		{name: "restart", kind: "wrong error", hint: "n0 was restarted", tell: func(s *story) []int {
			return []int{s.done("n0", kvWrite(7, 1), kvWriteOK), s.restart("n0"), s.done("n0", kvRead(7), kvError(20))}
		}},
		{name: "cas wrongly rejected", kind: "wrong error", tell: func(s *story) []int {
			return []int{s.done("n0", kvWrite(7, 1), kvWriteOK), s.done("n0", kvCas(7, 1, 2), kvError(22))}
		}},
		{name: "only writes", kind: "nothing to check", severity: trace.NotChecked, hint: "Raise", tell: func(s *story) []int {
			overwrite(s)
			return nil
		}},
	})
}
