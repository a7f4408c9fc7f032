package lab

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
)

const (
	stageBreak     = "----"
	generatorStart = "def scenario("

	expectedTest = "expected a test line, such as `test works 1 seeds 5`"
	testUsage    = `expected test NAME POINTS seeds N ["TITLE"] or test NAME POINTS search ["TITLE"]`
	alsoUsage    = `expected also seeds N, also search or also include LAB`
)

// secretShare is how many of a test's fixed seeds there are for each seed that is derived from the secret.
const secretShare = 4

// A parser reads the tests of a lab.
type parser struct {
	*Lab
	python   bool      // the lines so far are the shared functions
	includes []include // the parts that name another lab
}

// Parse reads a lab's checks. It does not compile the teacher's code, which needs a submission. Checks that include another lab's must
// go through [Expand] first. Errors are of type *scenario.Error.
func Parse(text string) (*Lab, error) {
	p, err := parse(text)
	if err != nil {
		return nil, err
	}
	if len(p.includes) > 0 {
		return nil, &scenario.Error{Line: p.includes[0].line, Text: "the checks of " + p.includes[0].lab + " are not available here"}
	}
	if p.fixedSeeds() {
		return p.Lab, p.repeatSecretly()
	}
	return p.Lab, nil
}

func parse(text string) (*parser, error) {
	lines := strings.Split(scenario.Text(text), "\n")
	p, first := &parser{Lab: &Lab{}}, codeEnd(lines)+1
	if first > 0 {
		p.Code = strings.Join(lines[:first-1], "\n") + "\n"
		p.shared = p.Code
	}
	if !strings.Contains("\n"+p.Code, "\nclass Check") {
		p.Code += "class Check:\n    pass\n"
	}
	for i := first; i < len(lines); i++ {
		if err := p.line(i+1, strings.TrimRight(lines[i], " \t")); err != nil {
			return nil, scenario.OnLine(i+1, err)
		}
	}
	if len(p.Checks) == 0 {
		return nil, &scenario.Error{Line: first + 1, Text: expectedTest}
	}
	for i, c := range p.Checks {
		for k, part := range c.parts() {
			if problem := p.incomplete(&part, i == 0 && k == 0); problem != "" {
				return nil, &scenario.Error{Line: part.Line, Text: "test " + c.Name + ": " + problem}
			}
		}
	}
	return p, nil
}

// codeEnd returns the index of the line that ends the teacher's code, or -1.
func codeEnd(lines []string) int {
	for i, line := range lines {
		if strings.TrimRight(line, " \t") == scenario.ProgramEnd {
			return i
		}
	}
	return -1
}

// onLine appends a line to code, after as many empty lines as make it line n.
func onLine(code string, n int, line string) string {
	return code + strings.Repeat("\n", max(n-1-strings.Count(code, "\n"), 0)) + line + "\n"
}

func (p *parser) line(n int, line string) error {
	if strings.HasPrefix(line, "test ") {
		return p.header(n, line)
	}
	comment, isComment := strings.CutPrefix(line, "#")
	if len(p.Checks) == 0 {
		p.python = p.python || startsPython(line)
		if p.python {
			p.shared = onLine(p.shared, n, line)
		} else if line != "" && !isComment {
			return say.Errorf("%s; the code above it ends with a line %s", expectedTest, scenario.ProgramEnd)
		}
		return nil
	}
	switch c := p.last(); {
	case line == "":
	case line == "also" || strings.HasPrefix(line, "also "):
		return p.also(n, line)
	case isComment && c.Scenario == "" && c.Generator == "":
		c.addComment(strings.TrimSpace(comment))
	case strings.HasPrefix(line, "branch "):
		return say.Errorf("a test can't have branches; write one test for each")
	case line == stageBreak:
		c.Stages = append(c.Stages, "")
	case len(c.Stages) > 0:
		c.Stages[len(c.Stages)-1] += line + "\n"
	case c.Generator != "" || c.Scenario == "" && startsPython(line):
		c.Generator = onLine(c.Generator, n, line)
	default:
		c.Scenario += line + "\n"
	}
	return nil
}

func startsPython(line string) bool {
	return strings.HasPrefix(line, "def ") || strings.HasPrefix(line, "import ") || strings.HasPrefix(line, "from ")
}

// last returns the part that is being read.
func (p *parser) last() *Check {
	c := &p.Checks[len(p.Checks)-1]
	if len(c.Also) > 0 {
		return &c.Also[len(c.Also)-1]
	}
	return c
}

