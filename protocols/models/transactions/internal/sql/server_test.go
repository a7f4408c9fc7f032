package sql

import (
	"bufio"
	"encoding/binary"
	"flag"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"testing"
)

var address = flag.String("postgres", "", "the HOST:PORT of a scratch PostgreSQL 15 server to compare with")

// An answer is the response to a statement.
type answer struct {
	tag     string
	columns []string
	cells   [][]string
	err     Error
}

func (a answer) String() string {
	if a.err.Failed() {
		return strings.TrimSpace(fmt.Sprintf("%s at %d: %s %s", a.err.Code, a.err.Position, a.err.Message, a.err.Detail))
	}
	text := a.tag
	if a.columns != nil {
		text += " " + strings.Join(a.columns, "|") + ":"
	}
	for _, row := range a.cells {
		text += " (" + strings.Join(row, "|") + ")"
	}
	return text
}

// A server is a connection to PostgreSQL. It uses the simple query protocol, because psql would interpret the statements.
type server struct {
	t    *testing.T
	conn net.Conn
	in   *bufio.Reader
}

// connect opens a transaction that has the test's tables and never commits.
func connect(t *testing.T) *server {
	conn, err := net.Dial("tcp", *address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	s := &server{t, conn, bufio.NewReader(conn)}
	s.exchange("", "\x00\x03\x00\x00user\x00postgres\x00\x00")
	if a := s.run("BEGIN; SET enable_hashagg = off; SET jit = off;" + accounts.Create() + ";" + doctors.Create() + ";" + setup + "; SAVEPOINT start"); a.err.Failed() {
		t.Fatal(a)
	}
	return s
}

func (s *server) run(text string) answer { return s.exchange("Q", text+"\x00") }

// answer runs statements until one fails, and then undoes them.
func (s *server) answer(statements []string, index bool) (a answer) {
	s.run(fmt.Sprintf("ROLLBACK TO start; SET enable_bitmapscan = off; SET enable_indexscan = %t; SET enable_seqscan = %t", index, !index))
	for _, text := range statements {
		if a = s.run(text); a.err.Failed() {
			break
		}
	}
	return a
}

func (s *server) exchange(kind, message string) (a answer) {
	if _, err := s.conn.Write(append(binary.BigEndian.AppendUint32([]byte(kind), uint32(len(message)+4)), message...)); err != nil {
		s.t.Fatal(err)
	}
	for {
		head := s.read(5)
		body := s.read(int(binary.BigEndian.Uint32([]byte(head[1:]))) - 4)
		switch head[0] {
		case 'Z':
			return a
		case 'C':
			a.tag = strings.TrimSuffix(body, "\x00")
		case 'T':
			for body = body[2:]; body != ""; body = body[18:] {
				var name string
				name, body, _ = strings.Cut(body, "\x00")
				a.columns = append(a.columns, name)
			}
		case 'D':
			var row []string
			for body = body[2:]; body != ""; {
				n := max(0, int32(binary.BigEndian.Uint32([]byte(body[:4]))))
				row, body = append(row, body[4:4+n]), body[4+n:]
			}
			a.cells = append(a.cells, row)
		case 'E':
			fields := map[string]string{}
			for f := range strings.FieldsFuncSeq(body, func(r rune) bool { return r == 0 }) {
				fields[f[:1]] = f[1:]
			}
			a.err = Error{Code: fields["C"], Message: fields["M"], Detail: fields["D"]}
			a.err.Position, _ = strconv.Atoi(fields["P"])
		}
	}
}

func (s *server) read(n int) string {
	b := make([]byte, n)
	if _, err := io.ReadFull(s.in, b); err != nil {
		s.t.Fatal(err)
	}
	return string(b)
}
