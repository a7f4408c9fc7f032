package export_test

import (
	"encoding/csv"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/engine"
)

// csvRows parses an export strictly, as RFC 4180 describes it.
func csvRows(t *testing.T, text string) [][]string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	if n := len(rows); strings.Count(text, "\r\n") != n || strings.Count(text, "\n") != n || strings.Count(text, "\r") != n {
		t.Fatalf("expected %d lines that end in CRLF", n)
	}
	return rows
}

func TestCSVHasARowPerEventAndNoFormulas(t *testing.T) {
	eachSample(t, func(t *testing.T, s sample) {
		text, summary := s.export(t, export.CSV)
		rows := csvRows(t, text)
		first, events := s.events()
		if got := strings.Join(rows[0], " "); got != "event time_ms node kind cause from message detail sent result error narration" {
			t.Fatalf("header: %s", got)
		}
		if n := len(events); len(rows) != n+1 || summary.Events != n || summary.Of != n || summary.Limit+summary.Warning != "" {
			t.Fatalf("%d rows and %+v for %d events", len(rows), summary, n)
		}
		for i, e := range events {
			row := rows[i+1]
			at, err := engine.ParseTime(row[1] + "ms")
			if cause, _ := strconv.Atoi(row[4]); err != nil || row[0] != strconv.Itoa(first+i) || at != e.At || row[3] != e.Kind.String() || cause != int(e.Cause) {
				t.Fatalf("%q is not %+v", row, e)
			}
			for _, cell := range row {
				if strings.IndexAny(strings.TrimLeft(cell, " "), "=+-@\t\r＝") == 0 {
					t.Errorf("%q is a formula", cell)
				}
			}
		}
	})
}

func TestCSVKeepsUsersText(t *testing.T) {
	text, _ := troublesomeRun(t).export(t, export.CSV)
	rows := csvRows(t, text)
	for _, want := range troublesome {
		if !slices.ContainsFunc(rows, func(row []string) bool { return strings.HasSuffix(row[11], engine.Plain(want)) }) {
			t.Errorf("no row narrates %q:\n%s", want, text)
		}
	}
}
