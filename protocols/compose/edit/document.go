package edit

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

// A document is a parsed text, and the changes that are pending on it. Line numbers count from 1 and refer to the text as it was parsed.
type document struct {
	lines  []string
	script *scenario.Script
	plan   *plan.Plan

	dropped map[int]bool
	added   map[int][]string // by the line that they follow

	keys    map[*plan.Step]string // what keyIn has found out; nil until it is called
	keyless map[*plan.Step]bool   // the same for getsOnlyID

	patternsOf map[*plan.Part][]pattern // the tables that have been built
}

func parse(text string) (*document, error) {
	single := false // the text is about one engine
	script, err := scenario.Parse(text, compose.Lookup(func(name string) *engine.Protocol {
		single = name != scenario.System
		return nil
	}))
	if e, ok := err.(*scenario.Error); ok && single {
		return nil, &scenario.Error{Line: e.Line, Text: "expected a system line: the canvas edits systems, and the playground runs a single cluster"}
	}
	if err != nil {
		return nil, err
	}
	return &document{lines: strings.Split(scenario.Text(text), "\n"), script: script, plan: script.Cluster.Protocol.System.Plan.(*plan.Plan),
		dropped: map[int]bool{}, added: map[int][]string{}}, nil
}

// text is the text with the pending changes.
func (d *document) text() string {
	var lines []string
	for i, line := range d.lines {
		if !d.dropped[i+1] {
			lines = append(lines, line)
		}
		lines = append(lines, d.added[i+1]...)
	}
	return strings.Join(lines, "\n")
}

// declared converts a line number of the design, which counts from the system line.
func (d *document) declared(line int) int { return d.script.Cluster.Line + line }

func (d *document) insert(after int, lines ...string) {
	d.added[after] = append(d.added[after], lines...)
}

// drop removes a range of lines, except for blank ones and comments.
func (d *document) drop(first, last int) {
	for n := first; n <= last; n++ {
		if len(d.words(n)) > 0 {
			d.dropped[n] = true
		}
	}
}

func (d *document) words(n int) []engine.Word {
	words, _ := scenario.Words(d.lines[n-1]) // the text has parsed
	return words
}

func (d *document) verb(n int) string {
	if words := d.words(n); len(words) > 0 {
		return strings.ToLower(words[0].Value)
	}
	return ""
}

func (d *document) indent(n int) string {
	line := d.lines[n-1]
	return line[:len(line)-len(strings.TrimLeft(line, " \t"))]
}

// code is a line without its indentation and comment.
func (d *document) code(n int) string {
	line := d.lines[n-1]
	return strings.TrimSpace(line[:commentAt(line)])
}

// rewrite replaces the words of a line.
func (d *document) rewrite(n int, words []engine.Word) {
	line, texts := d.lines[n-1], make([]string, len(words))
	for i, w := range words {
		texts[i] = w.String()
	}
	end := len(strings.TrimRight(line[:commentAt(line)], " \t"))
	d.lines[n-1] = d.indent(n) + strings.Join(texts, " ") + line[end:]
}

// setCode replaces a line's code, and keeps its indentation and comment.
func (d *document) setCode(n int, code string) {
	d.lines[n-1] = strings.Replace(d.lines[n-1], d.code(n), code, 1)
}

// setWord replaces a line's word number i.
func (d *document) setWord(n, i int, value string) {
	words := d.words(n)
	words[i] = engine.Word{Value: value}
	d.rewrite(n, words)
}

// setOption gives a field a value on a line, in whichever spelling the line has it. An empty value removes it.
func (d *document) setOption(n int, f engine.Field, value string) {
	words := d.words(n)
	i := slices.IndexFunc(words, func(w engine.Word) bool { return w.Key != "" && engine.FieldIndex([]engine.Field{f}, w.Key) == 0 })
	switch word := (engine.Word{Key: f.Name, Value: value}); {
	case i < 0 && value == "":
		return
	case i < 0:
		words = append(words, word)
	case value == "":
		words = slices.Delete(words, i, i+1)
	default:
		words[i] = word
	}
	d.rewrite(n, words)
}

// commentAt returns where a line's comment starts, or the line's length.
func commentAt(line string) int {
	quoted := false
	for i := 0; i < len(line); i++ {
		switch c := line[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case c == '#' && !quoted && (i == 0 || line[i-1] == ' ' || line[i-1] == '\t'):
			return i
		}
	}
	return len(line)
}

// partLine is the line that declares a part.
func (d *document) partLine(p *plan.Part) int { return d.declared(d.plan.Design.Parts[p.Index].Line) }

// option returns the value of a key among some words, or "".
func option(words []engine.Word, key string) string {
	if i := slices.IndexFunc(words, func(w engine.Word) bool { return w.Key == key }); i >= 0 {
		return words[i].Value
	}
	return ""
}

// walk visits the steps of a block, and those inside them, in the order of their lines.
func walk(block []*plan.Step, visit func(*plan.Step)) {
	for _, s := range block {
		visit(s)
		walk(s.Body, visit)
		walk(s.Else, visit)
	}
}

// handlers lists a service's handlers. The visitors' audit is left out: it is no part of the design.
func handlers(s *plan.Service) (all []*plan.Step) {
	for _, h := range s.Steps {
		if (h.Verb == design.On || h.Verb == design.Every) && !(s.Visitors && plan.IsAudit(h.Target.Value)) {
			all = append(all, h)
		}
	}
	return all
}

// handlerName identifies a handler within its service: by its route, its queue, or "every".
func handlerName(h *plan.Step) string {
	if h.Verb == design.Every {
		return string(design.Every)
	}
	return h.Target.Value
}

// find returns the first step of a handler that matches, or nil.
func find(h *plan.Step, matches func(*plan.Step) bool) (found *plan.Step) {
	if h == nil {
		return nil
	}
	walk(h.Body, func(s *plan.Step) {
		if found == nil && matches(s) {
			found = s
		}
	})
	return found
}

// visitors returns the first population of visitors, or nil.
func (d *document) visitors() *plan.Service {
	if i := slices.IndexFunc(d.plan.Services, func(s *plan.Service) bool { return s.Visitors }); i >= 0 {
		return d.plan.Services[i]
	}
	return nil
}
