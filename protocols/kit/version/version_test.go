package version

import (
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"quorumlab/protocols/engine"
)

func dot(node, n int) Dot { return Dot{engine.ID('n', node), n} }

func of(dots ...Dot) (c Context) {
	for _, d := range dots {
		c = c.With(d)
	}
	return c
}

// permutations calls f with each permutation of dots.
func permutations(dots []Dot, f func([]Dot)) {
	var place func(i int)
	place = func(i int) {
		if i == len(dots) {
			f(dots)
		}
		for j := i; j < len(dots); j++ {
			dots[i], dots[j] = dots[j], dots[i]
			place(i + 1)
			dots[i], dots[j] = dots[j], dots[i]
		}
	}
	place(0)
}

func TestAContextIgnoresWriteOrderAndDuplicates(t *testing.T) {
	all := []Dot{dot(1, 1), dot(1, 2), dot(1, 4), dot(2, 1), dot(2, 3), dot(3, 2)}
	n := func(i int) engine.NodeID { return engine.ID('n', i) }
	want := Context{{n(1), 1, 2}, {n(1), 4, 4}, {n(2), 1, 1}, {n(2), 3, 3}, {n(3), 2, 2}}
	permutations(all, func(dots []Dot) {
		if got := of(dots...); !reflect.DeepEqual(got, want) {
			t.Fatalf("%v: got %+v, expected %+v", dots, got, want)
		}
		if got := of(append(dots[:len(dots):len(dots)], dots[:3]...)...); !reflect.DeepEqual(got, want) {
			t.Fatalf("%v, three of them twice: got %+v, expected %+v", dots, got, want)
		}
	})
}

// randomContext generates a set of writes, both as a Context and as a map.
func randomContext(t *rapid.T, name string) (Context, map[Dot]bool) {
	c, set := Context{}, map[Dot]bool{}
	for _, d := range rapid.SliceOfN(rapid.Custom(func(t *rapid.T) Dot {
		return dot(rapid.IntRange(1, 3).Draw(t, "node"), rapid.IntRange(1, 5).Draw(t, "n"))
	}), 0, 10).Draw(t, name) {
		c, set[d] = c.With(d), true
	}
	return c, set
}

func TestAContextIsASetOfWrites(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a, as := randomContext(t, "a")
		b, bs := randomContext(t, "b")
		before := a.String()
		both, covers := a.Merge(b), true
		for node := 1; node <= 3; node++ {
			for n := 1; n <= 6; n++ {
				d := dot(node, n)
				if a.Has(d) != as[d] || both.Has(d) != (as[d] || bs[d]) {
					t.Fatalf("dot %v: context %v and merged context %v report Has = %v and %v", d, a, both, a.Has(d), both.Has(d))
				}
				covers = covers && (as[d] || !bs[d])
			}
			if next := a.Next(engine.ID('n', node)); a.Has(next) || next.N > 1 && !a.Has(dot(node, next.N-1)) {
				t.Fatalf("%v: wrong next dot %v", a, next)
			}
		}
		if a.Covers(b) != covers || a.Equal(b) != (covers && len(as) == len(bs)) || !both.Equal(b.Merge(a)) {
			t.Fatalf("%v covers %v: %v, equals it: %v, merged in each order: %v and %v", a, b, a.Covers(b), a.Equal(b), both, b.Merge(a))
		}
		if a.String() != before {
			t.Fatalf("context %s was mutated to %v", before, a)
		}
	})
}

func TestAContextPrintsAsAVectorClockPlusExtraRanges(t *testing.T) {
	for want, c := range map[string]Context{
		"":                               {},
		"[n1,2][n2,1]":                   of(dot(2, 1), dot(1, 1), dot(1, 2)),
		"[n1,2][n1,4..5][n2,3..3][n3,1]": of(dot(1, 5), dot(1, 1), dot(1, 2), dot(1, 4), dot(2, 3), dot(3, 1)),
	} {
		if got := c.String(); got != want {
			t.Errorf("got %s, expected %s", got, want)
		}
	}
}
