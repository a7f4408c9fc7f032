package host

import (
	"cmp"
	"math/big"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/interp"
	"quorumlab/protocols/script/internal/value"
)

// headsMax is how many parsed heads of objects a machine keeps.
const headsMax = 256

// A decoder builds new, mutable values.
type decoder struct {
	value.Reader
	self *object // whose field or input is decoded; nil for a literal

	seen    []starlark.Value // the mutable values so far
	refers  bool             // it has read a reference to one of them, or to self
	objects bool             // it has rebuilt an object
	open    []openInstance   // those whose fields are being decoded, innermost last
	err     error            // the first from rebuilding an object
}

// literal decodes a value that holds no objects.
func literal(v value.Value) starlark.Value {
	d := decoder{Reader: value.Reader{Rest: v}}
	return d.value()
}

// decode decodes a value for o. Rebuilding objects is charged to the running step.
func (o *object) decode(v value.Value) (starlark.Value, error) {
	d := decoder{Reader: value.Reader{Rest: v}, self: o}
	decoded := d.value()
	return decoded, d.err
}

func (d *decoder) value() starlark.Value {
	switch t := d.Next(); t.Tag {
	case value.False, value.True:
		return starlark.Bool(t.Tag == value.True)
	case value.Int:
		return starlark.MakeInt64(t.Int)
	case value.Float:
		return starlark.Float(t.Float)
	case value.BigInt:
		n, _ := new(big.Int).SetString(t.Text, 10)
		return starlark.MakeBigInt(n)
	case value.String:
		return starlark.String(t.Text)
	case value.Ref:
		d.refers = true
		d.fillSoFar(d.seen[t.Int])
		return d.seen[t.Int]
	case value.None:
		return starlark.None
	case value.Object:
		return d.object(value.Head(t.Text), int(t.Int))
	default:
		return d.container(t.Tag, int(t.Int))
	}
}

func (d *decoder) fail(err error) { d.err = cmp.Or(d.err, err) }

func (d *decoder) container(tag value.Tag, n int) starlark.Value {
	switch tag {
	case value.List:
		items := make([]starlark.Value, n)
		list := starlark.NewList(items)
		d.seen = append(d.seen, list)
		for i := range items {
			items[i] = d.value()
		}
		return list
	case value.Set:
		set := starlark.NewSet(n)
		d.seen = append(d.seen, set)
		for range n {
			d.fail(set.Insert(d.value()))
		}
		return set
	case value.Dict:
		dict := starlark.NewDict(n)
		d.seen = append(d.seen, dict)
		for range n {
			key := d.value()
			d.fail(dict.SetKey(key, d.value()))
		}
		return dict
	}
	return d.tuple(n)
}

func (d *decoder) tuple(n int) starlark.Tuple {
	tuple := make(starlark.Tuple, n)
	for i := range tuple {
		tuple[i] = d.value()
	}
	return tuple
}

func (d *decoder) object(h value.Head, n int) starlark.Value {
	m := d.self.m
	r := m.parseHead(h)
	if r.Kind == selfKind {
		d.refers = true
		return d.self
	}
	d.objects = true
	var v starlark.Value
	if h.Mutable() {
		v = d.rebuild(r)
		d.seen = append(d.seen, v)
	}
	if x, ok := v.(*interp.Instance); ok && len(r.Fields) == n {
		r.Parts = d.fields(x, r)
	} else if r.Parts = d.tuple(n); h.HasExtra() {
		r.Parts, r.Extra = r.Parts[:n-1:n-1], r.Parts[n-1]
	}
	if !h.Mutable() {
		return d.rebuild(r)
	}
	if d.err == nil {
		d.err = m.interp.Fill(v.(interp.Mutable), r)
	}
	return v
}

// An openInstance has the fields that have been decoded, but that it has not been given yet.
type openInstance struct {
	x    *interp.Instance
	rest interp.Reduction
}

func (d *decoder) fields(x *interp.Instance, r interp.Reduction) []starlark.Value {
	parts, top := make([]starlark.Value, len(r.Fields)), len(d.open)
	r.Parts = parts[:0]
	d.open = append(d.open, openInstance{x, r})
	for range parts {
		v := d.value()
		d.open[top].rest.Parts = append(d.open[top].rest.Parts, v) // within parts
	}
	d.open = d.open[:top]
	return parts
}

// fillSoFar gives an instance its earlier fields when a later one leads back to
// it. It may be a key there, and its __hash__ may need them.
func (d *decoder) fillSoFar(v starlark.Value) {
	for n := range d.open {
		if o := &d.open[n]; v == starlark.Value(o.x) && len(o.rest.Parts) > 0 && d.err == nil {
			ready, count := o.rest, len(o.rest.Parts)
			ready.Fields, o.rest.Fields, o.rest.Parts = o.rest.Fields[:count], o.rest.Fields[count:], o.rest.Parts[count:]
			d.err = d.self.m.interp.Fill(o.x, ready)
		}
	}
}

func (d *decoder) rebuild(r interp.Reduction) (v starlark.Value) {
	if d.err == nil {
		v, d.err = d.self.m.interp.Rebuild(r)
	}
	if d.err != nil {
		return starlark.None
	}
	return v
}

// parseHead returns a reduction without parts.
func (m *machine) parseHead(h value.Head) interp.Reduction {
	r, ok := m.heads[h]
	if !ok {
		if len(m.heads) == headsMax {
			clear(m.heads)
		}
		r = interp.Reduction{Shape: h.Shape(), Module: h.Module()}
		r.Kind, r.Name, r.Fields = h.Names()
		m.heads[h] = r
	}
	return r
}
