package edit

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Connection is everything that one component sends to another. A service has one for each of its handlers.
type Connection struct {
	From, To string
	Title    string // "api sends each request to log", or for a typed call "api calls log: send"
	Line     int    // of its first statement
	Settings []Setting
	Remove   string   // the gesture
	Also     []string // the other statements that the gesture removes, because they depend on these

	ID      string // unique, and unchanged by edits of other connections
	Via     string // the proxy that a request passes through, if any
	Handler string // the name of the handler that sends it, if any
	Label   string // "charge, refund"
	Detail  string // "timeout 1s · 3 attempts"
	Order   int    // its place among the handler's connections, from 1; 0 if it is the only one
}

const none = "none"

func (d *document) connections() (all []Connection) {
	add := func(c Connection) {
		if !slices.ContainsFunc(all, func(other Connection) bool { return other.Remove == c.Remove }) {
			all = append(all, c)
		}
	}
	feeds := func(from, to, label, title string, line int) {
		add(Connection{ID: from + " " + to, Label: label, From: from, To: to, Title: title, Line: d.declared(line), Remove: "disconnect " + from + " " + to})
	}
	for _, s := range d.plan.Services {
		if s.Proxy != nil {
			feeds(s.Proxy.Name, s.Name, "", s.Name+" is behind "+s.Proxy.Name, s.Line)
		}
		for _, h := range handlers(s) {
			if h.Part != nil {
				feeds(h.Part.Name, s.Name, "consume", s.Name+" consumes "+h.Part.Name, h.Line)
			}
			first := len(all)
			walk(h.Body, func(step *plan.Step) {
				if step.Verb == design.Guard || step.Verb == design.Ask || step.Verb == design.Call {
					add(d.connection(s, h, step))
				}
			})
			for i := first; i < len(all) && len(all) > first+1; i++ {
				all[i].Order = i - first + 1
			}
		}
	}
	return all
}

// connection describes the connection that a guard, a request or a call in a handler belongs to.
func (d *document) connection(s *plan.Service, h, step *plan.Step) Connection {
	to, on := step.Target.Value, ""
	c, ends := Connection{From: s.Name, To: to, Line: d.declared(step.Line), Also: d.dependents(h, to)}, s.Name+" "+to
	if len(handlers(s)) > 1 {
		on = handlerName(h)
		ends += " on=" + on
	}
	at, own := site{d: d, s: s, h: h}, calls(s, to, on)
	switch {
	case step.Verb == design.Guard:
		c.Title = to + " guards a call of " + s.Name
	case step.Verb == design.Ask && s.Visitors:
		c.Title = s.Name + " send " + step.Route.Value + " requests to " + to
	case step.Verb == design.Ask:
		c.Title = s.Name + " sends " + step.Route.Value + " requests to " + to
	default:
		c.Title = at.callsTitle(step.Part, own)
	}
	if on != "" && on != step.Route.Value {
		c.Title += " (" + d.code(d.declared(h.Line)) + ")"
	}
	if c.Remove = "disconnect " + ends; own != nil {
		c.Settings, c.Detail = append(wrappers(own[0], ends), d.keySetting(own, ends)...), detail(own[0])
	}
	if step.Verb == design.Ask && !d.servesSaga(step.Service, askedRoute(step)) {
		c.Settings = append(c.Settings, nameSetting(step.Route.Value))
	}
	c.ID, c.Handler, c.Label = s.Name+" "+to+" "+handlerName(h), handlerName(h), at.label(step, own)
	if step.Service != nil && step.Service.Proxy != nil {
		c.Via = step.Service.Proxy.Name
	}
	return c
}

