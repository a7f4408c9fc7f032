package cassandra

import (
	"quorumlab/protocols/engine"
)

// keyAccesses describes an operation for the consistency checkers and the audit. Each column of a row is a key.
func keyAccesses(in, out any) []engine.Access {
	switch s := in.(type) {
	case Insert:
		return []engine.Access{{Kind: engine.WriteAccess, Key: engine.ColumnKey(s.Key, s.column()), Value: s.Value}}
	case Delete:
		return []engine.Access{{Kind: engine.WriteAccess, Key: engine.ColumnKey(s.Key, s.Column), Prefix: s.Column == ""}}
	case Select:
		r, _ := out.(Rows)
		all := []engine.Access{{Key: engine.ColumnKey(s.Key, ""), Prefix: true}}
		for i, column := range r.Columns {
			all = append(all, engine.Access{Key: engine.ColumnKey(s.Key, column), Value: r.Values[i]})
		}
		return all
	}
	return nil
}
