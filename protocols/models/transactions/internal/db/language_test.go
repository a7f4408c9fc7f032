package db

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/models/transactions/internal/sql"
)

// recorded prints a result as package sql's recordings do.
func recorded(r Result) string {
	if r.Err.Failed() {
		return strings.TrimSpace(fmt.Sprintf("%s at %d: %s %s", r.Err.Code, r.Err.Position, r.Err.Message, r.Err.Detail))
	}
	text := r.Tag
	if r.Columns != nil {
		text += " " + strings.Join(r.Columns, "|") + ":"
	}
	for _, row := range r.Cells {
		text += " (" + strings.Join(row, "|") + ")"
	}
	return text
}

// A session that is alone gets PostgreSQL's answers under every kind of concurrency control. Only MVCC must support every statement.
func TestOneSessionGetsTheRecordedAnswers(t *testing.T) {
	read := func(name string) string {
		content, err := os.ReadFile("../sql/testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(content)
	}
	setup, lines := sql.Split(read("setup.sql")), strings.Split(read("modeled.txt"), "\n")
	tables := []sql.Table{{Name: "accounts", Key: "name", Value: "balance", Prefix: "accounts/"},
		{Name: "doctors", Key: "name", Value: "on_call", Boolean: true, Prefix: "doctors/"}}
	loaded := &server{DB: Open(Options{Tables: tables}, Load(nil))}
	for _, text := range setup {
		loaded.query(0, text)
	}
	for _, control := range []Control{MVCC, Locking, Optimistic} {
		for i, line := range lines {
			want, isAnswer := strings.CutPrefix(line, "\t")
			if !isAnswer || control == Optimistic && strings.Contains(lines[i-1], "transaction_isolation") { // it has one level
				continue
			}
			s := &server{DB: Open(Options{Tables: tables, Control: control}, loaded.Checkpoint())}
			var got Result
			for _, text := range strings.Split(lines[i-1], " ;; ") {
				s.query(0, text)
				if got = s.results[0][len(s.results[0])-1]; got.Err.Failed() {
					break
				}
			}
			if recorded(got) != want && (control == MVCC || got.Err.Code != "0A000") {
				t.Errorf("control %d: %s\n got %s\nwant %s", control, lines[i-1], recorded(got), want)
			}
		}
	}
}
