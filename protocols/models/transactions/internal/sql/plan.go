package sql

import (
	"slices"

	"quorumlab/protocols/engine/order"
)

// maxKeys bounds the combinations of IN lists on a composite key.
const maxKeys = 1000

// plan does what PostgreSQL's planner does to a bound statement: it computes constant expressions, so that their errors don't depend on
// the rows, and chooses between the index and a sequential scan.
func (b *binder) plan(s *Statement) {
	if b.err.Failed() {
		return
	}
	var v evaluator
	for _, row := range s.Values {
		for i := range row {
			if row[i] = v.fold(row[i]); row[i] != nil && row[i].op == opConstant {
				v.fail(s.Schema.checkLength(b.columns, i, row[i].value))
			}
		}
	}
	for i := range s.Set {
		s.Set[i].Expr = v.fold(s.Set[i].Expr)
	}
	for i := range s.Outputs {
		s.Outputs[i].Expr = v.fold(s.Outputs[i].Expr)
	}
	for _, keys := range [...][]SortKey{s.Order, s.groups} {
		for i := range keys {
			keys[i].Expr = v.fold(keys[i].Expr)
		}
	}
	condition := v.fold(s.Where.Condition)
	s.having, s.onlyIf = v.fold(s.having), v.fold(s.onlyIf)
	if b.raise(nowhere, v.err); condition != nil && !b.err.Failed() {
		b.chooseScan(&s.Where, &s.Schema, condition)
	}
}

// fold replaces the constant parts of e with their values. Like PostgreSQL, it skips the parts that a constant makes unreachable.
func (v *evaluator) fold(e *Expr) *Expr {
	if e == nil || e.args == nil {
		return e
	}
	f := *e
	f.args = make([]*Expr, 0, len(e.args))
	constants, hasNull := true, false
	for i := 0; i < len(e.args); i++ {
		arg := v.fold(e.args[i])
		known := arg.op == opConstant
		switch {
		case !known:
		case (e.op == opAnd || e.op == opOr) && arg.value == truth(e.op == opOr):
			return arg
		case (e.op == opAnd || e.op == opOr) && !arg.value.Null:
			continue
		case e.op == opCase && i%2 == 0 && i+1 < len(e.args):
			if i++; !arg.value.isTrue() {
				continue
			}
			arg, i = v.fold(e.args[i]), len(e.args) // it becomes the ELSE
		case e.op == opChoice && e.name == "coalesce" && !arg.value.Null:
			i = len(e.args)
		}
		f.args = append(f.args, arg)
		constants, hasNull = constants && arg.op == opConstant, hasNull || known && arg.value.Null
	}
	switch {
	case e.op == opAggregate || e.op == opSession:
	case constants:
		return constant(e.Type, v.eval(&f))
	case hasNull && e.op <= opNot:
		return constant(e.Type, null())
	case len(f.args) == 1 && (e.op == opAnd || e.op == opOr):
		return f.args[0]
	}
	return &f
}

// chooseScan uses the index if the terms of the top-level AND give each column of the primary key a constant, or a list of them.
func (b *binder) chooseScan(w *Where, t *Table, condition *Expr) {
	var terms []*Expr
	condition.walk(func(e *Expr) bool {
		if e.op == opConstant {
			w.Never = w.Never || !e.value.isTrue()
		} else if e.op != opAnd {
			terms = append(terms, e)
		}
		return e.op == opAnd
	})
	if w.Condition = nil; w.Never {
		return
	}
	if keys, rest := b.lookups(t, terms); keys != nil {
		order.Sort(len(keys), func(i, j int) bool { return t.KeyBefore(keys[i], keys[j]) }, func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
		w.Keys, terms = slices.Compact(keys), rest
	}
	// PostgreSQL tests the cheapest terms first, which decides whether a term such as x / y > 1 gets to fail.
	for i := 1; i < len(terms); i++ {
		for j := i; j > 0 && cost(terms[j]) < cost(terms[j-1]); j-- {
			terms[j], terms[j-1] = terms[j-1], terms[j]
		}
	}
	if len(terms) == 1 {
		w.Condition = terms[0]
	} else if len(terms) > 1 {
		w.Condition = &Expr{op: opAnd, Type: Boolean, args: terms}
	}
}

// lookups returns the keys that the terms name, if they do, and the other terms.
func (b *binder) lookups(t *Table, terms []*Expr) (keys []string, rest []*Expr) {
	if t.Name == "" || !t.HasKey() {
		return nil, nil
	}
	rows, rest := [][]Datum{make([]Datum, len(b.columns))}, slices.Clone(terms)
	for _, column := range t.KeyColumns() {
		var values []Datum
		i := slices.IndexFunc(rest, func(e *Expr) bool {
			values = equated(e, column)
			return values != nil
		})
		if i < 0 || len(rows)*len(values) > maxKeys {
			return nil, nil
		}
		var longer [][]Datum
		for _, row := range rows {
			for _, row[column] = range values {
				longer = append(longer, slices.Clone(row))
			}
		}
		rows, rest = longer, slices.Delete(rest, i, i+1)
	}
	for _, row := range rows {
		keys = append(keys, t.key(b.columns, row))
	}
	return keys, rest
}

// equated returns the constants other than NULL in column = constant or column IN (constants).
func equated(e *Expr, column int) (values []Datum) {
	if e.op != opIn && (e.op != opCompare || e.name != "=") {
		return nil
	}
	others := e.args[1:]
	if e.op == opCompare && e.args[1].is(column) {
		others = e.args[:1]
	} else if !e.args[0].is(column) {
		return nil
	}
	for _, other := range others {
		if other.op != opConstant {
			return nil
		}
		if !other.value.Null {
			values = append(values, other.value)
		}
	}
	return values
}

// cost counts a term's operators, in quarters. An equality comes after other terms of the same cost.
func cost(term *Expr) (n int) {
	term.walk(func(e *Expr) bool {
		if e.op == opIn {
			n += max(4, 2*(len(e.args)-1))
		} else if opCast <= e.op && e.op <= opFunction || e.op == opDistinct {
			n += 4
		}
		return true
	})
	if term.op == opCompare && term.name == "=" {
		n++
	}
	return n
}
