package check

import (
	"fmt"
	"testing"

	"quorumlab/protocols/internal/trace"
)

// The bodies of kafka, for key 7.
func logSend(message int) string  { return fmt.Sprintf(`{"type":"send","key":"7","msg":%d}`, message) }
func logSendOK(offset int) string { return fmt.Sprintf(`{"type":"send_ok","offset":%d}`, offset) }
func logPoll(from int) string     { return fmt.Sprintf(`{"type":"poll","offsets":{"7":%d}}`, from) }
func logPollOK(pairs string) string {
	return fmt.Sprintf(`{"type":"poll_ok","msgs":{"7":[%s]}}`, pairs)
}

const logList, logCommitOK = `{"type":"list_committed_offsets","keys":["7"]}`, `{"type":"commit_offsets_ok"}`

func logCommit(offset int) string {
	return fmt.Sprintf(`{"type":"commit_offsets","offsets":{"7":%d}}`, offset)
}
func logListOK(offsets string) string {
	return `{"type":"list_committed_offsets_ok","offsets":{` + offsets + "}}"
}

func (s *story) appended(node string, message, offset int) int {
	return s.done(node, logSend(message), logSendOK(offset))
}

func (s *story) polled(node string, from int, pairs string) int {
	return s.done(node, logPoll(from), logPollOK(pairs))
}

// final makes the last operation a final one, in a session of its own.
func (s *story) final(id int) int {
	op := &s.run.Ops[len(s.run.Ops)-1]
	op.Final, op.Session = true, op.Session+1
	return id
}

func TestOffsetConflictsCiteTheirCause(t *testing.T) {
	const kind, counter = "two messages at one offset", `"next_7"`
	race := func(service, update, second string) func(*story) []int {
		return func(s *story) []int {
			a, b := s.call("n0", logSend(10)), s.call("n1", logSend(11))
			s.ask("n0", service, kvRead(`"next_8"`), kvReadOK(5))
			return []int{
				s.ask("n0", service, kvRead(counter), kvReadOK(5)), s.ask("n1", service, kvRead(counter), kvReadOK(5)),
				s.ask("n0", service, update, kvCasOK), s.ask("n1", service, update, second),
				s.reply(a, logSendOK(5)), s.reply(b, logSendOK(5)),
			}
		}
	}
	checkStories(t, "kafka", checkLog, []storyCase{
		{name: "plain write", kind: kind, hint: "plain write", tell: race(trace.LinKV, kvWrite(counter, 6), kvWriteOK)},
		{name: "failed cas", kind: kind, hint: "n1 used the offset", tell: race(trace.LinKV, kvCas(counter, 5, 6), kvError(22))},
		{name: "weak service", kind: kind, hint: "relies on lww-kv", tell: race(trace.LWWKV, kvCas(counter, 5, 6), kvCasOK)},
		{name: "no coordination", kind: kind, hint: "n0 and n1 each chose", tell: func(s *story) []int {
			a, ackA := s.do("n0", logSend(10), logSendOK(0))
			b, ackB := s.do("n1", logSend(11), logSendOK(0))
			return []int{a, ackA, b, ackB}
		}},
		{name: "restart", kind: kind, hint: "n0 was restarted", tell: func(s *story) []int {
			return []int{s.appended("n0", 10, 0), s.restart("n0"), s.appended("n0", 11, 0)}
		}},
		{name: "poll numbers from 0", kind: kind, hint: "must keep its offset", tell: func(s *story) []int {
			return []int{s.appended("n0", 10, 0), s.appended("n0", 11, 1), s.polled("n0", 1, "[0,11]")}
		}},
		{name: "stored twice", kind: "one message at two offsets", hint: "both offsets", tell: func(s *story) []int {
			return []int{s.appended("n0", 10, 1), s.polled("n0", 0, "[0,10],[1,10]")}
		}},
		{name: "sends go back", kind: "send offsets go back", tell: func(s *story) []int {
			return []int{s.appended("n0", 10, 5), s.appended("n0", 11, 3)}
		}},
	})
}

func TestOffsetsAreShownAsRangesAroundTheOneOfInterest(t *testing.T) {
	for want, offsets := range map[string][]int64{
		"no messages":                     nil,
		"offset 4":                        {4},
		"offsets 0 to 4 and 6 to 7":       {0, 1, 2, 3, 4, 6, 7},
		"offsets 2, 4 and 6 among others": {0, 2, 4, 6, 8},
	} {
		if got := showOffsets(offsets, 5); got != want {
			t.Errorf("%v is shown as %q, want %q", offsets, got, want)
		}
	}
}

