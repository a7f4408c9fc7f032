package mutex

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestADuplicatedMessageCountsAsSentOnce(t *testing.T) {
	rec := stagetest.Sandbox(t, &Protocol, "dup=100%")
	past := stagetest.Answer(rec).Past
	got := len(past.Sent(Request{})) + len(past.Sent(Reply{})) + len(past.Sent(Release{}))
	if want := int(rec.Head().Stats().Sent); got != want || want == 0 {
		t.Errorf("the past has %d messages, and the simulator sent %d", got, want)
	}
}
