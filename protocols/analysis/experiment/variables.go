package experiment

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A line is one line of an experiment's source.
type line struct {
	text  string
	own   bool // it is an experiment directive rather than a scenario line
	drawn bool // it uses a drawn variable
}

// substitute replaces the variables in a line with their values. Variables without a value are kept. A variable that is not in
// known is an error.
func substitute(text string, known, values map[string]string) (string, error) {
	end := commentStart(text)
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] != '$' || i >= end {
			b.WriteByte(text[i])
			continue
		}
		n := i + 1
		for n < end && isName(text[n:n+1]) {
			n++
		}
		name := text[i+1 : n]
		if _, ok := known[name]; !ok {
			return "", say.Errorf("column %d: unknown variable %s; define it on an earlier vary or draw line", i+1, engine.Quote(name))
		}
		if value, ok := values[name]; ok {
			b.WriteString(value)
		} else {
			b.WriteString(text[i:n])
		}
		i = n - 1
	}
	return b.String(), nil
}

func isName(s string) bool {
	return s != "" && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789-") == ""
}

// commentStart returns the offset of a line's comment, or the line's length if it has none.
func commentStart(text string) int {
	quoted := false
	for i := range len(text) {
		switch {
		case text[i] == '"':
			quoted = !quoted
		case text[i] == '#' && !quoted && (i == 0 || text[i-1] == ' ' || text[i-1] == '\t'):
			return i
		}
	}
	return len(text)
}
