package drawtest

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/wasm/bridge/composed"
	"quorumlab/web/tests/internal/testkit"
)

func TestTheHeadlineRanksDesignsByWhatOtherFaultsDoToData(t *testing.T) {
	t.Parallel()
	const (
		queued = "keys 20; add rabbitmq; connect api jobs send; add service; connect jobs worker consume; add transactions; connect worker db "
		outage = "; incident crash api.1 10s 4s"
		trying = ` Trying other faults…$`
		twice  = `^failed \| If worker crashes after the commit call to db, 1 request takes effect twice\. Without that fault: `
	)
	bridge := composed.Bridge()
	verdict := func(text string) string {
		response := `{"more":true}`
		for strings.HasPrefix(response, `{"more"`) {
			response = string(bridge.Handle([]byte("verdict\n" + text)))
		}
		return response
	}
	for _, c := range []struct{ gestures, before, after string }{
		{queued + "count", `^passed \| All 5 targets are met\.` + trying, twice + `All 5 targets are met\.$`},
		{queued + "count-once", `^passed \| All 5 targets are met\.` + trying, `^passed \| All 5 targets are met\. \d+ other faults did no harm to data\.$`},
		{queued + "count" + outage, `^warning \| .* failed for .*` + trying, twice + `.* failed for [^N]*$`},
		{"keys 20; add transactions; connect api db write", `^failed \| .* not stored$`, `^failed \| \d+ of .* not stored$`},
		{"keys 20; add replication; connect api db write", `\?` + trying, `^failed \| If db’s leader is cut off, then crashes, \d+ confirmed .* Without that fault: .*\?$`},
		{"set api instances 2", trying, `could not be fully checked\.$`},
	} {
		text := strings.ReplaceAll(built(t, "use", c.gestures), "every=exp(25ms)", "every=exp(200ms)")
		faults, err := exercise.Breaks(text)
		if err != nil {
			t.Fatal(err)
		}
		args := []string{verdict(text)}
		for _, fault := range faults {
			broken, err := fault.Text()
			if err != nil {
				t.Fatal(err)
			}
			args = append(args, fault.Title, verdict(broken))
		}
		before, after, _ := strings.Cut(strings.TrimSuffix(string(testkit.Node(t, "design-sweep.ts", args...)), "\n"), "\n")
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
