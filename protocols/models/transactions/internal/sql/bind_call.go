package sql

import "strings"

// noOperator reports that no operator takes the arguments.
func (b *binder) noOperator(at int, name string, args []*Expr) {
	signature := name + " " + args[len(args)-1].Type.String()
	if len(args) == 2 {
		signature = args[0].Type.String() + " " + signature
	}
	b.raise(at, Error{Code: "42883", Message: "operator does not exist: " + signature,
		Hint: "No operator matches the given name and argument types. You might need to add explicit type casts."})
}

// comparison converts a pair of operands to types that can be compared.
func (b *binder) comparison(e *Expr, operator string, pair []*Expr) {
	left, right := pair[0].Type, pair[1].Type
	common := widest(left, right)
	switch e.Type = Boolean; {
	case left == XID && (operator == "=" || operator == "<>") && (right == XID || right == SmallInt || right == Integer || right == Unknown):
	case left >= XID || right >= XID:
		b.raise(e.at, Unsupported("this comparison of a transaction ID"))
	case common == Unknown:
		common = Text
	case left != Unknown && right != Unknown && !left.like(right):
		b.noOperator(e.at, operator, pair)
	}
	pair[0], pair[1] = b.coerce(pair[0], common), b.coerce(pair[1], common)
}

// inList binds IN or NOT IN as PostgreSQL does. Several items that use no column are converted to a common type and stay a list. Each of
// the others becomes a comparison.
func (b *binder) inList(e *Expr) {
	left, common, alike := e.args[0], e.args[0].Type, true
	var list, single, terms []*Expr
	for _, item := range e.args[1:] {
		if item.find(opColumn) != nil {
			single = append(single, item)
			continue
		}
		alike = alike && (item.Type == Unknown || common == Unknown || common.like(item.Type))
		common, list = widest(common, item.Type), append(list, item)
	}
	if common == Unknown {
		common = Text
	}
	if len(list) > 1 && alike && common < XID {
		in := &Expr{op: opIn, Type: Boolean, at: e.at, args: append([]*Expr{left}, list...)}
		for i, arg := range in.args {
			in.args[i] = b.coerce(arg, common)
		}
		terms = append(terms, negated(in, e.name == "<>"))
		terms[0].Type = Boolean
	} else {
		single = e.args[1:]
	}
	for _, item := range single {
		term := &Expr{op: opCompare, name: e.name, at: e.at, args: []*Expr{left, item}}
		b.comparison(term, e.name, term.args)
		if terms = append(terms, term); len(terms) > 1 {
			left.walk(func(*Expr) bool { return b.spend(e.at) })
		}
	}
	switch {
	case len(terms) == 1:
		*e = *terms[0]
	case e.name == "=":
		*e = Expr{op: opOr, Type: Boolean, at: e.at, args: terms}
	default:
		*e = Expr{op: opAnd, Type: Boolean, at: e.at, args: terms}
	}
}

func (b *binder) operatorCall(e *Expr) {
	left, right := e.args[0].Type, e.args[len(e.args)-1].Type
	textual := func(t Type) bool { return t == Unknown || t.isText() }
	numeric := func(t Type) bool { return t == Unknown || t.isArithmetic() }
	switch e.op = opFunction; {
	case listed("= <> < <= > >=", e.name):
		e.op = opCompare
		b.comparison(e, e.name, e.args)
		return
	case e.name == "||" && (textual(left) || textual(right)):
		e.Type = Text
		for i, arg := range e.args {
			if e.args[i] = b.coerce(arg, Text); !textual(arg.Type) {
				e.args[i] = castOf(arg, Text)
			}
		}
		return
	case strings.Contains(e.name, "~~") && textual(left) && textual(right):
		e.Type, e.args[0], e.args[1] = Boolean, b.coerce(e.args[0], Text), b.coerce(e.args[1], Text)
		return
	case !listed("+ - * / %", e.name):
	case left == Unknown && (right == Unknown || e.name == "-" && right.isText()):
		b.raise(e.at, Unsupported("the operator "+e.name+" on a constant of unknown type"))
	case numeric(left) && numeric(right):
		if e.Type = widest(left, right); len(e.args) == 2 {
			e.op, e.args[0], e.args[1] = opArithmetic, b.coerce(e.args[0], e.Type), b.coerce(e.args[1], e.Type)
		}
		return
	}
	b.noOperator(e.at, e.name, e.args)
}

func (b *binder) functionCall(e *Expr) {
	var types []string
	first, last := Unknown, Unknown
	for _, arg := range e.args {
		first, last, types = e.args[0].Type, arg.Type, append(types, arg.Type.String())
	}
	signature := e.name + "(" + strings.Join(types, ", ") + ")"
	if listed(aggregates, e.name) {
		b.aggregateCall(e, first, signature)
		return
	}
	switch n := len(e.args); {
	case e.distinct || e.qualifier != "":
	case n == 1 && e.name == "abs" && first.isArithmetic():
		e.op, e.Type = opFunction, first
	case n == 2 && e.name == "mod" && first.isArithmetic() && last.isArithmetic():
		e.name = "%"
		b.operatorCall(e)
	case e.name == "round" && (n == 1 && first == Numeric || n == 2 && first.isArithmetic() && (last == SmallInt || last == Integer)):
		e.op, e.Type, e.args[0] = opFunction, Numeric, b.coerce(e.args[0], Numeric)
	case n == 1 && listed("length lower upper current_setting", e.name) && (first == Unknown || first.isText()):
		e.op, e.Type, e.args[0] = opFunction, Text, b.coerce(e.args[0], Text)
		if e.name == "length" {
			e.Type = Integer
		} else if e.name == "current_setting" {
			e.op = opSession
		}
	case n == 0 && e.name == "txid_current":
		e.op, e.Type = opSession, BigInt
	case n == 0 && e.name == "pg_current_xact_id":
		e.op, e.Type = opSession, XID8
	}
	if e.op == opCall {
		b.raise(e.at, Unsupported("the function "+signature))
	}
}

func (b *binder) aggregateCall(e *Expr, arg Type, signature string) {
	one := len(e.args) == 1
	switch e.op = opAggregate; {
	case e.name == "count" && e.args == nil && e.qualifier == "":
		b.failAt(e.at, "42809", "count(*) must be used to call a parameterless aggregate function")
	case one && (arg == Unknown && e.name != "count" || arg >= XID && (e.name != "count" || e.distinct)):
		b.raise(e.at, Unsupported("the function "+signature))
	case e.name == "count" && len(e.args) <= 1 || one && e.name == "sum" && (arg == SmallInt || arg == Integer):
		e.Type = BigInt
	case one && (e.name == "sum" || e.name == "avg") && arg.isArithmetic():
		e.Type = Numeric
	case one && (e.name == "min" || e.name == "max") && arg != Boolean:
		e.Type = min(arg, Text)
	default:
		b.raise(e.at, Error{Code: "42883", Message: "function " + signature + " does not exist",
			Hint: "No function matches the given name and argument types. You might need to add explicit type casts."})
	}
	if one {
		if inner := e.args[0].find(opAggregate); inner != nil {
			b.failAt(inner.at, "42803", "aggregate function calls cannot be nested")
		}
	}
	if b.clause != "" {
		b.failAt(e.at, "42803", "aggregate functions are not allowed in "+b.clause)
	}
}
