package bigtable

import (
	"strings"

	"quorumlab/protocols/engine"
)

// keyAccesses describes an operation for the consistency checkers. Each column of a row is a key. As in the model, scans are not checked.
func keyAccesses(in, out any) []engine.Access {
	switch e := in.(type) {
	case Write:
		return []engine.Access{{Kind: engine.WriteAccess, Key: engine.ColumnKey(e.Row, e.Column), Value: e.Value}}
	case Delete:
		return []engine.Access{{Kind: engine.WriteAccess, Key: engine.ColumnKey(e.Row, e.Column)}}
	case Read:
		r, _ := out.(Row)
		var all []engine.Access
		for _, text := range r.Columns {
			if strings.Count(text, "=") > 1 { // the column's name can't be told from its value
				return []engine.Access{{Kind: engine.OtherAccess}}
			}
			column, value, _ := strings.Cut(text, "=")
			all = append(all, engine.Access{Key: engine.ColumnKey(e.Row, column), Value: value})
		}
		if e.Column == "" || len(all) == 0 {
			all = append(all, engine.Access{Key: engine.ColumnKey(e.Row, e.Column), Prefix: e.Column == ""})
		}
		return all
	}
	return nil
}
