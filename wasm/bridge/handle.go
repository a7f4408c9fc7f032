package bridge

import (
	"errors"
	"runtime"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

const (
	sessionsMax = 64      // of one page
	budgetMax   = 20_000  // events that one request may compute
	budgetUsual = 2_000   // when it does not say
	requestMax  = 1 << 20 // bytes
)

// A Bridge answers the requests of one page. It is used by one goroutine at a time.
type Bridge struct {
	protocols []*engine.Protocol
	sessions  map[string]*session
	rooms     map[string]*room
	surveys   map[string]surveyOf // by session; one outlives the reopening of its session
	verbs     map[string]Verb     // that only this module has
	bulkOf    func(*session) summarizer

	sessionVerb func(d *doc, s *session, verb string, args []string, body string) (handled bool, err error) // nil if it has none
}

// New is a bridge to those protocols.
func New(protocols []*engine.Protocol) *Bridge {
	return &Bridge{protocols: protocols, sessions: map[string]*session{}, rooms: map[string]*room{}, surveys: map[string]surveyOf{}}
}

// With has the bridge answer some verbs besides.
func (b *Bridge) With(verbs map[string]Verb) *Bridge {
	b.verbs = verbs
	return b
}

func (b *Bridge) lookup(name string) *engine.Protocol {
	for _, p := range b.protocols {
		if p.Name == name {
			return p
		}
	}
	return nil
}

// Handle answers one request with one JSON object; see the package comment. It never panics: a fault of ours is answered
// as an error with its stack.
func (b *Bridge) Handle(request []byte) (answer []byte) {
	d := &doc{b: make([]byte, 0, 4096)}
	defer func() {
		switch r := recover().(type) {
		case nil:
		case *engine.ProgramError: // from a goal
			answer = d.failure(r)
		default:
			stack := make([]byte, 64<<10)
			answer = d.failure(say.Errorf("internal error in the simulator: %v\n%s", r, stack[:runtime.Stack(stack, false)]))
		}
	}()
	most := requestMax
	if strings.HasPrefix(string(request[:min(len(request), 5)]), "fold ") {
		most = foldMax
	} else if b.lookup(scenario.Recordings) != nil {
		most += scenario.RecordingMax
	}
	if len(request) > most {
		return d.failure(say.Errorf("the request is too large: %d bytes (limit %d)", len(request), most))
	}
	line, body, _ := strings.Cut(string(request), "\n")
	words := strings.Fields(line)
	if len(words) == 0 {
		return d.failure(errors.New("the request is empty"))
	}
	d.open('{')
	if err := b.answer(d, words[0], words[1:], body); err != nil {
		return d.failure(err)
	}
	d.close('}')
	return d.b
}

// failure replaces the response with an error.
func (d *doc) failure(err error) []byte {
	d.b, d.more = d.b[:0], false
	d.object(func() {
		d.key("error")
		d.object(func() {
			line, text := 0, err.Error()
			if at := placeOf(err); at != nil {
				line, text = at.Line, at.Text
			}
			d.kint("line", int64(line))
			d.kstr("text", text)
		})
	})
	return d.b
}

// placeOf is the error in a scenario that an error is, or wraps; nil for none. errors.As does it for all types there are, and would be
// a part of every module's size.
func placeOf(err error) *scenario.Error {
	switch e := err.(type) {
	case *scenario.Error:
		return e
	case *engine.ProgramError:
		return &scenario.Error{Line: e.Line, Column: e.Column, Text: engine.Plain(e.Text)}
	case interface{ Unwrap() []error }:
		for _, of := range e.Unwrap() {
			if at := placeOf(of); at != nil {
				return at
			}
		}
	}
	return nil
}

func (b *Bridge) answer(d *doc, verb string, args []string, body string) error {
	switch verb {
	case "list":
		d.klist("protocols", func() {
			for _, p := range b.protocols {
				d.object(func() {
					d.kstr("name", p.Name)
					d.kstr("title", p.Title)
				})
			}
		})
		return nil
	case "declare":
		if len(args) != 1 || b.lookup(args[0]) == nil {
			return say.Errorf("declare: expected the name of a protocol in this module")
		}
		d.key("decl")
		d.declare(b.lookup(args[0]))
		return nil
	case "check":
		_, err := scenario.Parse(body, b.lookup)
		return err
	case "others":
		return b.others(d, args, body)
	case "open", "join", "attempt":
		return b.openSession(d, verb, args, body)
	case "room", "fold", "try", "shown", "tables", "leave":
		return b.answerRoom(d, verb, args, body)
	}
	if own := b.verbs[verb]; own != nil {
		members, err := own(args, body)
		d.b = append(d.b, members...)
		return err
	}
	if len(args) == 0 {
		return say.Errorf("%s: expected a session", verb)
	}
	s := b.sessions[args[0]]
	if s == nil {
		return say.Errorf("%s: unknown session %s", verb, engine.Quote(args[0]))
	}
	if verb == "close" {
		delete(b.sessions, args[0])
		b.dropSurvey(args[0])
		return nil
	}
	if d.protocol = s.script.Cluster.Protocol; d.protocol.Recorded != nil && needsCode(verb) {
		return sim.ErrReadOnly
	}
	if verb == "survey" {
		return b.survey(d, args[0], args[1:])
	}
	if b.sessionVerb != nil {
		if handled, err := b.sessionVerb(d, s, verb, args[1:], body); handled {
			return err
		}
	}
	return s.answer(d, verb, args[1:], strings.TrimRight(body, "\n"))
}

func (b *Bridge) openSession(d *doc, verb string, args []string, body string) error {
	if len(args) == 0 {
		return say.Errorf("%s: expected a session", verb)
	}
	if _, ok := b.sessions[args[0]]; !ok && len(b.sessions) >= sessionsMax {
		return say.Errorf("%s: too many sessions on this page (limit %d)", verb, sessionsMax)
	}
	budget, err := budgetOf(args[1:])
	if err != nil {
		return err
	}
	var s *session
	switch verb {
	case "join":
		s, err = b.join(args)
	case "attempt":
		s, err = b.attempt(args, body)
	default:
		s, err = newSession(body, b.lookup)
	}
	if err != nil {
		return err
	}
	s.bulkOf, d.protocol = b.bulkOf, s.script.Cluster.Protocol
	if err := s.begin(args); err != nil {
		return err
	}
	b.sessions[args[0]] = s
	d.key("decl")
	d.declare(s.script.Cluster.Protocol)
	if s.shows != nil {
		s.run(d, s.rec.Head().Count())
		return nil
	}
	return s.goOn(d, budget)
}

// budgetOf reads events=N among the arguments.
func budgetOf(args []string) (int, error) {
	return option(args, "events=", 1, budgetMax, budgetUsual)
}

// option reads a number that may stand among the arguments.
func option(args []string, name string, least, most, usual int) (int, error) {
	for _, a := range args {
		if v, ok := strings.CutPrefix(a, name); ok {
			n, err := strconv.Atoi(v)
			if err != nil || n < least || n > most {
				return 0, say.Errorf("expected %s%d to %d, not %s", name, least, most, engine.Quote(v))
			}
			return n, nil
		}
	}
	return usual, nil
}

// eventOf reads an event's number.
func eventOf(args []string, i int) (sim.EventID, error) {
	n, err := numberOf(args, i)
	return sim.EventID(min(n, 1<<31)), err
}

func numberOf(args []string, i int) (int64, error) {
	if i < len(args) {
		if n, err := strconv.ParseInt(args[i], 10, 64); err == nil && n >= 0 {
			return n, nil
		}
	}
	return 0, say.Errorf("expected a number as argument %d", i+1)
}
