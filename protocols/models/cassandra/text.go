package cassandra

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// names formats a list of nodes: "n1, n2 and n3".
func names(ids []engine.NodeID) string {
	s := make([]byte, 0, 32)
	for i, id := range ids {
		switch {
		case i > 0 && i == len(ids)-1:
			s = append(s, " and "...)
		case i > 0:
			s = append(s, ", "...)
		}
		s = id.AppendText(s)
	}
	return string(s)
}

// plural formats a count with a regular noun: "1 hint", "2 hints".
func plural(n int, of string) string {
	if n == 1 {
		return "1 " + of
	}
	return strconv.Itoa(n) + " " + of + "s"
}
