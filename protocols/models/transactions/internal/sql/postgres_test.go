package sql

import (
	"os"
	"strings"
	"testing"
)

// A recording is one line of statements, separated by ";;", and PostgreSQL's answer to the last one or to the first that failed.
type recording struct {
	statements []string
	answer     string
}

// recordings reads a file in which an indented answer follows each line of statements. With -postgres, it first records the answers again:
//
//	initdb -D DIR -U postgres -A trust -E UTF8 --locale=C && pg_ctl -D DIR -o '-p 5499' start
//	go test ./protocols/models/transactions/internal/sql -run Recorded -postgres 127.0.0.1:5499
func recordings(t *testing.T, name string, live *server, brief bool) (all []recording) {
	content, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	var rewritten strings.Builder
	for line := range strings.Lines(string(content)) {
		if answer, indented := strings.CutPrefix(line, "\t"); indented {
			if live == nil {
				all[len(all)-1].answer = strings.TrimSuffix(answer, "\n")
			}
			continue
		}
		if rewritten.WriteString(line); line == "\n" || line[0] == '#' {
			continue
		}
		r := recording{statements: strings.Split(strings.TrimSuffix(line, "\n"), " ;; ")}
		if live != nil {
			a := live.answer(r.statements, false)
			if brief { // the rows may differ from one server to the next
				a.columns, a.cells, a.tag = nil, nil, strings.TrimRight(a.tag, " 0123456789")
			}
			r.answer = a.String()
			rewritten.WriteString("\t" + r.answer + "\n")
		}
		all = append(all, r)
	}
	if live != nil {
		if err := os.WriteFile(name, []byte(rewritten.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

func TestRecordedAnswers(t *testing.T) {
	var live *server
	if *address != "" {
		live = connect(t)
	}
	for _, r := range recordings(t, "testdata/modeled.txt", live, false) {
		if got := newDatabase().answer(r.statements).String(); got != r.answer {
			t.Errorf("%s\n got %s\nwant %s", strings.Join(r.statements, "; "), got, r.answer)
		}
	}
	for _, r := range recordings(t, "testdata/unmodeled.txt", live, true) {
		if got := newDatabase().answer(r.statements); !got.err.Unmodeled() {
			t.Errorf("%s\n got %s\nwant 0A000, since PostgreSQL answers %s", strings.Join(r.statements, "; "), got, r.answer)
		}
	}
}
