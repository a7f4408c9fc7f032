package sql

import (
	"slices"

	"quorumlab/protocols/engine/order"
)

// Sorts reports whether the matching rows must be put in order, with Sort, before they are locked and passed to Result.
func (s *Statement) Sorts() bool { return s.Order != nil && !s.Grouped }

// InKeyOrder reports whether ORDER BY asks for the order of the primary key index.
func (s *Statement) InKeyOrder() bool {
	return s.Sorts() && slices.EqualFunc(s.Order, s.Schema.KeyColumns(), func(k SortKey, column int) bool { return k.Expr.is(column) && !k.Descending })
}

// Enough reports whether n matching rows satisfy OFFSET and LIMIT.
func (s *Statement) Enough(n int) bool {
	return s.Limited && (s.Limit == 0 || !s.Grouped && n-s.Offset >= s.Limit)
}

// Sort returns the positions of the rows in the order of ORDER BY. Rows that are equal keep their order.
func (s *Statement) Sort(rows []Row, session Session) ([]int, Error) {
	v := evaluator{session: session}
	keys := make([][]Datum, len(rows))
	for i := range rows {
		v.row = rows[i]
		keys[i] = v.keys(s.Order)
	}
	return sorted(s.Order, keys), v.err
}

// Result computes the select list or the RETURNING list for the matching rows, and applies OFFSET and LIMIT. A Grouped statement also
// groups and sorts them.
func (s *Statement) Result(rows []Row, session Session) (columns []string, cells [][]string, err Error) {
	v := evaluator{session: session}
	for _, values := range s.compute(rows, &v) {
		line := make([]string, len(values))
		for i, d := range values {
			line[i] = s.Outputs[i].Expr.Type.print(d)
		}
		cells = append(cells, line)
	}
	if v.err.Failed() {
		return nil, nil, v.err
	}
	columns = make([]string, len(s.Outputs))
	for i, o := range s.Outputs {
		columns[i] = o.Name
	}
	return columns, cells, Error{}
}

func (s *Statement) compute(rows []Row, v *evaluator) (result [][]Datum) {
	switch {
	case s.Enough(0):
	case s.Grouped:
		result = s.summarize(rows, v)
	default:
		for i := 0; i < len(rows) && !s.Enough(i); i++ {
			v.row = rows[i]
			result = append(result, s.project(v))
		}
	}
	if result = result[min(s.Offset, len(result)):]; s.Limited {
		result = result[:min(s.Limit, len(result))]
	}
	return result
}

func (s *Statement) project(v *evaluator) []Datum {
	values := make([]Datum, len(s.Outputs))
	for i, o := range s.Outputs {
		values[i] = v.eval(o.Expr)
	}
	return values
}

// summarize applies GROUP BY, HAVING, DISTINCT and ORDER BY. Like a plan without hashing, it groups by sorting.
func (s *Statement) summarize(rows []Row, v *evaluator) (result [][]Datum) {
	by := s.Order
	if s.distinct {
		by = slices.Clip(by)
		for _, o := range s.Outputs {
			by = append(by, SortKey{Expr: o.Expr})
		}
	}
	var lines, keys [][]Datum
	for _, group := range s.partition(rows, v) {
		if v.group = group; group != nil {
			v.row = group[0]
		}
		if s.having == nil || v.eval(s.having).isTrue() {
			lines, keys = append(lines, s.project(v)), append(keys, v.keys(by))
		}
	}
	positions := sorted(by, keys)
	for n, i := range positions {
		if !s.distinct || n == 0 || compareKeys(by, keys[positions[n-1]], keys[i]) != 0 {
			result = append(result, lines[i])
		}
	}
	return result
}

// partition forms the groups. Without aggregation, each row is a group.
func (s *Statement) partition(rows []Row, v *evaluator) (groups [][]Row) {
	if s.aggregated && s.groups == nil {
		return [][]Row{append([]Row(nil), rows...)}
	}
	keys := make([][]Datum, len(rows))
	for i := range rows {
		v.row = rows[i]
		keys[i] = v.keys(s.groups)
	}
	positions := sorted(s.groups, keys)
	for n, i := range positions {
		if n == 0 || !s.aggregated || compareKeys(s.groups, keys[positions[n-1]], keys[i]) != 0 {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], rows[i])
	}
	return groups
}

func (v *evaluator) keys(by []SortKey) []Datum {
	values := make([]Datum, len(by))
	for i, k := range by {
		values[i] = v.eval(k.Expr)
	}
	return values
}

func compareKeys(by []SortKey, a, b []Datum) int {
	for i, k := range by {
		sign, reversed := truth(a[i].Null).N-truth(b[i].Null).N, k.NullsFirst
		if !a[i].Null && !b[i].Null {
			sign, reversed = k.Expr.Type.compare(a[i], b[i]), k.Descending
		}
		if reversed {
			sign = -sign
		}
		if sign != 0 {
			return sign
		}
	}
	return 0
}

// sorted returns the positions of the keys in order. It is stable.
func sorted(by []SortKey, keys [][]Datum) []int {
	at := make([]int, len(keys))
	for i := range at {
		at[i] = i
	}
	order.Sort(len(at), func(i, j int) bool {
		sign := compareKeys(by, keys[at[i]], keys[at[j]])
		return sign < 0 || sign == 0 && at[i] < at[j]
	}, func(i, j int) { at[i], at[j] = at[j], at[i] })
	return at
}

// aggregate computes an aggregate function over the group. It ignores NULLs.
func (v *evaluator) aggregate(e *Expr) Datum {
	if e.args == nil {
		return Datum{N: len(v.group)}
	}
	var values [][]Datum
	by, row := []SortKey{{Expr: e.args[0]}}, v.row
	for _, v.row = range v.group {
		if value := v.keys(by); !value[0].Null {
			values = append(values, value)
		}
	}
	if v.row = row; e.distinct {
		all := values
		values = nil
		for _, i := range sorted(by, all) {
			if values == nil || compareKeys(by, values[len(values)-1], all[i]) != 0 {
				values = append(values, all[i])
			}
		}
	}
	if e.name == "count" {
		return Datum{N: len(values)}
	}
	if values == nil {
		return null()
	}
	result := values[0][0]
	for _, value := range values[1:] {
		switch d := value[0]; {
		case e.name == "sum" || e.name == "avg":
			result = v.checked(arithmetic(e.Type, "+", result, d))
		case e.name == "min" && e.Type.compare(d, result) <= 0 || e.name == "max" && e.Type.compare(d, result) >= 0:
			result = d
		}
	}
	switch {
	case v.err.Failed():
		return null()
	case e.name == "avg":
		return v.checked(arithmetic(Numeric, "/", result, Datum{N: len(values)}))
	case e.Type == Numeric:
		return v.checked(decimalOf(result).datum())
	}
	return result
}
