package recording

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/history"
)

const (
	byteOrderMark = "\ufeff"
	lineMax       = 10 * TextMax // room for two strings of escapes
)

// Is reports whether a text is meant as a recording: its first line, after any comments, is "recording" and a number.
func Is(text string) bool {
	for line := range strings.Lines(strings.TrimPrefix(text, byteOrderMark)) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			rest, ok := strings.CutPrefix(line, "recording")
			version := strings.TrimLeft(rest, " \t")
			return ok && version != rest && '0' <= version[0] && version[0] <= '9'
		}
	}
	return false
}

// Parse reads a whole recording. Its errors are of type *engine.ProgramError, which has the line number.
func Parse(text string) (*Recording, error) {
	p, err := parse(text)
	if err != nil {
		return nil, err
	}
	if !p.ended {
		return nil, errorAt(max(p.line, 1), `the recording is truncated: its last line should be a time and "end"; copy the whole file again`)
	}
	return p.Recording, nil
}

// ParsePartial reads what a run has written so far, ignoring an unfinished last line. ended reports whether the end line was there.
func ParsePartial(text string) (r *Recording, ended bool, err error) {
	p, err := parse(text[:strings.LastIndexByte(text, '\n')+1])
	if err != nil {
		return nil, false, err
	}
	return p.Recording, p.ended, nil
}

// Until returns the recording up to and including a step.
func (r *Recording) Until(step int) (*Recording, error) {
	short := Recording{Header: r.Header, Hosts: r.Hosts, Steps: r.Steps[:step+1], End: r.Steps[step].At}
	return Parse(string(short.print(false)))
}

func errorAt(line int, text string) error { return &engine.ProgramError{Line: line, Text: text} }

type parser struct {
	*Recording
	fields
	line      int
	version   int
	header    int // lines of it that have been read
	events    int
	processes map[string]*process
	failed    bool
	ended     bool
}

// A process is the state of a host after the lines so far.
type process struct {
	started int // index of the step, or Pending
	running bool
	paused  bool // it can still have steps, because what it wrote before may be read later
}

func parse(text string) (*parser, error) {
	if len(text) > BytesMax {
		return nil, errorAt(1, say.Sprintf("the recording is larger than the limit of %d MiB; record a shorter run", BytesMax>>20))
	}
	p := &parser{Recording: &Recording{}, processes: map[string]*process{}}
	sends := min(strings.Count(text, " send "), MessagesMax) // an estimate, to avoid growing the slices
	p.Messages, p.Steps = make([]Message, 0, sends), make([]Step, 0, sends*3/2)
	for line := range strings.Lines(strings.TrimPrefix(text, byteOrderMark)) {
		if p.line++; len(line) > lineMax {
			return nil, errorAt(p.line, say.Sprintf("the line is longer than the limit of %d bytes", lineMax))
		}
		if p.words, p.err = engine.Words(strings.TrimRight(line, "\r\n")); len(p.words) > 0 {
			p.statement()
		}
		if len(p.words) > 0 {
			p.failf("unexpected %s at the end of the line", excerpt(p.words[0].Value))
		}
		if p.err != nil && !p.ended && !strings.HasSuffix(line, "\n") {
			return nil, errorAt(p.line, p.err.Error()+"; the recording may be truncated")
		}
		if p.err != nil {
			return nil, errorAt(p.line, p.err.Error())
		}
	}
	return p, nil
}

func (p *parser) statement() {
	header := [...]string{"recording", "name", "seed", "mode", "consistency"}
	if p.version == 2 {
		header[len(header)-1] = "checker"
	}
	switch first := p.words[0].Value; {
	case p.ended:
		p.failf("only comments can follow the end line")
	case p.header < len(header):
		p.headerLine(oneOf(&p.fields, "the header", header[p.header]))
		p.header++
	case first == "excerpt" && p.version == 2:
		p.excerptLine()
	case p.version == 2 && (first == Cite || p.Explanation.part(first) != nil):
		p.explanationLine()
	case first == "server" || first == "client":
		h := Host{Client: p.next("server or client") == "client", Name: p.next("a host name")}
		p.fail(checkNewHost(p.Hosts, h.Name, p.hostsMax()))
		p.Hosts, p.processes[h.Name] = append(p.Hosts, h), &process{started: Pending}
	case first != "" && '0' <= first[0] && first[0] <= '9':
		p.timedLine()
	default:
		p.event()
	}
}

// Consistencies lists the models that a recording can be checked against.
func Consistencies() []history.Consistency {
	return []history.Consistency{
		history.Linearizability, history.SequentialConsistency, history.CausalPlus, history.Causal, history.ReadYourWrites,
		history.MonotonicReads, history.MonotonicWrites, history.WritesFollowReads, history.ReadsConverged,
	}
}

func (p *parser) headerLine(keyword string) {
	switch keyword {
	case "recording":
		p.version = int(p.number("a version", "", 31))
		if p.version != 1 && p.version != 2 {
			p.failf("the recording has format %d, but this version of Quorumlab reads formats 1 and 2; update Quorumlab", p.version)
		}
	case "name":
		p.Test = p.next("the test's name")
	case "seed":
		p.Seed = p.number("a seed", "", 64)
	case "mode":
		p.Exact = oneOf(&p.fields, "a mode", "default", "exact") == "exact"
	case "consistency":
		p.Consistency = oneOf(&p.fields, "a consistency model", Consistencies()...)
	case "checker":
		p.Checker = p.filled("the checker's name")
	}
}

func (p *parser) excerptLine() {
	p.next("excerpt")
	if p.ExcerptOf > 0 || len(p.Hosts) > 0 || len(p.Steps) > 0 {
		p.failf("the excerpt line must directly follow the checker line")
	}
	p.ExcerptOf = int(p.number("a number of messages", "", 31))
	if p.ExcerptOf == 0 {
		p.failf("expected the number of messages in the whole run, not 0")
	}
}

func (p *parser) hostsMax() int {
	if p.version == 1 {
		return HostsMax
	}
	return HostsMax2
}

func (p *parser) timeMax() engine.Time {
	if p.version == 1 {
		return TimeMax
	}
	return TimeMax2
}

func (p *parser) timedLine() {
	at, err := engine.ParseTime(p.next("a time"))
	p.fail(err)
	kind := oneOf(&p.fields, "a step", Start, Receive, Wake, Retransmit, Refuse, Lose, Inject, Test, "end")
	switch last := p.lastStep(); {
	case last != nil && len(last.Events) == 0 && (last.Kind == Retransmit || last.Kind == Test):
		p.failf("the %s step on line %d has no event", string(last.Kind), last.Line)
	case at > p.timeMax():
		p.failf("the time is past the limit of %v", engine.Duration(p.timeMax()))
	case at < p.End || at == p.End && kind != "end":
		p.failf("expected a time after %s; the lines are out of order", string(appendTime(nil, p.End)))
	}
	if p.End = at; kind == "end" {
		p.endLine()
	} else {
		p.step(Step{At: at, Line: p.line, Kind: kind})
	}
}

func (p *parser) endLine() {
	p.ended = true
	if p.err != nil || len(p.words) == 0 || p.words[0].Key != "checksum" {
		return
	}
	if p.words[0].Value != checksum(p.print(false)) {
		p.failf("the checksum does not match, so the recording was edited or damaged; to open it anyway, delete the checksum from this line")
	}
	p.words = p.words[1:]
}
