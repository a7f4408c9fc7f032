package lesson

import (
	"cmp"
	"errors"
	"reflect"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/protocols/engine"
)

// depthMax is how deep the YAML of a lesson may be nested: twice what the parts below need.
const depthMax = 10

// decode reads YAML that begins at a line of the file into the struct to, and tells all that is not as its fields say: a key
// that is none of them, one that is missing, and a value of another kind. The tag `yaml:"name,optional"` is for a key that
// may be left out.
func (p *parser) decode(line int, text string, to any) bool {
	if p.lesson.Custom {
		text = p.quoteProse(text)
	}
	var doc yaml.Node
	if err := yaml.Unmarshal([]byte(strings.Repeat("\n", line-1)+text), &doc); err != nil {
		p.yamlProblem(line, text, err)
		return false
	}
	before := len(p.problems)
	if len(doc.Content) != 1 {
		p.problem(line, "expected keys and values")
		return false
	}
	p.fill(doc.Content[0], reflect.ValueOf(to).Elem(), 0)
	return len(p.problems) == before
}

var yamlLine = regexp.MustCompile(`^yaml: (?:line (\d+): )?(?s:(.*))$`)

// yamlError takes the line out of an error of the YAML package.
func yamlError(err error, line int) (int, string) {
	var typed *yaml.TypeError
	text := err.Error()
	if errors.As(err, &typed) && len(typed.Errors) > 0 {
		text = "yaml: " + typed.Errors[0]
	}
	m := yamlLine.FindStringSubmatch(text)
	if m == nil {
		return line, text
	}
	if n, err := strconv.Atoi(m[1]); err == nil {
		line = n
	}
	return line, m[2]
}

var (
	textType     = reflect.TypeFor[Text]()
	linesType    = reflect.TypeFor[Lines]()
	slidersType  = reflect.TypeFor[Sliders]()
	searchesType = reflect.TypeFor[Searches]()
	switchesType = reflect.TypeFor[Switches]()
)

// fill sets to from the node.
func (p *parser) fill(n *yaml.Node, to reflect.Value, depth int) {
	switch {
	case depth > depthMax:
		p.problem(n.Line, "YAML is nested more than %d levels deep", depthMax)
	case n.Kind == yaml.AliasNode || n.Anchor != "":
		p.problem(n.Line, "YAML anchors and aliases are not allowed")
	case to.Type() == textType:
		p.text(n, to.Addr().Interface().(*Text))
	case to.Type() == linesType && n.Kind == yaml.ScalarNode, (to.Type() == slidersType || to.Type() == switchesType || to.Type() == searchesType) && n.Kind == yaml.MappingNode:
		to.Set(reflect.MakeSlice(to.Type(), 1, 1))
		p.fill(n, to.Index(0), depth+1)
	case to.Kind() == reflect.Pointer:
		to.Set(reflect.New(to.Type().Elem()))
		p.fill(n, to.Elem(), depth+1)
	case to.Kind() == reflect.Slice:
		p.list(n, to, depth)
	case to.Kind() == reflect.Struct:
		p.keys(n, to, depth)
	case to.Kind() == reflect.Map:
		p.entries(n, to, depth)
	default:
		p.scalar(n, to)
	}
}

// entries fills a map whose keys are strings. A key without any entries below it leaves the map empty.
func (p *parser) entries(n *yaml.Node, to reflect.Value, depth int) {
	if n.Kind != yaml.MappingNode && n.Tag != "!!null" {
		p.problem(n.Line, "expected keys and values, not %s", shown(n))
		return
	}
	to.Set(reflect.MakeMap(to.Type()))
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, value := reflect.ValueOf(n.Content[i].Value), reflect.New(to.Type().Elem()).Elem()
		if to.MapIndex(key).IsValid() {
			p.problem(n.Content[i].Line, "duplicate key %q", key)
		}
		p.fill(n.Content[i+1], value, depth+1)
		to.SetMapIndex(key, value)
	}
}

func (p *parser) text(n *yaml.Node, to *Text) {
	if n.Kind != yaml.ScalarNode || strings.TrimSpace(n.Value) == "" {
		p.problem(n.Line, "expected a non-empty string")
		return
	}
	if n.Style == 0 && numberSign.MatchString(n.LineComment) && p.inHead {
		p.problem(n.Line, "YAML reads %s as a comment; put the value in quotes", n.LineComment)
	}
	*to = Text{Source: strings.TrimSpace(n.Value), Line: n.Line}
}

func (p *parser) scalar(n *yaml.Node, to reflect.Value) {
	err := errors.New("no scalar")
	if n.Kind == yaml.ScalarNode {
		err = n.Decode(to.Addr().Interface())
	}
	if err == nil {
		return
	}
	switch to.Kind() {
	case reflect.Bool:
		p.problem(n.Line, "expected true or false, not %s", shown(n))
	case reflect.Int:
		p.problem(n.Line, "expected a whole number, not %s", shown(n))
	case reflect.Float64:
		p.problem(n.Line, "expected a number, not %s", shown(n))
	default:
		panic("lesson: no such kind of value: " + to.Kind().String())
	}
}

func shown(n *yaml.Node) string {
	switch n.Kind {
	case yaml.ScalarNode:
		return strconv.Quote(n.Value)
	case yaml.SequenceNode:
		return "a list"
	}
	return "keys and values"
}

func (p *parser) list(n *yaml.Node, to reflect.Value, depth int) {
	if n.Kind != yaml.SequenceNode {
		p.problem(n.Line, "expected a list, as in [a, b], not %s", shown(n))
		return
	}
	to.Set(reflect.MakeSlice(to.Type(), len(n.Content), len(n.Content)))
	for i, c := range n.Content {
		p.fill(c, to.Index(i), depth+1)
	}
}

// keys fills a struct, and says which of its keys are missing and which are not its own.
func (p *parser) keys(n *yaml.Node, to reflect.Value, depth int) {
	if n.Kind != yaml.MappingNode {
		p.problem(n.Line, "expected keys and values, not %s", shown(n))
		return
	}
	known, names := fields(to)
	seen, lenient := map[string]bool{}, p.lesson.Custom && p.inHead && depth == 0
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, value := n.Content[i], n.Content[i+1]
		f, ok := known[key.Value]
		switch {
		case !ok && lenient && foreignKey.MatchString(key.Value):
		case !ok:
			p.problem(key.Line, "unknown key %q%s", key.Value, cmp.Or(engine.DidYouMean(key.Value, names), "; expected one of "+strings.Join(names, ", ")))
		case seen[key.Value]:
			p.problem(key.Line, "duplicate key %q", key.Value)
		default:
			seen[key.Value] = true
			p.fill(value, f.value, depth+1)
		}
	}
	for _, name := range names {
		if !seen[name] && !known[name].optional && !lenient {
			p.problem(n.Line, "missing key %q", name)
		}
	}
}

type field struct {
	value    reflect.Value
	optional bool
}

// fields are the keys of a struct, and those of the structs embedded in it.
func fields(to reflect.Value) (map[string]field, []string) {
	known, names := map[string]field{}, []string(nil)
	for i := range to.NumField() {
		name, how, _ := strings.Cut(to.Type().Field(i).Tag.Get("yaml"), ",")
		switch {
		case how == "inline":
			inner, more := fields(to.Field(i))
			for _, name := range more {
				known[name] = inner[name]
			}
			names = append(names, more...)
		case name != "" && name != "-":
			known[name] = field{to.Field(i), how == "optional"}
			names = append(names, name)
		}
	}
	return known, names
}
