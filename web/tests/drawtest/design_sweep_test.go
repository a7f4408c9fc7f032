package drawtest

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/wasm/bridge/composed"
	"quorumlab/web/tests/internal/testkit"
)

// swept tries the faults whose title matches a pattern, at up to that many moments, and returns the lines of design-sweep.ts.
func swept(t *testing.T, text, titles string, moments int) (before, after, order string) {
	bridge := composed.Bridge()
	verdict := func(text string) string {
		response := `{"more":true}`
		for strings.HasPrefix(response, `{"more"`) {
			response = string(bridge.Handle([]byte("verdict\n" + text)))
		}
		return response
	}
	faults, err := exercise.Breaks(text)
	if err != nil {
		t.Fatal(err)
	}
	args := []string{verdict(text)}
	for _, fault := range faults {
		if !regexp.MustCompile(titles).MatchString(fault.Title) {
			continue
		}
		var verdicts []string
		for _, moment := range fault.Moments[:moments] {
			broken, err := fault.Text(moment)
			if err != nil {
				t.Fatal(err)
			}
			verdicts = append(verdicts, verdict(broken))
		}
		args = append(args, fault.Title, "["+strings.Join(verdicts, ",")+"]")
	}
	lines := strings.Split(string(testkit.Node(t, "design-sweep.ts", args...)), "\n")
	return lines[0], lines[1], lines[2]
}

func TestAFaultIsTriedAtLaterMomentsUntilItDoesHarm(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../../protocols/compose/exercise/testdata/designs/profile-inval.txt")
	if err != nil {
		t.Fatal(err)
	}
	// A restart does no harm at any moment. A partition does at its second, once the cache is warm.
	_, after, order := swept(t, string(text), "cache restarts|cache is unreachable", 3)
	if !regexp.MustCompile(`^failed \| If cache is unreachable for 2 s, \d+ reads? miss`).MatchString(after) || order != "00112 | 01" {
		t.Errorf("got\n%s\n%s", after, order)
	}
}

func TestTheHeadlineCountsOutagesAndSaysWhatWentUnchecked(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../../protocols/compose/scenarios/read-replicas-fixed.txt")
	if err != nil {
		t.Fatal(err)
	}
	// The design has no audit. It has no failover either, so only the leader's crash causes an outage.
	const want = "No harm was found under 2 other faults, but 1 caused an outage. " +
		"Harm could go unnoticed: no audit checks for lost or duplicated requests."
	if _, after, _ := swept(t, string(text), "leader is cut off|cache restarts", 1); !strings.HasSuffix(after, want) {
		t.Errorf("got %q, want it to end with %q", after, want)
	}
}

func TestTheHeadlineRanksDesignsByWhatOtherFaultsDoToData(t *testing.T) {
	t.Parallel()
	const (
		queued  = "keys 20; add rabbitmq; connect api jobs send; add service; connect jobs worker consume; add transactions; connect worker db "
		outage  = "; incident crash api.1 10s 4s"
		trying  = ` Trying other faults…$`
		noAudit = ` Harm could go unnoticed: no audit checks for lost or duplicated requests\.$`
		twice   = `^failed \| If worker crashes after the commit call to db, 1 request takes effect twice\. Without that fault: `
	)
	for _, c := range []struct{ gestures, before, after string }{
		{queued + "count", `^passed \| All 5 targets are met\.` + trying, twice + `All 5 targets are met\.$`},
		{queued + "count-once", `^passed \| All 5 targets are met\.` + trying, `^passed \| All 5 targets are met\. \d+ other faults did no harm to data, but \d+ caused an outage\.$`},
		{queued + "count" + outage, `^warning \| .* failed for .*` + trying, twice + `.* failed for [^N]*$`},
		{"keys 20; add transactions; connect api db write", `^failed \| .* not stored$`, `^failed \| \d+ of .* not stored$`},
		{"keys 20; add replication; connect api db write", `\?` + trying, `^failed \| If db’s leader is cut off, then crashes, \d+ confirmed .* Without that fault: .*\?$`},
		{"set api instances 2", trying, `No harm was found under \d+ other faults?\b.*` + noAudit},
	} {
		text := strings.ReplaceAll(built(t, "use", c.gestures), "every=exp(25ms)", "every=exp(200ms)")
		before, after, _ := swept(t, text, "", 1)
		if !regexp.MustCompile(c.before).MatchString(before) || !regexp.MustCompile(c.after).MatchString(after) {
			t.Errorf("%s: got\n%s\n%s\nwant\n%s\n%s", c.gestures, before, after, c.before, c.after)
		}
	}
}

func TestThePreviousRunIsNamedByItsSettingAfterLinesShift(t *testing.T) {
	t.Parallel()
	const (
		head  = "system seed=1\nvisitors people\n  on a\n    work 1ms\n  on b\n    work 1ms\n"
		loads = "at 1s load people.1 visit a every=100ms until=2s\nat 1s load people.1 visit b every=200ms until=2s\nrun 3s\n"
		shift = "# A comment.\n"
	)
	bridge := composed.Bridge()
	var descriptions []string
	for _, text := range []string{head + loads, head + shift + loads, head + shift + strings.Replace(loads, "100ms", "50ms", 1)} {
		descriptions = append(descriptions, string(bridge.Handle([]byte("describe\n"+text))))
	}
	if got, want := string(testkit.Node(t, "design-change.ts", descriptions...)), "\nwith `requests a second=10`\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
