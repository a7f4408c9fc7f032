package python

import "fmt"

const (
	noWaiting    = "a handler never waits: send, return, and continue in the handler of the response"
	noFiles      = "there are no files: list the fields that must survive a crash in durable"
	noEval       = "a program cannot evaluate text: call a function, or look one up in a dict"
	noReflection = "a program cannot inspect its variables: use getattr(), or keep the values in a dict"
	noBytes      = "bytes are not supported: use a string; send() takes values as they are, with no encoding"
	noComplex    = "complex numbers are not supported: use a pair of floats"
)

// Advice must be safe to follow in a lab. So it never suggests now(), which labs
// forbid, or choose() for a delay, because a search would try every value.

// unsupportedSyntax explains the keywords and operators that the subset lacks.
var unsupportedSyntax = map[string]string{
	"async": "async is not supported, because " + noWaiting,
	"await": "await is not supported, because " + noWaiting,
	"@":     "the operator @ is not supported; a decorator goes on a line of its own",
}

// unsupportedNames explains the built-in names that the subset lacks, and some
// that come from other languages.
var unsupportedNames = map[string]string{
	"open": noFiles, "eval": noEval, "exec": noEval, "compile": noEval,
	"globals": noReflection, "locals": noReflection, "dir": noReflection,
	"bytes": noBytes, "bytearray": noBytes, "memoryview": noBytes,
	"ExceptionGroup": "raise one exception, with a list as its argument",
	"__import__":     "write an import statement", "time": noClock,
	"input":   "there is no keyboard: take input as the parameters of a do_ method",
	"id":      "values have no addresses: use self.id for a node's ID, and 'is' to compare identity",
	"complex": noComplex,
	"exit":    "use return to leave a handler", "quit": "use return to leave a handler",
	"sleep":      `call set_timer("kind", 100) and continue in timer_kind; for a random delay, set_timer("kind", (150, 300))`,
	"breakpoint": "use print(), or step through the run",
	"__file__":   noFiles,
	"true":       "write True", "false": "write False", "null": "write None", "nil": "write None",
}

func invalidCharacter(r rune) string {
	switch r {
	case '“', '”', '„', '‘', '’':
		return fmt.Sprintf(`%c is a curly quote; use a straight quote, " or '`, r)
	case '–', '—', '−':
		return fmt.Sprintf("%c is not a minus sign; use -", r)
	case '\u00a0':
		return "this line has a non-breaking space; replace it with an ordinary space"
	case '!':
		return "write 'not' instead of !"
	case '?':
		return "there is no ? operator; write a if condition else b"
	case '\\':
		return "a backslash outside a string must be the last character of its line"
	}
	return fmt.Sprintf("invalid character %q (%U)", r, r)
}