// label lists a connection's routes or commands, and SQL by its first word.
func (at site) label(first *plan.Step, own [][]*plan.Step) string {
	if first.Verb == design.Guard {
		return string(design.Guard)
	}
	if slices.ContainsFunc(own, func(call []*plan.Step) bool { return at.d.reserving(call[0]) != nil }) {
		return reservationLabel(own)
	}
	var words []string
	for _, call := range own {
		word := call[0].Route.Value
		if label := at.patternOf(call[0]).label; label != "" {
			word = label
		} else if command := call[0].Command; len(command) > 1 && command[0].Value == "sql" {
			word, _, _ = strings.Cut(strings.ToLower(strings.TrimSpace(command[1].Value)), " ")
		} else if command != nil {
			word = command[0].Value
		}
		if !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	return strings.Join(words, ", ")
}

func detail(call []*plan.Step) string {
	var facts []string
	if w := wrapper(call, design.Timeout); w != nil {
		facts = append(facts, "timeout "+w.Time.String())
	}
	if w := wrapper(call, design.Retry); w != nil {
		facts = append(facts, say.Count(w.N, "attempt", "attempts"))
	}
	return strings.Join(facts, " · ")
}

// dependents names the statements that a handler loses along with those that use a component.
func (d *document) dependents(h *plan.Step, to string) (names []string) {
	trial := document{lines: slices.Clone(d.lines), script: d.script, plan: d.plan, dropped: map[int]bool{}}
	trial.prune(h.Body, targets(to))
	walk(h.Body, func(s *plan.Step) {
		switch {
		case !trial.dropped[d.declared(s.Line)] || s.Target.Value == to:
		case s.Verb == design.Call:
			names = append(names, "the call to "+s.Target.Value+" ("+s.Command[0].Value+")")
		case s.Verb == design.Ask:
			names = append(names, "the request to "+s.Target.Value)
		case s.Verb == design.Guard:
			names = append(names, "the guard "+s.Target.Value)
		case s.Verb == design.SingleFlight:
			names = append(names, string(s.Verb))
		}
	})
	return names
}

// handlersNamed lists a service's handlers that have a name, or all of them for "".
func handlersNamed(s *plan.Service, on string) []*plan.Step {
	return slices.DeleteFunc(handlers(s), func(h *plan.Step) bool { return on != "" && handlerName(h) != on })
}

func (d *document) disconnect(from, to, on string) error {
	s, connected := d.plan.Service(from), false
	if s != nil {
		for _, h := range handlersNamed(s, on) {
			connected = connected || find(h, targets(to)) != nil
			d.pruneHandler(s, h, targets(to))
		}
	} else if connected = slices.ContainsFunc(d.connections(), func(c Connection) bool { return c.From == from && c.To == to }); connected {
		d.leaveProxy(d.plan.Service(to), from)
		d.stopConsuming(d.plan.Service(to), from)
	}
	if !connected {
		return say.Errorf("%s is not connected to %s", engine.Quote(from), engine.Quote(to))
	}
	return nil
}

// calls lists each call or request from a service to a component, followed by the blocks that hold nothing else, innermost first. A
// transaction on that component comes before those, since an error aborts it and only the whole can be retried.
func calls(s *plan.Service, to, on string) (all [][]*plan.Step) {
	for _, h := range handlersNamed(s, on) {
		walk(h.Body, func(step *plan.Step) {
			if step.Target.Value != to || step.Verb != design.Call && step.Verb != design.Ask {
				return
			}
			path, n := around(h.Body, step), 1
			wraps := func(i int) bool {
				return i < len(path) && len(path[i].Body) == 1 && slices.Contains([]design.Verb{design.Timeout, design.Retry, design.Guard}, path[i].Verb)
			}
			if i := slices.IndexFunc(path, isLocalTransaction); i > 0 && path[i].Part == step.Part && !wraps(1) {
				path, n = append(path[:1], path[i:]...), 2
			}
			for wraps(n) {
				n++
			}
			all = append(all, path[:n])
		})
	}
	return all
}

func isLocalTransaction(s *plan.Step) bool { return s.Verb == design.Transaction && s.Others == nil }

func wrapper(call []*plan.Step, verb design.Verb) *plan.Step {
	if i := slices.IndexFunc(call, func(s *plan.Step) bool { return s.Verb == verb }); i >= 0 {
		return call[i]
	}
	return nil
}

// wrappers describes the timeout and the retries of a connection, as its first call has them.
func wrappers(first []*plan.Step, ends string) []Setting {
	offer := func(verb design.Verb, name, help string, choices ...string) Setting {
		value := none
		if w := wrapper(first, verb); w != nil && verb == design.Retry {
			value = strconv.Itoa(w.N)
		} else if w != nil {
			value = w.Time.String()
		}
		if !slices.Contains(choices, value) {
			choices = append(choices, value)
		}
		return Setting{Name: name, Help: help, Value: value, Default: none, Choices: choices, Gesture: string(verb) + " " + ends}
	}
	return []Setting{
		offer(design.Timeout, "timeout", "how long to wait; what was already sent still takes effect", none, "50ms", "100ms", "300ms", "1s", "2s", "5s", "10s"),
		offer(design.Retry, "attempts", "how often to try in all, with exponential backoff", none, "2", "3", "5", "10"),
	}
}

// setWrapper puts a timeout or a retry around a connection's calls, or changes or removes the one that is there. A timeout is for one
// attempt, so it goes inside a retry.
func (d *document) setWrapper(verb design.Verb, from, to, on, value string) error {
	s := d.plan.Service(from)
	if s == nil || calls(s, to, on) == nil {
		return say.Errorf("%s does not call %s", engine.Quote(from), engine.Quote(to))
	}
	if value = engine.Quote(value); strings.HasPrefix(value, `"`) {
		return say.Errorf("%s: expected one word, not %s", verb, value)
	}
	var done []*plan.Step
	for _, call := range calls(s, to, on) {
		if len(call) > 1 && isLocalTransaction(call[1]) {
			call = call[1:]
		}
		if slices.Contains(done, call[0]) {
			continue
		}
		done = append(done, call[0])
		switch w, outermost := wrapper(call, verb), call[len(call)-1]; {
		case w != nil && value == none:
			d.unwrap(w, w.Body)
		case w != nil:
			words := d.words(d.declared(w.Line))
			d.setWord(d.declared(w.Line), 1+slices.IndexFunc(words[1:], func(w engine.Word) bool { return w.Key == "" }), value)
		case value == none:
		case verb == design.Retry:
			d.wrap(s, outermost, outermost, []string{"retry " + value + " backoff=100ms"})
		default:
			d.wrap(s, call[0], call[0], []string{"timeout " + value})
		}
	}
	return nil
}
