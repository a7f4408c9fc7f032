package exercise

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/scenario"
)

func TestBreaksFindAMissingFence(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile("../scenarios/" + name + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		return regexp.MustCompile(`(?m)^expect duplicated.*$`).ReplaceAllString(string(text), "expect duplicated = 0")
	}
	const transaction = "      transaction db\n"
	fixed := read("cron-lock-fixed")
	before, after, _ := strings.Cut(fixed, transaction)
	_, after, _ = strings.Cut(after, "fail\n")
	for _, c := range []struct {
		name, text string
		sound      bool
	}{
		{"no fence", read("cron-lock"), false},
		{"a leader without a fence", strings.Replace(read("cron-lock"), "locks lock ", "locks campaign ", 1), false},
		{"a long lease without a fence", strings.Replace(read("cron-lock"), "ttl=2s", "ttl=1h", 1), false},
		{"a leader with a long lease", strings.NewReplacer("ttl=2s", "ttl=5m", "locks lock ", "locks campaign ").Replace(read("cron-lock")), false},
		{"a long lease and a fence", strings.Replace(fixed, "ttl=2s", "ttl=1h", 1), true},
		{"a fence only before the read", before + transaction + after, false},
		{"a fence in each transaction", fixed, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			all, err := Breaks(c.text)
			if err != nil {
				t.Fatal(err)
			}
			var pauses []Break
			for _, b := range all {
				if strings.HasPrefix(b.Title, "billing pauses after the SELECT call to db, holding a lock") && b.Box == "billing" {
					pauses = append(pauses, b)
				}
			}
			if len(pauses) != 1 {
				t.Fatalf("%d faults pause the holder, want 1", len(pauses))
			}
			text, err := pauses[0].Text(pauses[0].Moments[0])
			if err != nil {
				t.Fatal(err)
			}
			script, err := scenario.Parse(text, compose.Lookup(nil))
			if err != nil {
				t.Fatalf("%v\n%s", err, text)
			}
			if result, err := scenario.Run(script); err != nil || result.Met() != c.sound {
				t.Errorf("the run's expectations hold: %t, want %t (%v)\n%s", !c.sound, c.sound, err, text)
			}
		})
	}
}

func TestNoHolderPausesAfterItsUnlock(t *testing.T) {
	all, err := Breaks(`system
part locks etcd ttl=2s
part db transactions tables=orders
service api
  on order
    call locks lock name=a
    call locks lock name=b
    call locks unlock name=b
    call db select key=$id
    call db insert key=$id value=x
    call locks unlock name=a
    call db sql "SELECT id FROM orders LIMIT 1"
    call db delete key=$key
visitors people
  on order
    ask api order

at 3s load people.1 visit order every=200ms until=4s
run 3s
`)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, b := range all {
		if strings.HasSuffix(b.Title, "holding a lock") {
			got = append(got, b.Title)
		}
	}
	want := []string{"api pauses after the select call to db, holding a lock", "api pauses after the lock call to locks on line 7, holding a lock"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
