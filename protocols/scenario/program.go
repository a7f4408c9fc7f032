package scenario

import (
	"strings"

	"quorumlab/protocols/engine"
)

// Scripted is the name of every protocol that a user's program declares, as in `cluster script`. To accept programs, a lookup
// function returns the language under this name: see package script.
const Scripted = "script"

// ProgramEnd is the line between a program and its scenario. The program comes first, so that it keeps its line numbers.
const ProgramEnd = "===="

// CutProgram splits a text into its program and its scenario. A text has a program if it does not start with a cluster line, and has
// a [ProgramEnd] line or a class. Otherwise program is "". The text must have LF line endings (see [Text]).
func CutProgram(text string) (program, scenario string) {
	begun, class, at := false, false, 0
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		switch {
		case len(words) == 0 || line[0] == '#':
		case !begun && words[0] == "cluster" && !strings.HasPrefix(strings.Join(words[1:], ""), "="):
			return "", text
		case len(words) == 1 && words[0] == ProgramEnd && line[0] == '=':
			return text[:at] + "\n"[min(at, 1):], text[at+len(line):]
		default:
			begun, class = begun || words[0][0] != '#', class || strings.HasPrefix(line, "class ")
		}
		at += len(line)
	}
	if class {
		return strings.TrimSuffix(text, "\n") + "\n", ""
	}
	return "", text
}

// Preamble returns what precedes every scenario of a protocol: its program and the [ProgramEnd] line, or "" if it has no program.
func Preamble(p *engine.Protocol) string {
	if p.Program == nil || p.Program.Source == "" {
		return ""
	}
	return p.Program.Source + ProgramEnd + "\n"
}

// program compiles the program of a text, if it has one, and makes it the only protocol that the cluster line can name. It returns the
// scenario, and the number of lines above it.
func (p *parser) program(text string) (scenario string, above int, err error) {
	source, scenario := CutProgram(text)
	if source == "" {
		return text, 0, nil
	}
	protocol := p.lookup(Scripted)
	if protocol == nil || protocol.Program == nil {
		return "", 0, errorAt(1, 0, "the text starts with a program, but programs can't be run here%s", replacedBy(protocol, Scripted))
	}
	if protocol.Program.Source != source {
		if protocol, err = protocol.Program.Compile(source); err != nil {
			return "", 0, programError(err)
		}
	}
	p.lookup = func(string) *engine.Protocol { return protocol }
	if strings.TrimSpace(scenario) == "" {
		scenario = protocol.Program.Scenario
	}
	return scenario, strings.Count(source, "\n") + 1, nil
}

// programError gives an error in a program its line and column.
func programError(err error) *Error {
	if e, ok := err.(*engine.ProgramError); ok {
		lines := strings.Split(e.Text, "\n") // one for each error
		for i := range lines {
			lines[i] = engine.Plain(lines[i])
		}
		return &Error{e.Line, e.Column, strings.Join(lines, "\n")}
	}
	return placed(1, err)
}

// checkProgram rejects a cluster line that names the language without a program, or another protocol below a program.
func checkProgram(p *engine.Protocol, name engine.Word) error {
	switch {
	case p.Program == nil:
	case p.Program.Source == "":
		return wrong(name, "%s needs a program: put it first, followed by a line %s", Scripted, ProgramEnd)
	case name.Value != Scripted:
		return wrong(name, "expected %s below a program, not %s", Scripted, name)
	}
	return nil
}
