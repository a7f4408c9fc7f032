package gfs

import (
	"slices"

	"quorumlab/protocols/engine"
)

// model is the sequential specification of a single file. GFS doesn't guarantee linearizability, so it is only measured.
func model() *engine.Model {
	return &engine.Model{
		Measured: true,
		Init:     func() any { return []string(nil) },
		Step: func(state, in, out any) (bool, any) {
			file := state.([]string)
			switch e := in.(type) {
			case Write:
				return true, put(file, e.At, cellsOf(0, e.Text, e.Len, false))
			case Append:
				if r, known := out.(Appended); known {
					return true, put(file, r.At, cellsOf(0, e.Text, e.Len, true))
				}
			case Read:
				if r, known := out.(Contents); known {
					return slices.EqualFunc(r.Cells, put(file, e.At+e.Len, nil)[e.At:e.At+e.Len], func(told, is string) bool {
						return told == is || told == padding && is == Cell{}.String()
					}), state
				}
			}
			return true, state
		},
	}
}

// put returns a copy of file with cells written at the offset, extending it as needed.
func put(file []string, at int, cells []Cell) []string {
	file = slices.Clone(file)
	for len(file) < at+len(cells) {
		file = append(file, Cell{}.String())
	}
	for i, c := range cells {
		file[at+i] = c.String()
	}
	return file
}
