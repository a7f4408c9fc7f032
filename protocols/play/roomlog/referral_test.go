package roomlog

import "testing"

func TestReferralLastsUntilTheNextPoll(t *testing.T) {
	l := begin(t, 1, Entry{})
	refer := Entry{Is: "refer", Text: "Challenge", Lesson: "quorums", Anchor: "challenge-stale"}
	l.refused(NoRight, 2, refer)
	l.refused(Malformed, 1, Entry{Is: "refer", Lesson: "quorums"})
	if n := l.must(1, refer).N; l.Referred() != n {
		t.Errorf("Referred() = %d, want %d", l.Referred(), n)
	}
	l.must(1, Entry{Is: "ask", Text: "Who leads?", Free: true})
	if l.Referred() != 0 {
		t.Errorf("Referred() = %d after a poll started, want 0", l.Referred())
	}
}
