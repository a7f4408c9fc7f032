package phrase

import (
	"reflect"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// arguments are the fields of a command, sorted by the part that they play in a sentence.
type arguments struct {
	object  string // "x=9"
	field   string // the name of the field that the object comes from
	phrases string // "to n1 at QUORUM"
	options string // "ttl 30s, noreply"
	label   bool   // the object is the command's own label
}

var (
	prepositions = []string{"at", "by", "for", "from", "to", "with"}
	neverObjects = []string{"count", "how", "priority", "share", "tell", "times"}
	numbered     = []string{"event", "packet", "partition", "revision", "slot"} // a bare number would not say what it is
)

func argumentsOf(command any) (a arguments) {
	if l, ok := command.(engine.Labeler); ok {
		return arguments{object: engine.Plain(l.Label()), label: true}
	}
	words, err := engine.Words(engine.Print(command))
	if err != nil {
		return a
	}
	bare := bareFields(command)
	for i, w := range words[1:] {
		field, value := w.Key, engine.Plain(w.Value)
		if field == "" && i < len(bare) {
			field = bare[i]
		}
		a.add(name(command), field, value)
	}
	return a
}

func (a *arguments) add(verb, field, value string) {
	keyed := a.field == "key" || a.field == "row"
	switch {
	case value == "":
	case field == "consistency" || field == "server":
		a.phrases = join(a.phrases, "at", value)
	case slices.Contains(prepositions, field):
		a.phrases = join(a.phrases, field, value)
	case field == "":
		a.object = join(a.object, value)
	case keyed && (field == "value" || field == "body"):
		a.object += "=" + value
	case keyed && field == "column":
		a.object += "." + value
	case keyed && field == "item" && verb == "remove":
		a.object, a.field = value+" from "+a.object, field
	case keyed && field == "item":
		a.object, a.field = value+" to "+a.object, field
	case a.object == "" && slices.Contains(numbered, field):
		a.object, a.field = field+" "+value, field
	case a.object == "" && value != "true" && !slices.Contains(neverObjects, field):
		a.object, a.field = value, field
	default:
		if a.options != "" {
			a.options += ", "
		}
		a.options += strings.TrimSuffix(field+" "+value, " true")
	}
}

// bareFields returns the names of the fields that a line gives without their names, in order.
func bareFields(command any) (names []string) {
	t := reflect.Indirect(reflect.ValueOf(command)).Type()
	if t.Kind() != reflect.Struct {
		return nil
	}
	for i := range t.NumField() {
		if f := t.Field(i); f.Tag.Get("arg") != "" {
			names = append(names, engine.Hyphens(f.Name))
		}
	}
	return names
}

// isNumber reports whether a word is an integer, or empty.
func isNumber(word string) bool { return strings.Trim(word, "-0123456789") == "" }

// join puts spaces between the words that are not empty.
func join(words ...string) string {
	return strings.Join(slices.DeleteFunc(words, func(w string) bool { return w == "" }), " ")
}
