package cassandra

import (
	"slices"

	"quorumlab/protocols/engine"
)

// model is the sequential specification of a row. Cassandra does not guarantee linearizability, so it is only measured.
func model() *engine.Model {
	return &engine.Model{
		Accesses: keyAccesses,

		Measured:  true,
		Init:      func() any { return Rows{} },
		Partition: keyOf,
		Step: func(state, in, out any) (bool, any) {
			row := state.(Rows)
			switch s := in.(type) {
			case Insert:
				row = row.without(s.column())
				at, _ := slices.BinarySearch(row.Columns, s.column())
				return true, Rows{slices.Insert(row.Columns, at, s.column()), slices.Insert(row.Values, at, s.Value)}
			case Delete:
				if s.Column == "" {
					return true, Rows{}
				}
				return true, row.without(s.Column)
			case Select:
				if r, known := out.(Rows); known {
					return slices.Equal(r.Columns, row.Columns) && slices.Equal(r.Values, row.Values), state
				}
			}
			return true, state
		},
	}
}

// without returns a copy of the row without the given column.
func (r Rows) without(column string) Rows {
	r.Columns, r.Values = slices.Clone(r.Columns), slices.Clone(r.Values)
	if at := slices.Index(r.Columns, column); at >= 0 {
		r.Columns, r.Values = slices.Delete(r.Columns, at, at+1), slices.Delete(r.Values, at, at+1)
	}
	return r
}
