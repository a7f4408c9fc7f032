package canon

import "unsafe"

// mapEntryOverhead is about what a Go map needs for an entry besides its key and element: control bytes and free slots.
const mapEntryOverhead = 16

// Footprint estimates how many bytes a deep copy of the value at p allocates. It depends on the value alone, not on capacities or the
// platform. Strings and custom types count only with their headers, since copies share what they refer to. An append-only
// slice counts in full, because a copy allocates it at its first append.
func (c *Codec) Footprint(p unsafe.Pointer) int { return int(c.size) + c.referenced(p, 1, 0) }

// referenced returns the size in bytes of the data referenced by n consecutive values at p.
func (c *Codec) referenced(p unsafe.Pointer, n, depth int) (bytes int) {
	if c.flat {
		return 0
	}
	if depth > depthMax {
		c.tooDeep()
	}
	for k := range n {
		for i := range c.ops {
			o := &c.ops[i]
			bytes += o.referenced(c.table, unsafe.Add(p, uintptr(k)*c.size+o.off), depth+1)
		}
	}
	return bytes
}

func (o *op) referenced(t *Table, p unsafe.Pointer, depth int) int {
	switch o.code {
	case opBytes:
		return len(*(*[]byte)(p))
	case opSlice:
		s := (*sliceHeader)(p)
		return s.len*int(o.elem.size) + o.elem.referenced(s.data, s.len, depth)
	case opArray:
		return o.elem.referenced(p, o.n, depth)
	case opPointer:
		if to := *(*unsafe.Pointer)(p); to != nil {
			return int(o.elem.size) + o.elem.referenced(to, 1, depth)
		}
	case opMap:
		return o.mapFootprint(p, depth)
	case opAny:
		if v := (*any)(p); *v != nil {
			if c := t.codecs[t.mustIndex(v)]; !c.flat {
				return int(c.size) + c.referenced(c.valueAt(v), 1, depth)
			}
		}
	}
	return 0
}

func (o *op) mapFootprint(p unsafe.Pointer, depth int) int {
	m := o.pointer.at(p)
	bytes := m.Len() * (int(o.key.size+o.elem.size) + mapEntryOverhead)
	if o.elem.flat {
		return bytes
	}
	e := o.borrow()
	for it := m.MapRange(); it.Next(); { // order: a sum
		e.elem.SetIterValue(it)
		bytes += o.elem.referenced(pointerTo(e.elem), 1, depth)
	}
	o.giveBack(e)
	return bytes
}
