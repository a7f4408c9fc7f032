package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
)

// model is the sequential specification of a single row. Linearizability is measured, not guaranteed: a retried write can overwrite a newer
// value. Scans are not checked.
func model() *engine.Model {
	return &engine.Model{
		Accesses: keyAccesses,

		Measured: true,
		Init:     func() any { return []string(nil) },
		Partition: func(in any) string {
			switch e := in.(type) {
			case Write:
				return e.Row
			case Delete:
				return e.Row
			case Read:
				return e.Row
			}
			return ""
		},
		Step: func(state, in, out any) (bool, any) {
			row := state.([]string)
			switch e := in.(type) {
			case Write:
				return true, setColumn(row, e.Column, e.Column+"="+e.Value)
			case Delete:
				return true, setColumn(row, e.Column, "")
			case Read:
				if r, known := out.(Row); known {
					return slices.Equal(r.Columns, slices.DeleteFunc(slices.Clone(row), func(c string) bool { return e.Column != "" && !inColumn(c, e.Column) })), state
				}
			}
			return true, state
		},
	}
}

// inColumn reports whether a "column=value" text belongs to column.
func inColumn(text, column string) bool {
	return len(text) > len(column) && text[:len(column)] == column && text[len(column)] == '='
}

// setColumn returns a copy of row with a column's text replaced, or removed if text is empty.
func setColumn(row []string, column, text string) []string {
	row = slices.DeleteFunc(slices.Clone(row), func(c string) bool { return inColumn(c, column) })
	if text != "" {
		at := slices.IndexFunc(row, func(c string) bool { return c > text })
		if at < 0 {
			at = len(row)
		}
		row = slices.Insert(row, at, text)
	}
	return row
}
