package interp

import (
	"math"
	"strings"

	"go.starlark.net/starlark"
)

// A logger passes every message, whatever its level, to the host's print. Since
// configuration has no effect, it also stands for handlers and formatters.
type logger struct {
	opaque
	name string
}

var loggerClass = &libraryClass{module: "logging", name: "Logger", methods: definitions{}}

func (l logger) class() *libraryClass { return loggerClass }
func (l logger) Type() string         { return "Logger" }
func (l logger) String() string       { return "<Logger " + l.name + ">" }

func (l logger) Reduce() Reduction {
	return Reduction{Kind: "Logger", Name: "Logger", Shape: shapeCall, Parts: []value{starlark.String(l.name)}}
}

func (l logger) attribute(_ *Interpreter, name string) value {
	switch name {
	case "name":
		return starlark.String(l.name)
	case "handlers":
		return starlark.NewList(nil)
	}
	return nil
}

// logMessage prints a message. As in Python, one that cannot be formatted is
// reported, and the program goes on.
func (i *Interpreter) logMessage(message, args value) value {
	var text string
	failure := i.attempt(func() {
		if text = i.str(message); starlark.Len(args) == 1 && isDict(args.(starlark.Tuple)[0]) {
			text = i.interpolate(text, args.(starlark.Tuple)[0])
		} else if truth(args) {
			text = i.interpolate(text, args)
		}
	})
	if failure != nil {
		text = "cannot format the log message " + Repr(message, quotedMax) + ": " + failure.err.Text
	}
	return i.call(i.predeclared["print"], starlark.String(text))
}

// The module logging.
func init() {
	m, methods := library("logging"), loggerClass.methods
	for name, level := range map[string]int{"NOTSET": 0, "DEBUG": 10, "INFO": 20, "WARNING": 30, "WARN": 30, "ERROR": 40, "CRITICAL": 50} {
		m.constant(name, starlark.MakeInt(level))
	}
	get := func(i *Interpreter, a arguments) value {
		if !truth(a[0]) {
			return logger{name: "root"}
		}
		return logger{name: cut(i.text(a[0]), quotedMax)}
	}
	m.define("getLogger name?", get)
	loggerClass.construct("name level?", get)
	rebuilders["Logger"] = func(i *Interpreter, r Reduction) value { return logger{name: i.text(r.Parts[0])} }
	methods.define("getChild self suffix", func(i *Interpreter, a arguments) value {
		return get(i, arguments{starlark.String(a[0].(logger).name + "." + i.scanned(a[1]))})
	})
	for name := range strings.FieldsSeq("debug info warning warn error exception critical") {
		m.define(name+" msg *args **options", func(i *Interpreter, a arguments) value { return i.logMessage(a[0], a[1]) })
		methods.define(name+" self msg *args **options", func(i *Interpreter, a arguments) value { return i.logMessage(a[1], a[2]) })
	}
	m.define("log level msg *args **options", func(i *Interpreter, a arguments) value { return i.logMessage(a[1], a[2]) })
	methods.define("log self level msg *args **options", func(i *Interpreter, a arguments) value { return i.logMessage(a[2], a[3]) })
	methods.define("isEnabledFor self level", func(*Interpreter, arguments) value { return starlark.True })
	methods.define("hasHandlers self", func(*Interpreter, arguments) value { return starlark.True })
	ignore := func(*Interpreter, arguments) value { return starlark.None }
	for name := range strings.FieldsSeq("setLevel addHandler setFormatter") {
		methods.define(name+" self setting", ignore)
	}
	m.define("basicConfig **options", ignore)
	m.define("disable level?", ignore)
	for name := range strings.FieldsSeq("StreamHandler NullHandler Formatter") {
		m.define(name+" *args **options", func(*Interpreter, arguments) value { return logger{name: name} })
	}
}

// The modules sys and string, which have only constants.
func init() {
	sys := library("sys")
	sys.constant("maxsize", starlark.MakeInt64(math.MaxInt64))
	sys.constant("stdout", opaque{}) // for print(file=…), which ignores it
	sys.constant("stderr", opaque{})
	const lower, upper, digits = "abcdefghijklmnopqrstuvwxyz", "ABCDEFGHIJKLMNOPQRSTUVWXYZ", "0123456789"
	const punctuation, whitespace = "!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~", " \t\n\r\v\f"
	for name, s := range map[string]starlark.String{
		"ascii_lowercase": lower, "ascii_uppercase": upper, "ascii_letters": lower + upper,
		"digits": digits, "hexdigits": digits + "abcdefABCDEF", "octdigits": "01234567",
		"punctuation": punctuation, "whitespace": whitespace, "printable": digits + lower + upper + punctuation + whitespace,
	} {
		library("string").constant(name, s)
	}
}
