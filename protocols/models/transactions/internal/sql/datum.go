package sql

import (
	"cmp"
	"strconv"
	"strings"
)

// A Type is a data type.
type Type uint8

// The types. The numbers are in the order in which one is implicitly cast to the next.
const (
	Unknown Type = iota // a string constant or NULL, until its context gives it a type
	Boolean
	SmallInt
	Integer
	BigInt
	Numeric
	Text
	Varchar
	XID
	XID8
)

func (t Type) String() string {
	return [...]string{"unknown", "boolean", "smallint", "integer", "bigint", "numeric", "text", "character varying", "xid", "xid8"}[t]
}

// IsNumber reports whether psql aligns the type's values to the right.
func (t Type) IsNumber() bool { return t.isArithmetic() || t >= XID }

func (t Type) isInteger() bool    { return SmallInt <= t && t <= BigInt }
func (t Type) isArithmetic() bool { return SmallInt <= t && t <= Numeric }
func (t Type) isText() bool       { return t == Text || t == Varchar }

// like reports whether the values of two types can be compared.
func (t Type) like(u Type) bool {
	return t == u || t.isArithmetic() && u.isArithmetic() || t.isText() && u.isText()
}

// holds reports whether n is in the range of an integer type.
func (t Type) holds(n int) bool {
	return t == SmallInt && n == int(int16(n)) || t == Integer && InRange(n) || t > Integer
}

// InRange reports whether n fits PostgreSQL's integer type.
func InRange(n int) bool { return -1<<31 <= n && n < 1<<31 }

// A modifier is the length of varchar(n), or the precision and scale of numeric(p, s). A size of 0 means that there is none.
type modifier struct{ size, scale int }

// A Datum is a value. A boolean, an integer or a transaction ID is in N. Text holds the others, a numeric value as it is printed.
type Datum struct {
	Null bool
	N    int
	Text string
}

func null() Datum { return Datum{Null: true} }

func truth(b bool) Datum {
	if b {
		return Datum{N: 1}
	}
	return Datum{}
}

func (d Datum) isTrue() bool  { return d.N != 0 }
func (d Datum) isFalse() bool { return d.N == 0 && !d.Null }

// print is a value as psql shows it. NULL is empty.
func (t Type) print(d Datum) string {
	switch {
	case d.Null || t == Unknown || t == Numeric || t.isText():
		return d.Text
	case t == Boolean:
		return "ft"[d.N : d.N+1]
	}
	return strconv.Itoa(d.N)
}

// load reverses print.
func (t Type) load(text string) Datum {
	switch {
	case t == Boolean:
		return truth(text == "t")
	case t.isInteger():
		n, _ := strconv.Atoi(text)
		return Datum{N: n}
	}
	return Datum{Text: text}
}

// compare orders two values that aren't NULL. Text is in the C collation.
func (t Type) compare(a, b Datum) int {
	if t == Numeric {
		return decimalOf(a).compare(decimalOf(b))
	}
	if a.N != b.N {
		return cmp.Compare(a.N, b.N)
	}
	return strings.Compare(a.Text, b.Text)
}
