package exercise

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/scenario"
)

func TestBreaksFindPartialEffects(t *testing.T) {
	const rest = `visitors people
  on order
    timeout 5s
      ask api order
  on audit
    call db select key=$id
    missing
    else
      call pay list order=$id

at 1s load people.1 visit order every=200ms until=4s
at 3333ms crash api.1
run 3s
command people.1 audit of=order
run until=audited
# A comment.
expect lost = 0
expect duplicated = 0
`
	const parts = "system seed=1 latency=300us..700us\npart pay payments\npart db transactions\nservice api\n  on order\n"
	const charge, insert = "call pay charge order=$id amount=5\n", "call db insert key=$id value=paid\n"
	for _, c := range []struct {
		name, text string
		missed     []string // among others, unless nil
	}{
		{"sound", parts + "    " + charge + "    " + insert + rest, nil},
		{"ignores a failure", parts + "    " + charge + "    try\n      " + insert + rest, []string{"db goes down during the insert call to db"}},
		{"partial", parts + "    " + charge + "    " + insert + rest + "expect failed-but-applied = 0\n",
			[]string{"db goes down during the insert call to db", "api crashes after the charge call to pay"}},
	} {
		all, err := Breaks(c.text)
		if err != nil {
			t.Fatal(err)
		}
		var boxes, missed []string
		for _, b := range all {
			add(&boxes, b.Box)
			text, err := b.Text(b.Moments[0])
			if err != nil || strings.Contains(text, "3333ms") || !strings.Contains(text, "# A comment.") {
				t.Fatalf("%s: %v\n%s", b.Title, err, text)
			}
			script, err := scenario.Parse(text, compose.Lookup(nil))
			if err != nil {
				t.Fatalf("%v\n%s", err, text)
			}
			result, err := scenario.Run(script)
			if err != nil || len(result.Main().Recording().Head().Ops()) < 15 {
				t.Fatalf("the load did not run: %v\n%s", err, text)
			}
			if !result.Met() {
				missed = append(missed, b.Title)
			}
		}
		if !slices.Equal(boxes, []string{"api", "pay", "db"}) || c.missed == nil && missed != nil ||
			slices.ContainsFunc(c.missed, func(title string) bool { return !slices.Contains(missed, title) }) {
			t.Errorf("%s: broke %v, and missed targets in %q", c.name, boxes, missed)
		}
	}
}
