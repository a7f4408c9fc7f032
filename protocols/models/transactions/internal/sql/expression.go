package sql

import "slices"

// An op is a kind of expression.
type op uint8

const (
	opConstant op = iota
	opColumn
	opCast
	opCompare    // = <> < <= > >=
	opArithmetic // + - * / %
	opFunction   // NULL if an argument is NULL; includes ||, LIKE and the signs
	opNot
	opAnd
	opOr
	opIn       // the first argument among the others
	opDistinct // IS DISTINCT FROM
	opIs       // the name is null, unknown, true or false
	opCase     // conditions and results in pairs, and then ELSE
	opChoice   // coalesce, nullif, greatest, least
	opAggregate
	opSession // a function of the Session

	// Binding replaces these.
	opName
	opNumber
	opStar
	opDefault
	opOperator
	opCall
)

// A place is the part of a Row that holds a column.
type place uint8

const (
	inFields place = iota
	inKey
	inValue
	inText
	inXmin
	inXmax
)

// An Expr is an expression. A bound one is never changed, and can be evaluated without its table.
type Expr struct {
	Type     Type
	op       op
	place    place // opColumn
	excluded bool  // opColumn: of the row that was proposed for insertion
	explicit bool  // opCast
	distinct bool  // opAggregate
	modifier       // opCast

	name, qualifier string // of a column, operator or function
	column          int    // opColumn: its index, or -1 for a system column
	prefix          int    // inKey: the length of the table's prefix
	value           Datum  // opConstant
	args            []*Expr
	at              int // its offset in the source
}

func constant(t Type, d Datum) *Expr { return &Expr{op: opConstant, Type: t, value: d} }

// is reports whether e is just a column of the statement's table.
func (e *Expr) is(column int) bool { return e.op == opColumn && e.column == column && !e.excluded }

// walk visits e, and the arguments of each expression for which visit returns true.
func (e *Expr) walk(visit func(*Expr) bool) {
	if e != nil && visit(e) {
		for _, arg := range e.args {
			arg.walk(visit)
		}
	}
}

// find returns the first expression of a kind within e, or nil.
func (e *Expr) find(kind op) (found *Expr) {
	e.walk(func(x *Expr) bool {
		if found == nil && x.op == kind {
			found = x
		}
		return found == nil
	})
	return found
}

// start is the offset at which e's text begins.
func (e *Expr) start() int {
	if len(e.args) == 0 {
		return e.at
	}
	return min(e.at, e.args[0].start())
}

// equal reports whether two bound expressions are the same, wherever they are written.
func (e *Expr) equal(f *Expr) bool {
	return e.op == f.op && e.Type == f.Type && e.name == f.name && e.value == f.value && e.modifier == f.modifier &&
		e.distinct == f.distinct && slices.EqualFunc(e.args, f.args, (*Expr).equal)
}
