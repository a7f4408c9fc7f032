package engine

import (
	"reflect"
	"strconv"
)

// Note says in one sentence why the step does what it does. Each % in format takes the next of args: node ids, strings,
// integers of any kind, bools, durations. The format is the key under which a translation is found, so it is a constant.
// When the run is not explained a Note costs nothing, and its arguments never reach the heap.
func (o *Out) Note(format string, args ...any) {
	if o.quiet {
		o.Aside(format, args...)
	} else if o.explain && len(o.notes) < notesMax {
		o.notes = append(appendRenamed(o.notes, format, args, o.rename), '\n')
	}
}

// AsideMark begins an aside among a step's notes.
const AsideMark = '\t'

// Aside is a Note for whoever looks at this very step: why nothing comes of it, or only what always does, as of a
// heartbeat. A transcript leaves it out, and so does a narration that goes on.
func (o *Out) Aside(format string, args ...any) {
	if o.explain && len(o.notes) < notesMax {
		o.notes = append(appendRenamed(append(o.notes, AsideMark), format, args, o.rename), '\n')
	}
}

// NoteOne is a Note about one of a few, and an Aside about one of many: of a thousand calls a second nobody reads each.
func (o *Out) NoteOne(few bool, format string, args ...any) {
	if few {
		o.Note(format, args...)
	} else {
		o.Aside(format, args...)
	}
}

// Explains tells whether notes are kept, for an engine whose sentences take work to find. It must change nothing else: an
// explained run is the same run.
func (o *Out) Explains() bool { return o.explain }

// appendNote knows a closed set of kinds and calls no method of an argument: that keeps the arguments on the stack.
func appendNote(b []byte, format string, args []any) []byte {
	return appendRenamed(b, format, args, nil)
}

func appendRenamed(b []byte, format string, args []any, rename func(NodeID) NodeID) []byte {
	rounds := roundingKeepsApart(args)
	written := 0 // bytes of format
	for i := 0; i < len(format) && len(args) > 0; i++ {
		if format[i] != '%' {
			continue
		}
		b, written = append(b, format[written:i]...), i+1
		if id, ok := args[0].(NodeID); ok && rename != nil {
			b = rename(id).AppendText(b)
		} else if d, ok := args[0].(Duration); ok && rounds {
			b = append(b, d.Rounded().Readable()...)
		} else {
			b = appendArg(b, args[0])
		}
		args = args[1:]
	}
	return append(b, format[written:]...)
}

// roundingKeepsApart reports whether the durations among args that differ still do when they are rounded. If not, a sentence that
// compares them needs all their digits.
func roundingKeepsApart(args []any) bool {
	for i, arg := range args {
		if a, ok := arg.(Duration); ok {
			for _, earlier := range args[:i] {
				if b, ok := earlier.(Duration); ok && a != b && a.Rounded() == b.Rounded() {
					return false
				}
			}
		}
	}
	return true
}

func appendArg(b []byte, arg any) []byte {
	switch a := arg.(type) {
	case NodeID:
		return a.AppendText(b)
	case string:
		return appendPlain(b, a)
	case int:
		return strconv.AppendInt(b, int64(a), 10)
	case Duration:
		return append(b, a.Readable()...)
	}
	v := reflect.ValueOf(arg)
	switch {
	case v.CanInt():
		return strconv.AppendInt(b, v.Int(), 10)
	case v.CanUint():
		return strconv.AppendUint(b, v.Uint(), 10)
	case v.Kind() == reflect.Bool:
		return strconv.AppendBool(b, v.Bool())
	case v.Kind() == reflect.String:
		return appendPlain(b, v.String())
	}
	return append(b, '?')
}
