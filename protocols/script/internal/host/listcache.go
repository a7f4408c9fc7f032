package host

import (
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/value"
)

// A listCache holds up to listsMax lists of at least listBytesMin bytes.
const listsMax, listBytesMin = 32, 64

// A listCache keeps the decoded elements of lists whose elements are immutable, such as a log of tuples. A node reads its log in most
// steps and changes it in few, and steps can share immutable values.
type listCache map[value.Value][]starlark.Value

// decodeField returns a new, mutable value.
func (o *object) decodeField(data value.Value) (starlark.Value, error) {
	c := o.m.lists
	if data.Tag() != value.List || len(data) < listBytesMin {
		return o.decode(data)
	}
	if items, ok := c[data]; ok {
		return starlark.NewList(slices.Clone(items)), nil
	}
	d := decoder{Reader: value.Reader{Rest: data}, self: o}
	list := d.value().(*starlark.List)
	if len(d.seen) > 1 || d.refers || d.objects { // objects are charged for, and charges must not depend on the cache
		return list, d.err
	}
	if len(c) >= listsMax {
		clear(c)
	}
	c[data] = slices.Collect(list.Elements())
	return list, nil
}
