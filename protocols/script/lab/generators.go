package lab

import (
	"errors"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
)

// generator returns a compiled generator.
func (g *Grading) generator(source string) (func(engine.Generated) error, error) {
	if g.generators == nil {
		g.generators = map[string]func(engine.Generated) error{}
		_ = g.compile(g.lab.allGenerators()) // an error belongs to one check, and shows when its generator is compiled alone
	}
	if g.generators[source] == nil {
		if err := g.compile(overlay(g.lab.shared, source), map[string]string{source: "scenario"}); err != nil {
			return nil, err
		}
	}
	return g.generators[source], nil
}

// compile compiles a module with some generators. names has the function of each, by its source.
func (g *Grading) compile(code string, names map[string]string) error {
	generate, err := g.protocol.Program.Generator(code)
	if err != nil {
		return inGenerator(code, err)
	}
	for source, name := range names {
		g.generators[source] = func(run engine.Generated) error { return inGenerator(code, generate(name, run)) }
	}
	return nil
}

// allGenerators returns one module with the shared code, which is slow to compile, and every generator that defines no other name.
func (l *Lab) allGenerators() (code string, names map[string]string) {
	code, names = l.shared, map[string]string{}
	for _, c := range l.Checks {
		for _, part := range c.parts() {
			if source := part.Generator; names[source] == "" && isOneFunction(source) && linesAbove(source) >= strings.Count(code, "\n") {
				names[source] = "scenario_on_line_" + strconv.Itoa(linesAbove(source)+1)
				code = overlay(code, strings.Replace(source, generatorStart, "def "+names[source]+"(", 1))
			}
		}
	}
	return code, names
}

func linesAbove(generator string) int { return len(generator) - len(strings.TrimLeft(generator, "\n")) }

func isOneFunction(generator string) bool {
	body, ok := strings.CutPrefix(strings.TrimLeft(generator, "\n"), generatorStart)
	for _, line := range strings.Split(body, "\n")[1:] {
		ok = ok && (line == "" || strings.ContainsAny(line[:1], " \t#"))
	}
	return ok
}

// overlay returns the shared code followed by a generator, which stays on its lines.
func overlay(shared, generator string) string {
	return shared + generator[strings.Count(shared, "\n"):]
}

// inGenerator turns an error on a line of a generator into one that quotes the line.
func inGenerator(code string, err error) error {
	e, ok := errors.AsType[*engine.ProgramError](err)
	if !ok {
		return err
	}
	if lines := strings.Split(code, "\n"); e.Line >= 1 && e.Line <= len(lines) {
		return &lineError{strings.TrimSpace(lines[e.Line-1]), e.Text}
	}
	return errors.New(e.Text)
}