func TestWrongPollsCiteTheirCause(t *testing.T) {
	const skips = "poll skips a message"
	checkStories(t, "kafka", checkLog, []storyCase{
		{name: "ignores the offset", kind: "poll goes back", hint: "asked for offset 1", tell: func(s *story) []int {
			s.appended("n0", 10, 0)
			return []int{s.polled("n0", 0, "[0,10]"), s.polled("n0", 1, "[0,10]")}
		}},
		{name: "unsorted", kind: "poll goes back", hint: "out of order", tell: func(s *story) []int {
			return []int{s.polled("n0", 0, "[1,11],[0,10]")}
		}},
		{name: "starts after the offset", kind: skips, hint: "must start at that offset", tell: func(s *story) []int {
			s.appended("n0", 10, 1)
			cited := []int{s.polled("n0", 0, "[1,10]"), s.appended("n0", 11, 2)}
			s.appended("n0", 12, 3)
			return append(cited, s.polled("n0", 2, "[3,12]"))
		}},
		{name: "passes a gap", kind: skips, hint: "before its send had stored", tell: func(s *story) []int {
			send, poll := s.call("n0", logSend(11)), s.call("n1", logPoll(0))
			return []int{
				s.ask("n1", trace.LinKV, kvRead(`"7/1"`), kvError(20)), s.reply(poll, logPollOK("[0,10],[2,12]")),
				s.ask("n0", trace.LinKV, kvWrite(`"7/1"`, 11), kvWriteOK), s.reply(send, logSendOK(1)),
			}
		}},
		{name: "offset filled later", kind: skips, hint: "began only after", tell: func(s *story) []int {
			return []int{s.polled("n0", 0, "[0,10],[2,12]"), s.appended("n0", 11, 1)}
		}},
		{name: "separate logs", kind: skips, hint: "No node ever sent", tell: func(s *story) []int {
			return []int{s.polled("n1", 0, "[0,10],[2,12]"), s.appended("n0", 11, 1)}
		}},
		{name: "commit hides messages", kind: skips, hint: "must not hide", tell: func(s *story) []int {
			s.appended("n0", 10, 0)
			cited := []int{s.polled("n0", 0, "[0,10]"), s.appended("n0", 11, 1)}
			s.final(s.polled("n0", 0, "[0,10],[1,11]"))
			s.run.Ops[len(s.run.Ops)-1].Client = "c3"
			commit := s.done("n0", `{"type":"commit_offsets","offsets":{"7":1}}`, `{"type":"commit_offsets_ok"}`)
			return append(cited, commit, s.polled("n0", 1, "[2,12]"))
		}},
		{name: "lost copy", kind: "message never polled", hint: "partition dropped", tell: func(s *story) []int {
			cited := []int{s.appended("n0", 10, 0), s.drop(s.send("n0", "n1", `{"type":"copy","key":"7","msg":10}`))}
			request, response := s.do("n1", logPoll(0), logPollOK(""))
			return append(cited, request, s.final(response))
		}},
		{name: "no final poll", kind: "message never polled", severity: trace.NotChecked, hint: "No final poll", tell: func(s *story) []int {
			return []int{s.appended("n0", 10, 0)}
		}},
		{name: "lost in a restart", kind: "lost message", hint: "n0 was restarted", tell: func(s *story) []int {
			cited := []int{s.appended("n0", 10, 0), s.restart("n0")}
			s.appended("n0", 11, 1000)
			return append(cited, s.final(s.polled("n0", 0, "[1000,11]")))
		}},
		{name: "failed send", kind: "failed send was polled", hint: "Error 11 is definite", tell: func(s *story) []int {
			return []int{s.done("n0", logSend(10), kvError(11)), s.polled("n1", 0, "[0,10]")}
		}},
		{name: "unsent", kind: "unsent message", tell: func(s *story) []int {
			return []int{s.polled("n1", 0, "[0,10]")}
		}},
		{name: "local commits", kind: CommitsPrivate, hint: "No node ever", tell: func(s *story) []int {
			s.run.End += silenceMin
			s.appended("n0", 10, 3)
			s.polled("n0", 0, "[3,10]")
			commit := s.done("n0", logCommit(3), logCommitOK)
			request, response := s.do("n1", logList, logListOK(""))
			for range missesMin - 1 {
				s.do("n1", logList, logListOK(""))
			}
			return []int{commit, request, response}
		}},
		{name: "commit lost in a restart", kind: "stale committed offset", hint: "n0 was restarted", tell: func(s *story) []int {
			return []int{s.done("n0", logCommit(3), logCommitOK), s.restart("n0"), s.done("n0", logList, logListOK(""))}
		}},
		{name: "rejected commit", kind: "uncommitted offset", hint: "definite error", tell: func(s *story) []int {
			return []int{s.done("n0", logCommit(3), kvError(11)), s.done("n0", logList, logListOK(`"7":3`))}
		}},
		{name: "no messages", kind: "nothing to check", severity: trace.NotChecked, hint: "Raise", tell: func(s *story) []int {
			s.polled("n0", 0, "")
			return nil
		}},
	})
}
