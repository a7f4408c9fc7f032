package sql

import (
	"strconv"
	"strings"
)

// expr returns a bound copy of an expression. After an error, the result is only good for its Type.
func (b *binder) expr(raw *Expr) *Expr {
	b.spend(raw.at)
	e := *raw
	if e.args = nil; b.nest(raw.at) {
		b.resolve(&e, raw.args)
	}
	if b.depth--; b.err.Failed() {
		e = Expr{value: null()}
	}
	return &e
}

// spend counts a term. BETWEEN, IN and CASE repeat an operand, so nesting them could make a short statement huge.
func (b *binder) spend(offset int) bool {
	if b.terms++; b.terms > maxTerms {
		b.raise(offset, overLimit("a statement", maxTerms, "terms"))
	}
	return !b.err.Failed()
}

func (b *binder) resolve(e *Expr, args []*Expr) {
	if args != nil {
		e.args = make([]*Expr, len(args))
	}
	for i, arg := range args {
		e.args[i] = b.expr(arg)
		if e.op == opAnd || e.op == opOr || e.op == opNot {
			e.args[i], e.Type = b.argument(e.args[i], Boolean, e.name), Boolean
		} else if e.op == opCase && i%2 == 0 && i+1 < len(args) {
			e.args[i] = b.argument(e.args[i], Boolean, "CASE/WHEN")
		}
	}
	if b.err.Failed() {
		return
	}
	switch e.op {
	case opNumber:
		b.number(e)
	case opName:
		b.columnReference(e)
	case opStar:
		b.raise(e.at, Unsupported("a whole row as a value"))
	case opDefault:
		b.failAt(e.at, "42601", "DEFAULT is not allowed in this context")
	case opCast:
		b.explicitCast(e)
	case opOperator:
		b.operatorCall(e)
	case opCall:
		b.functionCall(e)
	case opDistinct:
		b.comparison(e, "=", e.args)
	case opIn:
		b.inList(e)
	case opIs:
		if e.Type = Boolean; e.name != "null" {
			e.args[0] = b.argument(e.args[0], Boolean, "IS "+e.qualifier+upper(e.name))
		}
	case opCase:
		results := []int{len(args) - 1}
		for i := 1; i < len(args); i += 2 {
			results = append(results, i)
		}
		b.unify(e, results)
	case opChoice:
		if e.name == "nullif" {
			b.comparison(e, "=", e.args)
			if e.Type = e.args[0].Type; e.Type == Varchar {
				e.Type = Text
			}
			return
		}
		all := make([]int, len(args))
		for i := range all {
			all[i] = i
		}
		b.unify(e, all)
	}
}

// number gives a constant the first of integer, bigint and numeric that holds it.
func (b *binder) number(e *Expr) {
	n, err := strconv.Atoi(e.name)
	switch e.value.N = n; {
	case err != nil:
		var err Error
		e.Type = Numeric
		e.value, err = Numeric.input(e.name)
		b.raise(e.at, err)
	case InRange(n):
		e.Type = Integer
	default:
		e.Type = BigInt
	}
	e.op, e.name = opConstant, ""
}

// qualify checks the table's name in a reference such as t.c.
func (b *binder) qualify(e *Expr) {
	switch q := e.qualifier; {
	case q == "" || q == b.alias && !b.hidden || q == "excluded" && b.excluded:
	case q == b.table.Name || q == b.alias:
		b.failAt(e.at, "42P01", "invalid reference to FROM-clause entry for table "+named(q))
	default:
		b.failAt(e.at, "42P01", "missing FROM-clause entry for table "+named(q))
	}
}

