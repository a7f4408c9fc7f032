package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestRunReportsHarmWithoutFailing(t *testing.T) {
	code, stdout, stderr := run(t, "run", "kafka/acks-1")
	for _, want := range []string{"lost writes: 1\n", "not guaranteed with acks=1"} {
		if code != 0 || !strings.Contains(stdout, want) {
			t.Errorf("got %d, %q; want %q in\n%s", code, stderr, want, stdout)
		}
	}
	_, stdout, _ = run(t, "run", "kafka/acks-1", "--format", "json")
	var got jsonRun
	if err := json.Unmarshal([]byte(stdout), &got); err != nil {
		t.Fatal(err)
	}
	b := got.Branches[0]
	if lost := b.Harm["lost-writes"]; lost.Count == nil || *lost.Count != 1 || len(b.Lapses) == 0 || b.Lapses[0].Because != "acks=1" {
		t.Errorf("got %+v", b)
	}
}

func TestUnmeasuredHarmIsNotReportedAsZero(t *testing.T) {
	_, stdout, _ := run(t, "run", "mutex/contention", "--format", "json")
	if !strings.Contains(stdout, `"count": null`) || strings.Contains(stdout, `"count": 0`) {
		t.Errorf("got\n%s", stdout)
	}
}

func TestRunSaysWhenAViolationIsOutsideTheAssumptions(t *testing.T) {
	const contenders = "cluster mutex no-replies=true\ncommand n1 acquire\ncommand n2 acquire\n"
	for lines, outside := range map[string]bool{contenders + "run 1s": false, strings.Replace(contenders, "\n", "\ncrash n3\n", 1) + "run 1s": true} {
		code, stdout, _ := runText(t, lines)
		if code != ExitError || strings.Contains(stdout, "outside what mutex assumes") != outside {
			t.Errorf("%s: got %d,\n%s", lines, code, stdout)
		}
	}
}

func TestASearchFindsALostWriteWhenAsked(t *testing.T) {
	code, stdout, stderr := runWith(t, "cluster kafka acks=1 replication=2 broker=2 partitions=1 consumer=0\nrun 1s\n",
		"check", "kafka", "--from", "-", "--command", "c1 send m1", "--faults", "crash=1", "--until", "lost-writes")
	if code != 1 || !strings.Contains(stdout, "expect lost-writes") {
		t.Fatalf("got %d, %q,\n%s", code, stderr, stdout)
	}
	if code, replay, _ := runText(t, stdout); code != 0 || !strings.Contains(replay, "lost writes: 1") {
		t.Errorf("its replay: got %d,\n%s", code, replay)
	}
}

func TestASearchDoesNotCountAWriteWhoseCopyIsInFlight(t *testing.T) {
	code, stdout, stderr := runWith(t, "cluster broadcast algorithm=reliable\n",
		"check", "broadcast", "--from", "-", "--command", "n1 broadcast", "--faults", "crash=1", "--until", "lost-writes")
	if code != 1 || strings.Count(stdout, " drop n1.") != 2 {
		t.Fatalf("want a run that drops both copies; got %d, %q,\n%s", code, stderr, stdout)
	}
	if code, replay, _ := runText(t, stdout); code != 0 || !strings.Contains(replay, "lost writes: 1") {
		t.Errorf("its replay: got %d,\n%s", code, replay)
	}
}

func TestRunSaysWhyAViolationIsNotCounted(t *testing.T) {
	const want = "” is violated, but no duplicate writes are counted. A forged payment repeats no request"
	_, stdout, stderr := runText(t, "cluster security channel=tls token=none\ncommand x1 forge 100 at=payments\nrun 1s\n")
	if !strings.Contains(stdout, want) {
		t.Errorf("want %q, got %q,\n%s", want, stderr, stdout)
	}
}
