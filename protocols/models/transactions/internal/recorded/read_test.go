package recorded

import (
	"compress/bzip2"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/models/transactions/internal/sql"
)

var table = sql.Table{Name: "kv", Key: "k", Value: "v", IntKey: true}

// A run is one interleaving. A random one ends by reading its tables.
type run struct {
	name  string
	steps []step
	// coarse runs have their rows sorted, and only the beginning of each error.
	coarse bool
	// scripted runs were not made up by the recorder. They can have any SQL, and can end at any point.
	scripted bool
	created  []sql.Table // a run that creates no tables uses kv
}

// The steps that are not statements.
const (
	crash = "crash"
	sleep = "sleep"
)

// A step is a statement, a crash or a sleep, with the responses that arrived before the next step, in the order of their sessions.
type step struct {
	session   int
	event     string         // crash or sleep
	statement *sql.Statement // only its Source, if it has an error
	responses []response
}

type response struct {
	session int
	status  byte // I, T or E, as in ReadyForQuery
	text    string
}

func (r response) String() string { return fmt.Sprintf("%d%c %s", r.session, r.status, r.text) }

func (r response) failed() bool { return strings.HasPrefix(r.text, "ERROR") }

// String prints the run as the recorder does.
func (r run) String() string {
	var text strings.Builder
	fmt.Fprintln(&text, r.name)
	for _, s := range r.steps {
		switch {
		case s.event != "":
			fmt.Fprintln(&text, s.event)
		case s.statement.Source != "":
			fmt.Fprintf(&text, "%d> %s\n", s.session, s.statement.Source)
		default:
			fmt.Fprintf(&text, "%d> %s\n", s.session, s.statement.SQL(table))
		}
		for _, response := range s.responses {
			fmt.Fprintln(&text, response)
		}
	}
	return text.String()
}

// decompress reads a file that is compressed with gzip or, as its name says, with bzip2.
func decompress(t *testing.T, name string) string {
	t.Helper()
	file, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	r := bzip2.NewReader(file)
	if !strings.HasSuffix(name, ".bz2") {
		if r, err = gzip.NewReader(file); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
	}
	var text strings.Builder
	if _, err := io.Copy(&text, r); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return text.String()
}

// A parser parses each distinct statement of the random runs once. In all of them, a table's name has the same definition.
type parser map[string]*sql.Statement

func (p parser) parse(text string, r *run) *sql.Statement {
	s := p[text]
	if s == nil || r.scripted {
		parsed, err := sql.Parse(text, append([]sql.Table{table}, r.created...)...)
		if s = &parsed; err.Failed() {
			s = &sql.Statement{}
		}
		s.Source, p[text] = text, s
	}
	if s.Kind == sql.CreateTable {
		r.created = append(r.created, s.Schema)
	}
	return s
}

// read reads a file that the recorder wrote.
func read(t *testing.T, name string) (runs []run) {
	t.Helper()
	statements := parser{}
	for i, line := range strings.Split(decompress(t, name), "\n") {
		head, text, _ := strings.Cut(line, " ")
		switch last := len(runs) - 1; {
		case head == "" || head == "#":
		case head == "seed" || head == "case":
			runs = append(runs, run{name: line, scripted: head == "case"})
		case last >= 0 && (line == crash || line == sleep):
			runs[last].steps = append(runs[last].steps, step{event: line})
		case last < 0 || len(head) != 2 || head[1] != '>' && runs[last].steps == nil:
			t.Fatalf("%s:%d: unexpected line %q", name, i+1, line)
		case head[1] == '>':
			runs[last].steps = append(runs[last].steps, step{session: int(head[0] - '0'), statement: statements.parse(text, &runs[last])})
		default:
			s := &runs[last].steps[len(runs[last].steps)-1]
			s.responses = append(s.responses, response{int(head[0] - '0'), head[1], text})
		}
	}
	return runs
}
