package value

import (
	"strings"
	"testing"
)

func object(h Header, parts ...Value) Value {
	b := AppendObject(nil, h, len(parts))
	for _, part := range parts {
		b = append(b, part...)
	}
	return Value(b)
}

func ref(n int) Value { return Value(AppendHead(nil, Ref, n)) }

func list(items ...Value) Value { return Container(List, items) }

func parsed(t *testing.T, text string) Value {
	v, ok := Parse(text)
	if !ok {
		t.Fatal(text)
	}
	return v
}

var (
	one, a = Of(int64(1)), Of("a")
	entry  = Header{Shape: NamedTuple, Name: "Entry", Fields: []string{"term", "value"}}
	role   = Header{Shape: MixedMember, Name: "Role", Fields: []string{"A"}}
	phase  = Header{Shape: Member, Name: "Phase", Fields: []string{"IDLE"}}
	box    = Header{Shape: Record, Name: "Box", Mutable: true, Fields: []string{"x", "y"}}
	deque  = Header{Shape: Sequence, Name: "deque", Mutable: true, Extra: true}
	counts = Header{Shape: Mapping, Name: "Counter", Mutable: true}
	frozen = Header{Shape: FrozenSet, Name: "frozenset"}
)

func TestObjectsAndAliasesPrintAsInPython(t *testing.T) {
	for want, v := range map[string]Value{
		"[Entry(term=1, value='a'), Phase.IDLE, 1]": list(object(entry, one, a), object(phase, one), one),
		"[deque([1]), Counter({'a': 1}), 'a']":      list(object(deque, one, list()), object(counts, a, one), a),
		"[frozenset(), frozenset({1})]":             list(object(frozen), object(frozen, one)),
		"KeyError('a')":                             object(Header{Shape: Call, Name: "KeyError"}, a),
		"[Box(x=[1], y=...), [1], [...]]":           list(object(box, list(one), ref(1)), ref(2), ref(0)),
	} {
		if got := v.Repr(Unlimited); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestExpandingAliasesIsBounded(t *testing.T) {
	items := []Value{list(one)}
	for n := 1; n < 200; n++ {
		items = append(items, list(ref(n), ref(n)))
	}
	if v := list(items...); len(v.Expand()) > 4*expansionMax || !strings.Contains(v.Repr(Unlimited), "…") {
		t.Error(len(v.Expand()))
	}
}

func TestKeysAreEqualIfValuesAreInPython(t *testing.T) {
	swapped := box
	swapped.Fields = []string{"y", "x"}
	groups := [][]Value{
		{one, Of(true), Of(1.0), object(role, one)},
		{a, object(role, a)},
		{object(phase, one)},
		{Of(1.5)},
		{Of(1e20), parsed(t, "100000000000000000000")},
		{parsed(t, "(1, 'a')"), object(entry, Of(true), a)},
		{parsed(t, "[1, 'a']")},
		{object(deque, one, a, one), object(deque, one, a, a)},
		{parsed(t, "{'a': 1, 1: 'a'}"), parsed(t, "{1: 'a', 'a': 1}"), object(counts, one, a, a, one)},
		{parsed(t, "{'a': 'a', 1: 1}")},
		{parsed(t, "{1, 'a'}"), object(frozen, a, one)},
		{object(box, one, a), object(swapped, a, one)},
		{object(box, a, one)},
		{list(list(one), ref(1)), parsed(t, "[[1], [1]]")},
	}
	for i, group := range groups {
		for j, other := range groups {
			for _, x := range group {
				for _, y := range other {
					if Equal(x, y) != (i == j) {
						t.Errorf("%s and %s: equal is %t", x.Repr(99), y.Repr(99), i != j)
					}
				}
			}
		}
	}
}

func TestExtractRenumbersReferences(t *testing.T) {
	g := NewGroup([]Value{list(list(a)), list(ref(1), ref(1), ref(2)), list(one)})
	if got, linked := g.Extract(1, 2); got != list(list(a), ref(1), ref(0))+list(one) || linked {
		t.Errorf("%q, %t", got, linked)
	}
	if _, linked := g.Extract(1, 0); !linked {
		t.Error("the two share a list")
	}
}
