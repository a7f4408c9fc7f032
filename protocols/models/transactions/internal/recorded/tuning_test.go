package recorded

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/models/transactions/internal/sql"
)

// readTuning reads the tuning set, which has an older format. A line is a run: "level|step|step|…|final table". A step is
// "session kind key value minimum>session:result …". A session rolled back as soon as it got an error.
func readTuning(t *testing.T, name string) (runs []run) {
	t.Helper()
	for i, line := range strings.Split(strings.TrimSpace(decompress(t, name)), "\n") {
		fields := strings.Split(line, "|")
		r, level := run{name: fmt.Sprint("line ", i+1), coarse: true}, sql.ReadCommitted+sql.Level(line[0]-'1')
		var sent [5]sql.Kind
		for _, field := range fields[1 : len(fields)-1] {
			request, results, _ := strings.Cut(field, ">")
			s := step{session: int(request[0] - '0'), statement: new(tuningStatement(strings.Fields(request)[1:], level))}
			sent[s.session] = s.statement.Kind
			var rollbacks []step
			for result := range strings.FieldsSeq(results) {
				session := int(result[0] - '0')
				response := tuningResponse(session, sent[session], result[2:])
				if s.responses = append(s.responses, response); response.status == 'E' {
					rollbacks = append(rollbacks, tuningStep(session, sql.Rollback, "ok"))
				}
			}
			r.steps = append(append(r.steps, s), rollbacks...)
		}
		final := tuningStep(0, sql.Select, fields[len(fields)-1])
		final.responses[0].status = 'I'
		r.steps = append(r.steps, final)
		runs = append(runs, r)
	}
	return runs
}

func tuningStep(session int, kind sql.Kind, result string) step {
	s := sql.Statement{Kind: kind}
	if kind == sql.Select {
		s, _ = sql.Parse("SELECT * FROM kv", table)
	}
	return step{session: session, statement: &s, responses: []response{tuningResponse(session, kind, result)}}
}

var tuningKinds = map[string]sql.Kind{
	"begin": sql.Begin, "begin-ro": sql.Begin, "commit": sql.Commit, "rollback": sql.Rollback,
	"get": sql.Select, "scan": sql.Select, "lock": sql.Select, "insert": sql.Insert,
	"set": sql.Update, "add": sql.Update, "addall": sql.Update, "delete": sql.Delete, "deleteall": sql.Delete,
}

func tuningStatement(words []string, level sql.Level) sql.Statement {
	kind, key, value := words[0], words[1], words[2]
	s := sql.Statement{Kind: tuningKinds[kind]}
	if s.Kind < sql.Select {
		s.Level, s.ReadOnly = level, kind == "begin-ro"
		return s
	}
	where := " WHERE k = " + key
	if key == "0" {
		where = " WHERE v >= " + words[3]
	}
	if strings.HasPrefix(kind, "add") {
		value = "v + " + value
	}
	text := map[sql.Kind]string{sql.Select: "SELECT * FROM kv" + where, sql.Insert: "INSERT INTO kv VALUES (" + key + ", " + value + ")",
		sql.Update: "UPDATE kv SET v = " + value + where, sql.Delete: "DELETE FROM kv" + where}[s.Kind]
	if kind == "lock" {
		text += " FOR UPDATE"
	}
	s, _ = sql.Parse(text, table) // an error shows as a disagreement
	return s
}

var (
	tuningErrors = strings.NewReplacer("ww", " could not serialize access due to concurrent", "rw", " could not serialize access due to read/write")
	tuningRows   = strings.NewReplacer("[]", "", "[", " (", "=", ",", ",", ") (", "]", ")")
)

func tuningResponse(session int, kind sql.Kind, result string) response {
	r := response{session, 'T', kind.String()}
	switch {
	case result[0] == 'E':
		r.status, r.text = 'E', "ERROR "+tuningErrors.Replace(result[1:])
	case kind == sql.Select:
		r.text += " " + strconv.Itoa(strings.Count(result, "=")) + tuningRows.Replace(result)
	case kind == sql.Insert:
		r.text += " 0 " + result
	case kind > sql.Insert:
		r.text += " " + result
	}
	if kind == sql.Commit || kind == sql.Rollback {
		r.status = 'I'
	}
	return r
}
