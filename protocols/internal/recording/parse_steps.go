package recording

import "cmp"

func (r *Recording) lastStep() *Step {
	if len(r.Steps) == 0 {
		return nil
	}
	return &r.Steps[len(r.Steps)-1]
}

func (p *parser) host() string {
	name := p.next("a host name")
	_, err := FindHost(p.Hosts, name)
	p.fail(err)
	return name
}

func (p *parser) step(s Step) {
	switch s.Kind {
	case Start, Wake:
		s.Host = p.host()
	case Receive, Retransmit, Refuse:
		s.Host, s.Message = p.host(), p.oldID("m", len(p.Messages))
	case Lose:
		s.Message, s.Reason = p.oldID("m", len(p.Messages)), oneOf(&p.fields, "a reason", Partitioned, RandomLoss, MachineDown, Closed)
	case Inject:
		fault, err := parseFault(p.words, p.Hosts, p.version)
		p.fail(err)
		s.Fault, p.words = fault, nil
	}
	if p.failed {
		p.failf("only the end line can follow a failure")
	}
	if p.err != nil {
		return
	}
	if s.Message > 0 {
		p.followMessage(&s)
	}
	p.followProcess(&s)
	p.Steps = append(p.Steps, s)
}

func (p *parser) followMessage(s *Step) {
	m := &p.Messages[s.Message-1]
	s.Host = cmp.Or(s.Host, m.To)
	switch {
	case s.Kind == Retransmit:
		if m.From != s.Host || m.Landed == Pending || p.Steps[m.Landed].Kind != Lose {
			p.failf("%s can't retransmit m%d: it is not a lost message of this host", s.Host, s.Message)
		}
	case m.To != s.Host:
		p.failf("m%d was sent to %s, not to %s", s.Message, m.To, s.Host)
	case m.Landed != Pending:
		p.failf("m%d is no longer in flight; see line %d", s.Message, p.Steps[m.Landed].Line)
	default:
		m.Landed = len(p.Steps)
	}
}

func (p *parser) followProcess(s *Step) {
	if s.Fault != nil {
		s.Host = s.Fault.Process()
	}
	if s.Host == "" || s.Kind == Lose {
		return
	}
	state, starts := p.processes[s.Host], s.Kind == Start || s.Is("restart")
	switch {
	case s.Kind == Start && state.started != Pending:
		p.failf("%s has already started", s.Host)
	case s.Kind != Start && state.started == Pending:
		p.failf("%s has not started yet", s.Host)
	case s.Kind == Retransmit: // the kernel does this, even for a process that has crashed
	case s.Kind == Refuse:
		if state.running {
			s.Reason = Closed
		}
	case starts && state.running:
		p.failf("%s is still running", s.Host)
	case !starts && !state.running:
		p.failf("%s has crashed", s.Host)
	case starts:
		*state = process{started: len(p.Steps), running: true}
	case s.Is("crash"):
		state.running = false
	case s.Is("pause") && state.paused:
		p.failf("%s is already paused", s.Host)
	case s.Is("resume") && !state.paused:
		p.failf("%s is not paused", s.Host)
	case s.Is("pause") || s.Is("resume"):
		state.paused = s.Is("pause")
	}
}

// Is reports whether the step applies a fault with this verb.
func (s *Step) Is(verb string) bool { return s.Fault != nil && s.Fault.Verb == verb }

// RunsCode reports whether the host's own code ran in the step, as opposed to its operating system or the network.
func (s *Step) RunsCode() bool {
	return s.Kind == Start || s.Kind == Receive || s.Kind == Wake || s.Is("restart")
}

func (s *Step) allows(k EventKind) bool {
	switch {
	case s.Kind == Test:
		return k.Ends()
	case s.Kind == Retransmit:
		return k == Send && len(s.Events) == 0
	case s.Kind == Refuse || s.Is("crash"):
		return k == Send
	}
	return s.RunsCode()
}

func (p *parser) event() {
	e := Event{Kind: oneOf(&p.fields, "an event", Send, Log, Show, Read, Write, OK, Reject, Unknown, Fail, Panic, Abort)}
	s := p.lastStep()
	switch {
	case p.failed:
		p.failf("only the end line can follow a failure")
	case s == nil || !s.allows(e.Kind):
		p.failf("unexpected %s; the line that begins its step is missing", string(e.Kind))
	case len(s.Events) == EventsMax:
		p.failf("a step can have at most %d events", EventsMax)
	}
	if p.err != nil {
		return
	}
	switch p.events++; e.Kind {
	case Send:
		p.send(s, &e)
	case Read, Write:
		p.call(s, &e)
	case OK, Reject, Unknown:
		p.result(s, &e)
	case Log:
		e.Text = p.optional()
	default:
		e.Name, e.Text = p.next("a text"), p.optional()
	}
	s.Events, p.failed = append(s.Events, e), e.Kind.Ends()
}

func (p *parser) send(s *Step, e *Event) {
	e.ID, e.To = p.newID("m", len(p.Messages)), p.host()
	e.Role = oneOf(&p.fields, "a role", Request, Response, Error, Control, TCP, Reset)
	e.Name, e.Text = p.next("the message's name"), p.optional()
	m := Message{From: s.Host, To: e.To, Role: e.Role, Name: e.Name, Detail: e.Text, Sent: len(p.Steps) - 1, Landed: Pending}
	if e.ID > MessagesMax {
		p.failf("a recording can have at most %d messages", MessagesMax)
	}
	if p.ExcerptOf > 0 && e.ID > p.ExcerptOf {
		p.failf("the excerpt has more messages than the %d of its run", p.ExcerptOf)
	}
	if e.Name == "" {
		p.failf("the message's name is empty")
	}
	if s.Kind == Retransmit {
		lost := &p.Messages[s.Message-1]
		if m.Original = cmp.Or(lost.Original, s.Message); m.To != lost.To || m.Name != lost.Name {
			p.failf("the retransmission differs from m%d", s.Message)
		}
	}
	p.Messages = append(p.Messages, m)
}

func (p *parser) call(s *Step, e *Event) {
	if p.Checker != "" {
		p.failf("unexpected %s; a recording of format 2 has no operations", string(e.Kind))
	}
	if e.ID, e.Name = p.newID("op", len(p.Ops)), p.next("a key"); e.Kind == Write {
		e.Text = p.optional()
	}
	p.Ops = append(p.Ops, Op{
		Host: s.Host, Process: p.processes[s.Host].started, Write: e.Kind == Write, Key: e.Name, Value: e.Text,
		Called: len(p.Steps) - 1, Returned: Pending, call: p.events,
	})
}

func (p *parser) result(s *Step, e *Event) {
	if e.ID, e.Text = p.oldID("op", len(p.Ops)), p.optional(); p.err != nil {
		return
	}
	op := &p.Ops[e.ID-1]
	switch {
	case op.Process != p.processes[s.Host].started || op.Returned != Pending:
		p.failf("op%d is not in progress on %s", e.ID, s.Host)
	case e.Kind != OK:
		op.Error = e.Text
	case !op.Write:
		op.Value = e.Text
	case e.Text != "":
		p.failf("op%d is a write, so it returns no value", e.ID)
	}
	op.Result, op.Returned, op.ret = e.Kind, len(p.Steps)-1, p.events
}
