package interp

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// rehash computes the hash of an instance that is about to be used as a key.
// Instances that equal only themselves have no address to go by, so they share one.
func (i *Interpreter) rehash(x *Instance) {
	if x.class.overrides("__eq__") {
		i.equatable++
	}
	if x.member != nil && x.hashed {
		return
	}
	i.looseKeys = i.looseKeys || isLoose(x)
	h := fnv(x.class.name)
	if m := i.special(x, "__hash__"); m == starlark.None {
		advice := "define __hash__ as well as __eq__"
		if x.class.record != nil {
			advice = "declare it with @dataclass(frozen=True)"
		} else if x.plain != nil {
			advice = "use a tuple as a dict key or set element"
		}
		i.typeError("unhashable type: '%s'; %s", x.class.name, advice)
	} else if m != nil {
		n, ok := asInt(i.callWith(m, nil, nil))
		if !ok {
			i.typeError("__hash__ method should return an integer")
		}
		if h, ok = n.Int64(); !ok || h == -1 {
			h = i.hash(n)
		}
	}
	x.hash, x.hashed = h, true
}

// hashOf computes hash(x) for any value.
func (i *Interpreter) hashOf(x value) value {
	i.chargeKey(x, 0)
	return i.bounded(starlark.MakeInt64(i.hash(x)))
}

// hashesAsPlain reports whether x must be found under its plain value in a dict or a set.
func (x *Instance) hashesAsPlain() bool {
	if x.plain == nil {
		return false
	}
	_, owner := findMember(x.class.mro, "__hash__")
	return owner.isWrapper()
}

// storedKey returns the key of t that equals k, or else k. Starlark cannot call
// __eq__ safely, and takes values of different types for unequal, whereas a member
// of a (str, Enum) equals its string.
func (i *Interpreter) storedKey(t starlark.Sequence, k value) value {
	defer t.Iterate().Done() // so that no __eq__ changes t
	kinds := []string{instanceType}
	if kind := Plain(k).Type(); kind != instanceType {
		kinds = append(kinds, kind)
	}
	for _, kind := range kinds {
		p := &probe{i: i, key: k, kind: kind}
		switch t := t.(type) {
		case *starlark.Dict:
			_, _, _ = t.Get(p) // the lookup that follows reports any error
		case *starlark.Set:
			_, _ = t.Has(p)
		}
		if p.found != nil {
			return p.found
		}
	}
	return k
}

// A probe poses as a key of one Starlark type, and compares itself as Python would.
type probe struct {
	opaque
	i          *Interpreter
	key, found value
	kind       string
}

func (p *probe) Type() string          { return p.kind }
func (p *probe) Hash() (uint32, error) { return p.key.Hash() }

func (p *probe) CompareSameType(_ syntax.Token, stored value, _ int) (bool, error) {
	if p.i.equal(p.key, stored, 1) {
		p.found = stored
	}
	return p.found != nil, nil
}
