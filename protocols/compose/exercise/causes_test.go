package exercise_test

import (
	"regexp"
	"strings"
	"testing"
)

func TestAFailedRunSaysWhy(t *testing.T) {
	for _, c := range []struct {
		exercise, run string
		edits         []string
		want          string
	}{
		{"ticket-sale", "cut off", []string{sqlSale, "    call db insert key=$key value=$id\n"}, `^The database has [1-9]\d seats claimed for fans who had given up`},
		{"ticket-sale", "No faults", []string{"'$id')", "'$id') ON CONFLICT DO NOTHING"}, `^\d+ purchases were confirmed for a seat .* another value than the request’s ID in the table seats of db for \d+ confirmed`},
		{"ticket-sale", "No faults", nil, `^$`},
		{"checkout", "log’s leader", []string{"acks=all", "acks=1"}, `^The audit found no record in db for [1-9]`},
		{"rate-limiter", "counters crashes", []string{fallback, "    else\n      fail\n"}, `The commonest reason, for [1-9]\d+ of them: the handler returned an error\.`},
		{"rate-limiter", "counters crashes", []string{fallback, ""}, `From [345]\S* s to [567]\S* s: Too few of the abuser’s requests were rejected: 0 of \d\d`},
		{"rate-limiter", "counters hangs", []string{" timeout=20ms", ""}, `The slowest request began at [3-8] s, and took 1\d+ ms`},
		{"url-shortener", "leader", []string{quorums, "replication server=3 mode=sync", "db insert", "db put", "db select", "db get"}, `No failover happened, because db has no monitor\. \d+ of`},
	} {
		r := runTitled(t, submit(t, c.exercise, edited(t, c.exercise, c.edits...), 1), c.run)
		if got := strings.Join(r.Causes, " "); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s, %s: got %q, want %q", c.exercise, c.run, got, c.want)
		}
	}
}
