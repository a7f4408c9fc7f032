package db

import (
	"cmp"
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/models/transactions/internal/sql"
)

// A plainTable is t (id, a, b) with no concurrency control. It shares no code with the model.
type plainTable struct {
	keyed bool
	rows  [][3]int
}

// An operation is a statement, and the same in Go. apply returns what describe gives for its result.
type operation struct {
	text  string
	apply func(*plainTable) string
}

func (p *plainTable) sorted(by ...int) [][3]int {
	return slices.SortedFunc(slices.Values(p.rows), func(x, y [3]int) (sign int) {
		for _, column := range by {
			sign = cmp.Or(sign, x[column]-y[column])
		}
		return sign
	})
}

func (p *plainTable) tag(format string, n int) string {
	if ids := slices.CompactFunc(p.sorted(0), func(x, y [3]int) bool { return x[0] == y[0] }); p.keyed && len(ids) < len(p.rows) {
		return UniqueViolation
	}
	return fmt.Sprintf(format, n)
}

func randomOperation(r *rand.Rand) operation {
	id, m, n, column := 1+r.Intn(4), r.Intn(3), r.Intn(3), 1+r.Intn(2)
	name, pick := " ab"[column:column+1], r.Intn(6)
	where := [...]string{"", fmt.Sprint(" where id = ", id), fmt.Sprint(" where id = ", id), fmt.Sprint(" where a = ", m),
		fmt.Sprintf(" where a >= %d and b <> %d", m, n), fmt.Sprintf(" where id = %d or a + b = %d", id, m+n)}[pick]
	matches := func(x [3]int) bool {
		return [...]bool{true, x[0] == id, x[0] == id, x[1] == m, x[1] >= m && x[2] != n, x[0] == id || x[1]+x[2] == m+n}[pick]
	}
	matching := func(rows [][3]int) [][3]int {
		return slices.DeleteFunc(rows, func(x [3]int) bool { return !matches(x) })
	}
	update := func(set string, change func(*[3]int)) operation {
		return operation{"update t set " + set + where, func(p *plainTable) string {
			count := 0
			for i := range p.rows {
				if matches(p.rows[i]) {
					change(&p.rows[i])
					count++
				}
			}
			return p.tag("UPDATE %d", count)
		}}
	}
	list := func(suffix string, limit int) operation {
		return operation{"select " + name + " from t" + where + " order by " + name + suffix, func(p *plainTable) string {
			var cells [][]int
			for _, x := range matching(p.sorted(column)) {
				cells = append(cells, []int{x[column]})
			}
			return fmt.Sprint(cells[:min(limit, len(cells))])
		}}
	}
	switch r.Intn(12) {
	case 0, 1:
		return list("", 99)
	case 2:
		return list(" limit 1", 1)
	case 3:
		return list(" for update", 99)
	case 4:
		return operation{"select count(*) from t" + where, func(p *plainTable) string { return fmt.Sprintf("[[%d]]", len(matching(p.sorted()))) }}
	case 5, 6:
		return update(fmt.Sprint(name, " = ", n), func(x *[3]int) { x[column] = n })
	case 7:
		return update(name+" = (a + b + 1) % 3", func(x *[3]int) { x[column] = (x[1] + x[2] + 1) % 3 })
	case 8:
		return update("a = b, b = a", func(x *[3]int) { x[1], x[2] = x[2], x[1] })
	case 9:
		to := 1 + r.Intn(4)
		return update(fmt.Sprint("id = ", to), func(x *[3]int) { x[0] = to })
	case 10:
		return operation{"delete from t" + where, func(p *plainTable) string {
			before := len(p.rows)
			p.rows = slices.DeleteFunc(p.rows, matches)
			return fmt.Sprint("DELETE ", before-len(p.rows))
		}}
	}
	rows := [][3]int{{2 + id, m, n}, {7 + r.Intn(9), n, m}}
	return operation{fmt.Sprintf("insert into t values (%d, %d, %d), (%d, %[3]d, %[2]d)", 2+id, m, n, rows[1][0]), func(p *plainTable) string {
		p.rows = append(p.rows, rows...)
		return p.tag("INSERT 0 %d", 2)
	}}
}

