package engine

import (
	"reflect"
	"strings"

	"quorumlab/protocols/engine/say"
)

// Parse parses one of the declared commands, timers or goals; words[0] is its name. An error about a missing or unexpected field
// includes the usage.
func Parse(among []any, words []Word) (any, error) {
	names := make([]string, len(among))
	for i, c := range among {
		names[i] = Hyphens(KindOf(c))
	}
	i, err := pick("name", names, words)
	if err != nil {
		return nil, err
	}
	return parseForm(among[i], names[i], words[1:], true)
}

// ParseForm parses words into a copy of form, a struct that holds the defaults. Errors give the column, what and the field:
// "column 9: put: ttl: expected …".
func ParseForm(form any, what string, words []Word) (any, error) {
	return parseForm(form, what, words, false)
}

func parseForm(form any, what string, words []Word, showUsage bool) (any, error) {
	fs, err := fieldsToParse(form)
	if err != nil {
		return nil, err
	}
	hint := func() string {
		if !showUsage {
			return ""
		}
		return " (usage: " + usage(what, fs) + ")"
	}
	p := reflect.New(reflect.TypeOf(form)).Elem()
	p.Set(reflect.ValueOf(form))
	seen := make([]bool, len(fs))
	for _, w := range words {
		i := fieldFor(fs, seen, w)
		if i < 0 {
			return nil, say.Errorf("column %d: %s: %s%s", w.Column, what, unexpected(fs, seen, w), hint())
		}
		seen[i] = true
		if err := fs[i].set(p, i, fs[i].Resolve(w.Key, w.Value)); err != nil {
			return nil, say.Errorf("column %d: %s: %s: %w", w.Column, what, fs[i].Name, err)
		}
	}
	for i := range fs {
		if fs[i].needed() && !seen[i] {
			return nil, say.Errorf("%s: expected %s%s", what, fs[i].missing(fs), hint())
		}
	}
	return p.Interface(), nil
}

// fieldsToParse is Describe without the values, which parsing doesn't need. The result is shared.
func fieldsToParse(form any) ([]Field, error) {
	if _, own := form.(Record); !own && reflect.ValueOf(form).Kind() == reflect.Struct {
		return cachedFields(form)
	}
	return Describe(form)
}

// set parses a value into field i of form, which is addressable.
func (f *Field) set(form reflect.Value, i int, value string) error {
	r, ok := form.Interface().(Record)
	if !ok {
		return f.parse(form.Field(f.index), value)
	}
	r, err := r.With(i, value)
	if err == nil {
		form.Set(reflect.ValueOf(r))
	}
	return err
}

// fieldFor returns the index of the field that a word fills, or -1 if there is none left.
func fieldFor(fs []Field, seen []bool, w Word) int {
	if w.Key != "" {
		if i := FieldIndex(fs, w.Key); i >= 0 && !seen[i] && !fs[i].Arg {
			return i
		}
		return -1
	}
	for i := range fs {
		if fs[i].Arg && !seen[i] {
			return i
		}
	}
	return -1
}

// needed reports whether a line must give the field.
func (f *Field) needed() bool { return (f.Arg || f.Required) && !f.Optional }

// usage returns the syntax of a line: send VALUE [key=…].
func usage(name string, fs []Field) string {
	var args, keys string
	for i := range fs {
		word, list := fs[i].Name+"=…", &keys
		if fs[i].Arg {
			word, list = strings.Map(upper, fs[i].Name), &args
		}
		if !fs[i].needed() {
			word = "[" + word + "]"
		}
		*list += " " + word
	}
	return name + args + keys
}

// upper is unicode.ToUpper for ASCII, without the tables that would be in every WebAssembly module.
func upper(r rune) rune {
	if r >= 'a' && r <= 'z' {
		return r - 'a' + 'A'
	}
	return r
}

// missing describes an omitted required field for an error message. A string is described by its name, since its type says
// nothing.
func (f *Field) missing(fs []Field) string {
	switch n := nodeArgs(fs); {
	case !f.Arg:
		return f.Name + "="
	case len(f.OneOf) > 0:
		return OneOf(f.OneOf)
	case f.Type == "node" && n > 1:
		return say.Sprintf("%d nodes", n)
	case f.Type == "node":
		return "a node"
	case f.Type == f.Name || f.Type == "string":
		return article(f.Name)
	}
	return say.Sprintf("%s as %s", article(f.Type), f.Name)
}

// nodeArgs counts the positional fields that take a node.
func nodeArgs(fs []Field) (n int) {
	for i := range fs {
		if fs[i].Arg && fs[i].Type == "node" {
			n++
		}
	}
	return n
}

// unexpected explains why a word matches no field.
func unexpected(fs []Field, seen []bool, w Word) string {
	var keys []string
	names, spellings := keysOf(fs)
	for _, name := range names {
		keys = append(keys, name+"=")
	}
	got, hint := Quote(w.Value), ""
	if w.Key != "" {
		hint = suggest(misspelled(w.Key, spellings))
		switch i := FieldIndex(fs, w.Key); {
		case i >= 0 && seen[i]:
			return say.Sprintf("%s is given twice", fs[i].Name)
		case i >= 0:
			return say.Sprintf("write just %s, without %s=", got, Plain(w.Key))
		case len(names) > listMax:
			return unknown("field", w.Key, names, hint).Error()
		}
		got = Plain(w.Key) + "="
	} else if _, err := ParseID(w.Value); err == nil {
		switch n := nodeArgs(fs); n {
		case 0:
		case 1:
			return say.Sprintf("expected one node; put %s on a separate line", got)
		default:
			return say.Sprintf("expected %d nodes; put %s on a separate line", n, got)
		}
	}
	if len(keys) == 0 {
		return say.Sprintf("unexpected argument %s", got)
	}
	return say.Sprintf("expected %s, not %s%s", OneOf(keys), got, hint)
}