func (b *binder) columnReference(e *Expr) {
	if b.clause == inDefault {
		b.failAt(e.at, "0A000", "cannot use column reference in DEFAULT expression")
	}
	b.qualify(e)
	name, qualifier, at := e.name, e.qualifier, e.at
	visible, excluded := !b.hidden && b.columns != nil, b.excluded && qualifier == "excluded"
	switch i := columnNamed(b.columns, name); {
	case visible && i >= 0 && b.excluded && qualifier == "":
		b.raise(at, Error{Code: "42702", Message: "column reference " + named(name) + " is ambiguous",
			Hint: "Write " + b.alias + "." + name + " or EXCLUDED." + name + "."})
	case visible && i >= 0:
		*e = b.table.reference(b.columns, i)
		e.at, e.excluded = at, excluded
	case visible && !excluded && name == "xmin":
		e.op, e.Type, e.place, e.column = opColumn, XID, inXmin, -1
	case visible && !excluded && name == "xmax":
		e.op, e.Type, e.place, e.column = opColumn, XID, inXmax, -1
	case visible && !excluded && listed(systemColumns, name):
		b.raise(at, Unsupported("the system column "+name))
	case visible && qualifier == "" && (name == b.alias || b.excluded && name == "excluded") || qualifier != "" && takesRow(name):
		b.raise(at, Unsupported("a whole row as a value"))
	case qualifier != "":
		b.raise(at, Error{Code: "42703", Message: "column " + qualifier + "." + name + " does not exist", Hint: b.columnsHint()})
	default:
		b.raise(at, Error{Code: "42703", Message: "column " + named(name) + " does not exist",
			Hint: strings.TrimLeft(b.columnsHint()+" Text goes in single quotes.", " ")})
	}
}

// takesRow reports whether a name may be a function of a whole row. PostgreSQL reads t.f as f(t).
func takesRow(name string) bool {
	prefix, _, compound := strings.Cut(name, "_")
	return listed("count concat lag lead mode rank dense_rank percent_rank cume_dist first_value last_value array_agg", name) ||
		strings.Contains(name, "json") || compound && listed("pg quote num record hash any anyelement anynonarray anycompatible", prefix)
}

func (b *binder) columnsHint() string {
	if b.hidden || b.columns == nil {
		return ""
	}
	var names []string
	for _, c := range b.columns {
		names = append(names, quoteName(c.Name))
	}
	return "The columns are " + strings.Join(names, ", ") + "."
}

// coerce gives a string constant a type, or applies an implicit cast. Only a cast to numeric changes a value's representation.
func (b *binder) coerce(e *Expr, to Type) *Expr {
	switch {
	case e.Type == Unknown:
		typed := *e
		if typed.Type = to; !e.value.Null {
			var err Error
			typed.value, err = to.input(e.value.Text)
			b.raise(e.at, err)
		}
		return &typed
	case e.Type != to && to == Numeric:
		return castOf(e, to)
	}
	return e
}

func castOf(e *Expr, to Type) *Expr { return &Expr{op: opCast, Type: to, args: []*Expr{e}, at: e.at} }

// argument requires the argument of a construct to have a type.
func (b *binder) argument(e *Expr, want Type, construct string) *Expr {
	if e.Type != Unknown && !e.Type.like(want) {
		b.failAt(e.start(), "42804", "argument of "+construct+" must be type "+want.String()+", not type "+e.Type.String())
	}
	if e.Type == Numeric {
		return castOf(e, want)
	}
	return b.coerce(e, want)
}

func (b *binder) explicitCast(e *Expr) {
	from, to := e.args[0].Type, e.Type
	switch {
	case from == Unknown:
		e.args[0] = b.coerce(e.args[0], to)
	case from.like(to) || from.isText() || to.isText() || from == Boolean && to == Integer || from == Integer && to == Boolean:
	default:
		b.failAt(e.at, "42846", "cannot cast type "+from.String()+" to "+to.String())
	}
	if e.args[0].Type == to && e.size == 0 {
		*e = *e.args[0]
	}
}

// widest returns the type that values of two like types are converted to. A string constant takes the other's type.
func widest(t, u Type) Type {
	if t == Unknown || t.isArithmetic() && u > t {
		return u
	}
	return t
}

// unify converts some arguments of CASE, COALESCE, GREATEST or LEAST to their common type, which becomes e's.
func (b *binder) unify(e *Expr, which []int) {
	for _, i := range which {
		switch arg := e.args[i]; {
		case arg.Type >= XID:
			b.raise(arg.start(), Unsupported("a transaction ID in "+upper(e.name)))
		case arg.Type != Unknown && e.Type != Unknown && !e.Type.like(arg.Type):
			b.failAt(arg.start(), "42804", upper(e.name)+" types "+e.Type.String()+" and "+arg.Type.String()+" cannot be matched")
		default:
			e.Type = widest(e.Type, arg.Type)
		}
	}
	if e.Type == Unknown {
		e.Type = Text
	}
	for _, i := range which {
		e.args[i] = b.coerce(e.args[i], e.Type)
	}
}