// An observation is an operation with the result that it had.
type observation struct {
	operation
	result string
}

// explains reports whether the transactions give their results and the final table in some serial order.
func (p plainTable) explains(txns [][]observation, final string) bool {
	for i, txn := range txns {
		next := plainTable{p.keyed, slices.Clone(p.rows)}
		if !slices.ContainsFunc(txn, func(o observation) bool { return o.apply(&next) != o.result }) &&
			next.explains(slices.Delete(slices.Clone(txns), i, i+1), final) {
			return true
		}
	}
	return len(txns) == 0 && fmt.Sprint(p.sorted(0, 1, 2)) == final
}

// runThree runs one random transaction in each of three sessions, and returns those that committed.
func (s *server) runThree(r *rand.Rand) (committed [][]observation) {
	var scripts [3][]operation
	for i := range scripts {
		scripts[i] = []operation{{text: "begin"}}
		for range 1 + r.Intn(3) {
			scripts[i] = append(scripts[i], randomOperation(r))
		}
		scripts[i] = append(scripts[i], operation{text: "commit"})
	}
	for left := len(scripts[0]) + len(scripts[1]) + len(scripts[2]); left > 0; {
		if i := r.Intn(3); !s.busy[i] && len(s.results[i]) < len(scripts[i]) {
			s.query(i, scripts[i][len(s.results[i])].text)
			left--
		}
	}
	for i, script := range scripts {
		var txn []observation
		for n, o := range script[1 : len(script)-1] {
			if strings.HasSuffix(o.text, "for update") { // at read committed, its rows can be out of order
				slices.SortFunc(s.results[i][n+1].Cells, slices.Compare)
			}
			txn = append(txn, observation{o, describe(s.results[i][n+1])})
		}
		if s.results[i][len(script)-1].Tag == "COMMIT" {
			committed = append(committed, txn)
		}
	}
	return committed
}

// With several columns, changing keys or no key, the checker misses no history that has no serial order, and finds nothing that the level
// forbids. It looks at conflicts and not at values, so it also flags some histories that have one.
func TestCheckerOnCreatedTables(t *testing.T) {
	wrong, flagged := 0, 0
	for seed := range 600 {
		r, o := rand.New(rand.NewSource(int64(seed))), randomOptions(seed)
		o.DefaultLevel = []sql.Level{sql.ReadUncommitted, sql.ReadCommitted, sql.RepeatableRead, sql.Serializable}[r.Intn(4)]
		s, first, key := start(o), plainTable{r.Intn(3) > 0, [][3]int{{1, 0, 1}, {2, 1, 1}, {3, 2, 0}}}, ""
		if first.keyed {
			key = " primary key"
		}
		s.play(t, "7 create table t (id int"+key+", a int, b int); insert into t values (1, 0, 1), (2, 1, 1), (3, 2, 0)")
		committed := s.runThree(r)
		s.play(t, "7 select * from t order by id, a, b")
		if v := s.graph.Violation; v.Kind != 0 {
			t.Fatalf("seed %d: %s: %s", seed, v.Title(), v.Witness())
		}
		flagged += min(s.graph.Total, 1)
		if !first.explains(committed, describe(s.results[7][0])) {
			if wrong++; s.graph.Total == 0 {
				t.Fatalf("seed %d: no serial order explains %v, but the checker finds no anomaly", seed, committed)
			}
		}
	}
	if t.Logf("%d flagged, %d without a serial order", flagged, wrong); wrong < 15 || flagged > 2*wrong {
		t.Fail()
	}
}

func TestTheCheckerTellsColumnsApart(t *testing.T) {
	for other, anomalies := range map[string]int{"b = 1": 0, "a = 1": 1, "b = 1; update t set a = 1": 1} {
		s := start(Options{})
		s.play(t, `1 create table t (a int, b int); insert into t values (0, 0); begin; select a from t
			2 update t set `+other+`
			1 update t set a = 2; commit`)
		if s.graph.Total != anomalies {
			t.Errorf("%s: got %q", other, s.graph.Last.Witness())
		}
	}
}
