package lab

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
)

// includeDepthMax is the length of the longest chain of labs that include each other.
const includeDepthMax = 4

// An include is a part of a test that stands for the tests of another lab.
type include struct {
	line   int
	lab    string
	except []string
}

// readInclude reads LAB [except TEST…], and returns the words after that.
func readInclude(line int, words []engine.Word) (in include, rest []engine.Word) {
	in, rest = include{line: line, lab: words[0].Value}, words[1:]
	if len(rest) > 0 && rest[0].String() == "except" {
		for rest = rest[1:]; len(rest) > 0 && !rest[0].Quoted; rest = rest[1:] {
			in.except = append(in.except, rest[0].Value)
		}
	}
	return in, rest
}

func (p *parser) includeOn(line int) *include {
	if i := slices.IndexFunc(p.includes, func(in include) bool { return in.line == line }); i >= 0 {
		return &p.includes[i]
	}
	return nil
}

// Expand returns a lab's checks with the included labs written out. read returns the checks of a lab by its name.
// Errors are of type *scenario.Error.
func Expand(text string, read func(lab string) (string, error)) (string, error) {
	return expand(text, read, 1)
}

func expand(text string, read func(string) (string, error), depth int) (string, error) {
	p, err := parse(text)
	if err != nil || len(p.includes) == 0 {
		return text, err
	}
	lines := strings.Split(scenario.Text(text), "\n")
	end, first := codeEnd(lines), p.Checks[0].Line-1
	code, shared := strings.Join(lines[:max(end, 0)], "\n")+"\n", strings.Join(lines[end+1:first], "\n")+"\n"
	for _, in := range p.includes {
		theirs, err := in.load(read, depth)
		if err != nil {
			return "", scenario.OnLine(in.line, say.Errorf("include %s: %v", engine.Plain(in.lab), err))
		}
		code, shared = withoutRedefined(theirs.code, code)+code, withoutRedefined(theirs.shared, shared)+shared
		lines[in.line-1] = "also " + theirs.parts
		if i := slices.IndexFunc(p.Checks, func(c Check) bool { return c.Line == in.line }); i >= 0 {
			c := p.Checks[i]
			method, rest, _ := strings.Cut(theirs.parts, "\n")
			lines[in.line-1] = say.Sprintf("test %s %d %s %s\n%s", c.Name, c.Points, method, strconv.Quote(c.Title), rest)
		}
	}
	return code + scenario.ProgramEnd + "\n" + shared + strings.Join(lines[first:], "\n"), nil
}

// included is another lab's checks, as text.
type included struct {
	code, shared string
	parts        string // without the word "also" before the first
}

func (in include) load(read func(string) (string, error), depth int) (*included, error) {
	if depth == includeDepthMax {
		return nil, say.Errorf("labs include each other more than %d deep, or in a cycle", includeDepthMax)
	}
	text, err := read(in.lab)
	if err == nil {
		text, err = expand(text, read, depth+1)
	}
	if err != nil {
		return nil, err
	}
	p, err := parse(text)
	if err != nil {
		return nil, err
	}
	for _, name := range in.except {
		if !slices.ContainsFunc(p.Checks, func(c Check) bool { return c.Name == name }) {
			return nil, say.Errorf("it has no test %s", engine.Quote(name))
		}
	}
	var parts []string
	for _, c := range p.Checks {
		if c.Secret || slices.Contains(in.except, c.Name) {
			continue
		}
		for _, part := range c.parts() {
			part.Advice = "This is the check \"" + c.Title + "\" of the lab " + in.lab + ". " + citing(in.lab, part.Advice)
			parts = append(parts, part.text())
		}
	}
	if len(parts) == 0 {
		return nil, say.Errorf("no test is left")
	}
	lines := strings.Split(scenario.Text(text), "\n")
	end := codeEnd(lines)
	return &included{
		code:   strings.Join(lines[:max(end, 0)], "\n") + "\n\n",
		shared: strings.Join(lines[end+1:p.Checks[0].Line-1], "\n") + "\n",
		parts:  strings.Join(parts, "\nalso "),
	}, nil
}

// text writes a part out, from its method on.
func (c *Check) text() string {
	text := "search"
	if c.Seeds > 0 {
		text = "seeds " + strconv.Itoa(c.Seeds)
	}
	if c.Added != "" {
		text += "\n# " + c.Added
	}
	text += "\n# " + strings.TrimSpace(c.Advice) + "\n" + c.Scenario + strings.TrimLeft(c.Generator, "\n")
	for _, stage := range c.Stages {
		text += stageBreak + "\n" + stage
	}
	return text
}

// withoutRedefined returns code without the top-level functions and classes that later code defines too.
func withoutRedefined(code, later string) string {
	redefined := map[string]bool{}
	for line := range strings.Lines(later) {
		redefined[definedName(line)] = true
	}
	var kept strings.Builder
	dropping := false
	for line := range strings.Lines(code) {
		if !strings.ContainsAny(line[:1], " \t\n") {
			name := definedName(line)
			dropping = name != "" && redefined[name]
		}
		if !dropping {
			kept.WriteString(line)
		}
	}
	return kept.String()
}

// definedName returns the name of the top-level function or class that a line begins, or "".
func definedName(line string) string {
	keyword, rest, _ := strings.Cut(line, " ")
	if end := strings.IndexAny(rest, "(:"); end > 0 && (keyword == "def" || keyword == "class") {
		return strings.TrimSpace(rest[:end])
	}
	return ""
}
