package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/serving"
	"quorumlab/protocols/kit/lives"
)

const (
	maxChainTiers = 3 // a longer chain is drawn as a group
	maxFanCards   = 3 // a wider fan is drawn as tiles
)

// stage draws the clients with their outcomes and attempts, and the services with their workers and queues.
func stage(s *engine.Scene) {
	params, ids := s.Params.(Params), s.OfRole("service")
	var group *engine.Group
	if params.Shape == fan && len(ids) > 1 || len(ids) > maxChainTiers {
		group = s.Group("Services")
		group.Note, group.Tiles = "each calls the next", len(ids) > maxFanCards
		if params.Shape == fan {
			group.Note = "called in parallel"
		} else {
			s.Link(group.End(), group.End(), engine.DataLink, "").State = engine.QuietLink
		}
	}
	var clients []*engine.Card
	for _, c := range engine.Each[*clientPool](&s.Global) {
		clients = append(clients, c.draw(s))
	}
	callers := serving.Pool(s, "Clients", clients)
	from, tier := callers, 1
	for id, n := range engine.Each[*service](&s.Global) {
		c := n.draw(s, tier, group != nil && group.Tiles)
		if group != nil {
			c.In(group)
			continue
		}
		link := s.Link(from, c.End, engine.BulkLink, "")
		if n.fails.Share >= 500_000 || s.Member(id).Paused || n.pastDeadline() {
			link.Kind, link.State = engine.DataLink, engine.FailingLink
		}
		if tier > 1 && id == ids[len(ids)-1] { // updates and streams go straight to the last service
			s.Link(callers, c.End, engine.DataLink, "").State = engine.QuietLink
		}
		from, tier = c.End, tier+1
	}
	if group != nil {
		s.Link(callers, group.End(), engine.BulkLink, "")
	}
	serving.OutcomeLegend(s, "failed or timed out")
	if len(clients) > 0 {
		s.Thumbnail = []engine.End{clients[0].End}
	}
}

func (c *clientPool) draw(s *engine.Scene) *engine.Card {
	p := &c.Params
	card := s.Card(c.ID, "Clients", engine.UsersIcon, 0)
	transport := "gRPC"
	if p.Transport == https {
		transport = "HTTP"
	}
	if card.Status("", "%, no deadline", transport); p.Deadline > 0 {
		card.Status("", "%, waits %", transport, p.Deadline)
	}
	inFlight := make(map[engine.OpID]bool, len(c.calls))
	retrying := 0
	for _, x := range c.calls {
		inFlight[x.Op] = true
		if x.Op != 0 && (x.Failures > 0 || x.Pauses.Made > 0) { // a write conflict backs off without counting as a failure
			retrying++
		}
	}
	for _, x := range c.pages {
		inFlight[x.Op] = true
	}
	serving.Outcomes(s, card, c.ID, inFlight, retrying)
	card.Fact("calls", "%", c.started)
	card.Fact("attempts", "%", c.attempts)
	c.drawAttempts(card)
	if p.MaxTokens > 0 {
		budget := card.Meter("retry tokens", max(0, p.MaxTokens*token-c.spent)/token, p.MaxTokens)
		if budget.Limit, budget.Label = p.MaxTokens/2, "retries stop"; !c.budgetAllows() {
			budget.Mark = engine.Doubtful
		}
	}
	return card
}

// drawAttempts shows how each attempt of a recent call ended, if calls can have several. It picks the call with the most.
func (c *caller) drawAttempts(card *engine.Card) {
	most := c.Params.Tries
	if c.Params.Hedge > 0 {
		most = c.Params.Hedges
	}
	if most == 1 {
		return
	}
	shown := &trace{}
	for i := range c.traces {
		if len(c.traces[i].Attempts) >= len(shown.Attempts) {
			shown = &c.traces[i]
		}
	}
	blocks := card.Blocks(1, most)
	blocks.Chars = len("timeout")
	line := blocks.Line("attempts of a call")
	if shown.Call != 0 {
		line.Name = engine.Sprint("attempts of call %", lives.Count(shown.Call))
	}
	for _, a := range shown.Attempts[max(0, len(shown.Attempts)-most):] {
		text, mark := a.result(c.Params.Transport)
		if a.Ended == 0 && shown.Ended != 0 {
			text, mark = "dropped", engine.Unmarked
		}
		line.Cell(text).Mark = mark
	}
}

// result describes an attempt's outcome in at most 7 characters.
func (a span) result(transport string) (string, engine.Mark) {
	text := a.Status.forTransport(transport).String()
	switch {
	case a.Ended == 0:
		return "pending", engine.Doubtful
	case a.Status == statusOK:
		return text, engine.Committed
	case a.Status == statusDeadlineExceeded:
		return "timeout", engine.Undone
	case transport == grpc:
		return engine.Sprint("code %", int(a.Status)), engine.Undone
	}
	return text, engine.Undone
}

// pastDeadline reports whether calls wait in the queue for longer than their callers do.
func (s *service) pastDeadline() bool {
	return len(s.station.Queue()) > 0 && s.Params.Deadline > 0 && s.waited >= s.Params.Deadline
}

func (s *service) draw(scene *engine.Scene, tier int, tile bool) *engine.Card {
	p := &s.Params
	load := serving.Load{Busy: s.station.Busy(), Workers: p.Workers, Queued: len(s.station.Queue()), Limit: p.Queue}
	c := load.Show(scene.Card(s.ID, "Service", engine.ServerIcon, tier))
	serving.Failing(c, s.fails.Share)
	switch charges := len(s.ledger.charges); {
	case c.StatusText != "":
	case charges > 0 && len(scene.Duplicated) > 0:
		c.Status(engine.Octagon, "% charges", charges)
	case charges > 0:
		c.Status(engine.Circle, "%", say.Count(charges, "charge", "charges"))
	case s.ledger.version > 0:
		c.Status(engine.Circle, "row version %", s.ledger.version)
	case len(s.calls) > 0 && len(s.jobs) <= len(s.calls):
		c.Activity(engine.Circle, "% to %", say.Count(len(s.calls), "call", "calls"), s.calls[0].To)
	}
	if m := scene.Member(s.ID); m.Down || m.Paused || !tile {
		serving.Healthy(c, m)
	}
	serving.Usage(c, "workers", load.Busy, load.Workers)
	queue := serving.Usage(c, "queue", load.Queued, load.Limit)
	if load.Limit >= 10_000 && load.Limit%1000 == 0 { // all the digits would leave no room for the meter's name
		queue.Text = engine.Sprint("% of %k", load.Queued, load.Limit/1000)
	}
	waited := engine.Duration(0)
	if load.Queued > 0 {
		waited = s.waited / engine.Millisecond * engine.Millisecond
	}
	if waited > engine.Second {
		waited -= waited % (engine.Second / 10)
	}
	if serving.Unresponsive(scene, s.ID) { // it starts no job, so there is no delay to measure
		c.Fact("queue delay", "–")
	} else if cell := c.Fact("queue delay", "%", waited); s.pastDeadline() {
		cell.Mark = engine.Undone
	}
	c.Fact("received", "%", s.taken)
	return c
}
