package scenario

import (
	"slices"
	"strings"

	"quorumlab/protocols/sim"
)

// explainPasted replaces the error about a line that comes from a configuration file. The new error repeats nothing from the line, which
// may hold a password.
func explainPasted(e *Error, line string) *Error {
	if !isConfiguration(line) {
		return e
	}
	return errorAt(e.Line, 0, "this looks like a line of a configuration file; pass the file to `quorumlab run --config FILE`, or use "+
		`"Paste configuration" in the sandbox. A single setting goes on the cluster line or after set, as key=value`)
}

// isConfiguration reports whether a line looks like part of a properties, YAML or conf file, or like a flag or an environment variable.
func isConfiguration(line string) bool {
	line = strings.TrimLeft(typedLine(line), " \t")
	for _, prefix := range []string{"- ", "export ", "etcd "} {
		line = strings.TrimPrefix(line, prefix)
	}
	if isFlag(line) || line == "---" {
		return true
	}
	name := strings.TrimLeft(line, `"'`)
	rest := strings.TrimLeftFunc(name, func(r rune) bool { return isLetter(r) || r >= '0' && r <= '9' || strings.ContainsRune("._-", r) })
	key := name[:len(name)-len(rest)]
	if key == "" || slices.Contains(slices.Concat(sim.Verbs(), keywords(), []string{System}), key) {
		return false
	}
	rest = strings.TrimLeft(rest, "\"' \t")
	if strings.HasPrefix(rest, "=") || strings.HasPrefix(rest, ":") {
		return true
	}
	// Properties files and postgresql.conf also allow a space between a key and its value.
	return rest != "" && strings.Count(key, ".")+strings.Count(key, "_") >= 2
}

// isFlag reports whether a text starts like a command-line flag.
func isFlag(text string) bool { return len(text) > 2 && text[:2] == "--" && isLetter(rune(text[2])) }

func isLetter(r rune) bool { return r|0x20 >= 'a' && r|0x20 <= 'z' }
