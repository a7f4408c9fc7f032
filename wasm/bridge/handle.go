package bridge

import (
	"errors"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

const (
	sessionsMax = 64      // of one page
	budgetMax   = 20_000  // events that one request may compute
	budgetUsual = 2_000   // when it does not say
	requestMax  = 1 << 20 // bytes
	bufferMax   = 1 << 20 // bytes of a response whose memory is kept for the next
)

// A Bridge answers the requests of one page. It is used by one goroutine at a time.
type Bridge struct {
	protocols []*engine.Protocol
	sessions  map[string]*session
	rooms     map[string]*room
	surveys   map[string]surveyOf // by session; one outlives the reopening of its session
	services  []schema.Service
	verbs     map[string]Verb // that only this module has
	bulkOf    func(*session) summarizer

	sessionVerb func(*session, *schema.Request) (schema.Response, error) // nil if it has none; returns nil for other verbs
	buffer      []byte                                                   // reused for encoding
}

// New is a bridge to those protocols.
func New(protocols []*engine.Protocol) *Bridge {
	b := &Bridge{protocols: protocols, sessions: map[string]*session{}, rooms: map[string]*room{}, surveys: map[string]surveyOf{}}
	b.services = []schema.Service{schema.ServeModule(module{b}), schema.ServeRoom(rooms{b})}
	return b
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
	req := &schema.Request{}
	defer func() {
		switch r := recover().(type) {
		case nil:
		case *engine.ProgramError: // from a goal
			answer = failure(req, r)
		default:
			stack := make([]byte, 64<<10)
			answer = failure(req, say.Errorf("internal error in the simulator: %v\n%s", r, stack[:runtime.Stack(stack, false)]))
		}
	}()
	most := requestMax
	if strings.HasPrefix(string(request[:min(len(request), 5)]), "fold ") {
		most = foldMax
	} else if b.lookup(scenario.Recordings) != nil {
		most += scenario.RecordingMax
	}
	if len(request) > most {
		return failure(req, say.Errorf("the request is too large: %d bytes (limit %d)", len(request), most))
	}
	line, body, _ := strings.Cut(string(request), "\n")
	words := strings.Fields(line)
	if len(words) == 0 {
		return failure(req, errors.New("the request is empty"))
	}
	req.Verb, req.Args, req.Body = words[0], words[1:], body
	response, err := b.dispatch(req)
	if err != nil {
		return failure(req, err)
	}
	w := schema.NewWriter(b.buffer, req.Names)
	response.Encode(w, "")
	if len(w.Bytes()) > bufferMax {
		return w.Bytes()
	}
	b.buffer = w.Bytes()
	return slices.Clone(b.buffer)
}

// failure returns the response to a request that failed.
func failure(r *schema.Request, err error) []byte {
	refusal := schema.Refusal{Text: err.Error()}
	if at := placeOf(err); at != nil {
		refusal = schema.Refusal{Line: at.Line, Text: at.Text}
	}
	return schema.Marshal(&schema.Failure{Error: refusal}, r.Names)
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

// momentOf reads the arguments K T.
func momentOf(args []string) (sim.EventID, engine.Time, error) {
	k, err := eventOf(args, 0)
	if err != nil {
		return 0, 0, err
	}
	t, err := numberOf(args, 1)
	return k, engine.Time(t), err
}

func numberOf(args []string, i int) (int64, error) {
	if i < len(args) {
		if n, err := strconv.ParseInt(args[i], 10, 64); err == nil && n >= 0 {
			return n, nil
		}
	}
	return 0, say.Errorf("expected a number as argument %d", i+1)
}