func (p *parser) header(n int, line string) error {
	words, err := scenario.Words(line)
	if err != nil {
		return err
	}
	if len(words) < 4 {
		return say.Errorf(testUsage)
	}
	c, rest := Check{Name: words[1].String(), Line: n, Secret: words[3].String() == "secret"}, words[4:]
	if c.Points, err = number(words[2], "points", 0, pointsMax); err != nil {
		return err
	}
	if !c.Secret {
		if rest, err = p.method(&c, words[3:], testUsage); err != nil {
			return err
		}
	}
	switch c.Title = c.Name; {
	case len(rest) > 1:
		return say.Errorf("column %d: put the title in double quotes", rest[0].Column)
	case !scenario.IsBranchName(c.Name):
		return say.Errorf("column %d: expected a name of up to 40 lowercase letters, digits and hyphens, not %s", words[1].Column, words[1])
	case len(p.Checks) == checksMax:
		return say.Errorf("too many tests (limit %d)", checksMax)
	case p.fixedSeeds():
		return say.Errorf("the test with secret seeds must be the last")
	case len(rest) == 1:
		c.Title = rest[0].Value
	}
	for _, other := range p.Checks {
		if other.Name == c.Name {
			return say.Errorf("there is already a test %s on line %d", c.Name, other.Line)
		}
	}
	p.Checks = append(p.Checks, c)
	return nil
}

// also begins a further part of the last test.
func (p *parser) also(n int, line string) error {
	words, err := scenario.Words(line)
	if err != nil {
		return err
	}
	c := &p.Checks[len(p.Checks)-1]
	switch {
	case len(words) < 2:
		return say.Errorf(alsoUsage)
	case c.Secret:
		return say.Errorf("the test with secret seeds repeats the others, and has no further parts")
	case len(c.Also)+1 == partsMax:
		return say.Errorf("test %s has too many parts (limit %d)", c.Name, partsMax)
	}
	part := Check{Name: c.Name, Title: c.Title, Line: n}
	rest, err := p.method(&part, words[1:], alsoUsage)
	if err == nil && len(rest) > 0 {
		return say.Errorf("column %d: %s", rest[0].Column, alsoUsage)
	}
	c.Also = append(c.Also, part)
	return err
}

// method reads how a part is checked, and returns the words after that.
func (p *parser) method(c *Check, words []engine.Word, usage string) (rest []engine.Word, err error) {
	switch method := words[0].String(); {
	case method == "seeds" && len(words) > 1:
		c.Seeds, err = number(words[1], "seeds", 1, seedsMax)
		return words[2:], err
	case method == "include" && len(words) > 1:
		in, rest := readInclude(c.Line, words[1:])
		p.includes = append(p.includes, in)
		return rest, nil
	case method != "search":
		return nil, say.Errorf("column %d: %s", words[0].Column, usage)
	}
	return words[1:], nil
}

func number(w engine.Word, what string, least, most int) (int, error) {
	n, err := strconv.Atoi(w.String())
	if err != nil || n < least || n > most {
		return 0, say.Errorf("column %d: expected %d to %d %s, not %s", w.Column, least, most, what, w)
	}
	return n, nil
}

func (p *parser) incomplete(c *Check, first bool) string {
	borrowed := c.Secret || p.includeOn(c.Line) != nil
	switch {
	case first && (borrowed || c.Generator != ""):
		return "the page shows the first test's scenario, so write its lines out"
	case borrowed && (c.Scenario != "" || c.Generator != "" || len(c.Stages) > 0):
		return "it runs other tests, and can't have a scenario"
	case borrowed:
		return ""
	case !strings.Contains(c.Generator, "\n"+generatorStart) && !strings.HasPrefix(c.Scenario, "cluster "+scenario.Scripted):
		return "its scenario must start with `cluster " + scenario.Scripted + "`, or with `" + generatorStart + "):` to generate it"
	case c.Seeds > 0 && len(c.Stages) > 0:
		return "only a search has bounds below a " + stageBreak + " line"
	case c.Seeds == 0 && len(c.Stages) == 0:
		return "a search needs a " + stageBreak + " line, followed by its bounds"
	}
	for _, stage := range c.Stages[:max(len(c.Stages)-1, 0)] {
		if !strings.Contains("\n"+stage, "\nuntil ") {
			return "a search that another one continues needs an until line"
		}
	}
	return ""
}

// repeatSecretly gives the last test a part for each part of the others that has seeds.
func (p *parser) repeatSecretly() error {
	last := &p.Checks[len(p.Checks)-1]
	var parts []Check
	for _, c := range p.Checks[:len(p.Checks)-1] {
		for _, part := range c.parts() {
			if part.Seeds > 0 {
				part.Seeds, part.Also = (part.Seeds+secretShare-1)/secretShare, nil
				part.Advice = strings.TrimSpace("This is another run of the check \"" + c.Title + "\". " + part.Advice)
				parts = append(parts, part)
			}
		}
	}
	if len(parts) == 0 {
		return &scenario.Error{Line: last.Line, Text: "test " + last.Name + ": no other test has seeds, so there is nothing to repeat"}
	}
	last.Seeds, last.Scenario, last.Generator, last.Advice = parts[0].Seeds, parts[0].Scenario, parts[0].Generator, parts[0].Advice
	last.Added, last.Also = parts[0].Added, parts[1:]
	return nil
}
