package value

import (
	"slices"
	"strings"
)

// expansionMax is how many bytes Expand may add to a value.
const expansionMax = 64 << 10

// targets lists the values that have an identity, in the order of their numbers, each with the rest of its text. starts has the first
// number of each text.
func targets(texts ...Value) (all []Value, starts []int, refers bool) {
	for _, text := range texts {
		starts = append(starts, len(all))
		for r := (Reader{Rest: text}); r.Rest != ""; {
			from := r.Rest
			if t := r.Next(); t.hasIdentity() {
				all = append(all, from)
			} else if t.Tag == Ref {
				refers = true
			}
		}
	}
	return all, starts, refers
}

// A copier copies values, and follows their Refs.
type copier struct {
	targets []Value
	b       []byte
	// instead is called for each value that has an identity. It may append something in its place.
	instead func(number int, t Token, depth int) bool
	open    []int // the numbers of the values that are being copied
}

// A cursor is a place in a text, with the number of the next value that has an identity.
type cursor struct {
	Reader
	number int
}

func (at *cursor) skip(n int) {
	for ; n > 0; n-- {
		t := at.Next()
		if n += t.Items(); t.hasIdentity() {
			at.number++
		}
	}
}

func (c *copier) copy(at *cursor, depth int) {
	from := at.Rest
	t := at.Next()
	if t.Tag == Ref {
		to := cursor{Reader{c.targets[t.Int]}, int(t.Int)}
		if from, t = c.targets[t.Int], to.Next(); !c.instead(to.number, t, depth) {
			c.contents(&to, from, t, depth)
		}
	} else if t.hasIdentity() && c.instead(at.number, t, depth) {
		at.number++
		at.skip(t.Items())
	} else {
		c.contents(at, from, t, depth)
	}
}

// contents copies the token t, which started at from, and its items.
func (c *copier) contents(at *cursor, from Value, t Token, depth int) {
	c.b = append(c.b, from[:len(from)-len(at.Rest)]...)
	outer := c.open
	if t.hasIdentity() {
		c.open = append(c.open, at.number)
		at.number++
	}
	for range t.Items() {
		c.copy(at, depth+1)
	}
	c.open = outer
}

// Expand returns v with a copy in place of each Ref, so that its items can be read alone. A cycle is cut as Python's repr cuts it, and
// so is what would make the value too large or too deep.
func (v Value) Expand() Value {
	if strings.IndexByte(string(v), byte(Ref)) < 0 {
		return v
	}
	all, _, refers := targets(v)
	if !refers {
		return v
	}
	c := copier{targets: all}
	c.instead = func(number int, t Token, depth int) bool {
		mark := "..."
		switch {
		case depth > DepthMax || len(c.b) > len(v)+expansionMax:
			mark = "…"
		case !slices.Contains(c.open, number):
			return false
		case t.Tag == List:
			mark = "[...]"
		case t.Tag == Dict:
			mark = "{...}"
		}
		c.b = AppendObject(c.b, Header{Name: mark}, 0)
		return true
	}
	c.copy(&cursor{Reader: Reader{v}}, 0)
	return Value(c.b)
}

// A Group is a sequence of values whose Refs are numbered across all of them.
type Group struct {
	values  []Value
	targets []Value
	starts  []int
}

// NewGroup indexes values.
func NewGroup(values []Value) *Group {
	g := &Group{values: values}
	g.targets, g.starts, _ = targets(values...)
	return g
}

// Extract returns some of the values in a row, with Refs that are numbered across only these. linked reports whether one of them refers
// to a part of another. It returns "" if a value is then nested too deeply.
func (g *Group) Extract(indexes ...int) (row Value, linked bool) {
	numbers, first, tooDeep := map[int]int{}, 0, false
	c := copier{targets: g.targets}
	c.instead = func(number int, _ Token, depth int) bool {
		n, seen := numbers[number]
		if seen {
			c.b, linked = AppendHead(c.b, Ref, n), linked || n < first
		} else if numbers[number] = len(numbers); depth > DepthMax {
			tooDeep = true
		}
		return seen || tooDeep
	}
	for _, i := range indexes {
		first = len(numbers)
		c.copy(&cursor{Reader{g.values[i]}, g.starts[i]}, 0)
	}
	if tooDeep {
		return "", false
	}
	return Value(c.b), linked
}
