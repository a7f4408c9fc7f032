package interp

import (
	"errors"
	"fmt"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

const (
	topLevelName = "<toplevel>" // Starlark's name for the frame of the top level
	callsShown   = 10
	messageMax   = 1000 // bytes of the message of an assertion or an exception
	quotedMax    = 80   // bytes of a value that an error shows

	frozenText = "this value cannot be changed: globals are constants, and an invariant may only read nodes; " +
		"keep state in self, and copy a constant before changing it"
)

// A mark is the state to restore when an error unwinds the stack.
type mark struct{ operands, nesting int }

func (i *Interpreter) mark() mark { return mark{len(i.operands), i.nesting} }

// catch, when deferred, turns a panic from fail into an error.
func (i *Interpreter) catch(err *error, m mark) {
	r := recover()
	if r == nil {
		return
	}
	i.unwind(m)
	e, ok := r.(*python.Error)
	if !ok {
		panic(r)
	}
	if t, ok := e.Exception.(*thrown); ok && i.thread.CallStackDepth() == 0 {
		i.report(t)
	}
	*err = e
}

func (i *Interpreter) unwind(m mark) {
	clear(i.operands[m.operands:])
	i.operands, i.nesting, i.stopping = i.operands[:m.operands], m.nesting, false
}

// fail raises an error on the current line. If the format starts with the name of
// a built-in exception and ": ", the program can catch it; advice after "; " is
// then not part of its message. Any other error ends the whole call.
func (i *Interpreter) fail(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	kind, _, ok := splitKind(format)
	if !ok || kind == "RecursionError" { // Python's stack is deeper than ours
		i.abort("%s", text)
	}
	message := text[len(kind)+len(": "):]
	if n := strings.LastIndex(message, "; "); n >= 0 && (strings.Contains(format, "; ") || strings.HasPrefix(message[n:], "; did you mean")) {
		message = message[:n]
	}
	panic(i.newThrown(kind, starlark.Tuple{starlark.String(message)}, text).err)
}

// abort ends the whole call, whatever the text says. It is for limits, and for
// what Python would run, so that no except clause hides the difference.
func (i *Interpreter) abort(format string, args ...any) {
	panic(locate(&python.Error{Text: fmt.Sprintf(format, args...)}, i.thread.CallStack()))
}

func (i *Interpreter) typeError(format string, args ...any) { i.fail("TypeError: "+format, args...) }

func (i *Interpreter) valueError(format string, args ...any) { i.fail("ValueError: "+format, args...) }

func (i *Interpreter) keyError(key value) {
	panic(i.newThrown("KeyError", starlark.Tuple{key}, "KeyError: "+Repr(key, quotedMax)).err)
}

// checkDepth limits an operation that recurses into a value.
func (i *Interpreter) checkDepth(depth int) {
	if depth > depthMax {
		i.fail("RecursionError: this value is nested more than %d deep, or contains itself", depthMax)
	}
}

// changed checks the result of changing a list, a dict or a set.
func (i *Interpreter) changed(err error) {
	switch {
	case err == nil:
	case strings.Contains(err.Error(), "frozen"):
		i.fail(frozenText)
	default:
		i.abort("RuntimeError: this value cannot be changed while it is in use")
	}
}

// check ends the program if Starlark or the host returned an error.
func (i *Interpreter) check(err error) {
	if err == nil {
		return
	}
	e := &python.Error{Text: err.Error()}
	if known := (*python.Error)(nil); errors.As(err, &known) {
		if known.Line > 0 {
			panic(known)
		}
		e.Assertion = known.Assertion
	}
	eval, ok := err.(*starlark.EvalError)
	if !ok {
		panic(locate(e, i.thread.CallStack()))
	}
	stack := eval.CallStack
	if top := stack.At(0); top.Pos.Line > 0 { // the error is the virtual machine's own
		if text, ok := rewordArguments(e.Text, top.Name); ok {
			if e.Text = text; locate(&python.Error{}, stack[:len(stack)-1]).Line > 0 {
				stack = stack[:len(stack)-1] // the caller is at fault
			}
		} else {
			e.Text = reword(e.Text)
		}
		if kind, message, ok := splitKind(e.Text); ok {
			message, _, _ = strings.Cut(message, "; ")
			i.catchable(e, exceptionClasses[kind], starlark.Tuple{starlark.String(message)})
		}
	}
	panic(locate(e, stack))
}

// locate sets the position and the calls of e.
func locate(e *python.Error, stack starlark.CallStack) *python.Error {
	var calls []string
	for n := 0; n < len(stack) && len(calls) < callsShown; n++ {
		frame := stack.At(n)
		for frame.Name == python.BlockName { // it is part of the function below the $try that called it
			n += 2
			if frame.Name = stack.At(n).Name; frame.Pos.Line == 0 {
				frame.Pos = stack.At(n).Pos
			}
		}
		if frame.Pos.Line == 0 {
			continue
		}
		if calls == nil {
			e.Line, e.Column = int(frame.Pos.Line), int(frame.Pos.Col)
		}
		if frame.Name == topLevelName {
			frame.Name = "top level"
		}
		calls = append(calls, fmt.Sprintf("%s, line %d", strings.TrimSuffix(frame.Name, "$"), frame.Pos.Line))
	}
	e.Calls = strings.Join(calls, "\n")
	return e
}

// between returns the part of s between a prefix and the next occurrence of end,
// and what follows that.
func between(s, prefix, end string) (middle, rest string, ok bool) {
	if s, ok = strings.CutPrefix(s, prefix); !ok {
		return "", "", false
	}
	return strings.Cut(s, end)
}

// reword translates the errors that a metered program can get from Starlark's
// virtual machine, apart from those about arguments.
func reword(text string) string {
	if name, _, ok := between(text, "local variable ", " referenced"); ok {
		return fmt.Sprintf("UnboundLocalError: "+unboundLocal, name)
	}
	if name, _, ok := between(text, "global variable ", " referenced"); ok {
		return "NameError: name '" + name + "' is not defined yet"
	}
	if name, _, ok := between(text, "internal error: predeclared variable ", " is"); ok {
		return "NameError: name '" + name + "' is not defined yet"
	}
	if kind, _, ok := between(text, "invalid call of non-function (", ")"); ok {
		return "TypeError: '" + strings.Replace(kind, "string", "str", 1) + "' object is not callable"
	}
	if strings.HasPrefix(text, "keywords must be strings") {
		return "TypeError: keywords must be strings"
	}
	return text
}

const unboundLocal = "local variable '%s' is read before it is assigned; to keep a value between calls, store it in self"

// rewordArguments translates Starlark's complaints about the arguments of a function.
func rewordArguments(text, function string) (string, bool) {
	text, ok := strings.CutPrefix(text, "function "+function+" ")
	if !ok {
		return "", false
	}
	if takes, rest, ok := between(text, "accepts ", " ("); ok {
		given, _, _ := strings.Cut(rest, " ")
		text = tooMany(strings.Replace(takes, "no arguments", "0 positional arguments", 1), given)
	} else if _, names, ok := between(text, "missing ", " ("); ok {
		text = missing(strings.Split(strings.TrimSuffix(names, ")"), ", "))
	} else {
		text = strings.ReplaceAll(strings.Replace(text, "for parameter", "for argument", 1), `"`, "'")
	}
	text = strings.NewReplacer(python.PositionalOnly+"'", "'", python.PositionalOnly+"?", " by position?").Replace(text)
	return "TypeError: " + strings.TrimSuffix(function, "$") + "() " + text, true
}

func tooMany(takes, given string) string {
	if given == "1" {
		return "takes " + takes + " but 1 was given"
	}
	return "takes " + takes + " but " + given + " were given"
}

func missing(names []string) string {
	last := len(names) - 1
	list := "'" + names[last] + "'"
	if last == 1 {
		list = "'" + names[0] + "' and " + list
	} else if last > 1 {
		list = "'" + strings.Join(names[:last], "', '") + "', and " + list
	}
	return "missing " + plural(len(names), "required positional argument") + ": " + list
}

func plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
