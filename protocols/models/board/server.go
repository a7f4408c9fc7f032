package board

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

type server struct {
	engine.Config[Params]
	context Heard
	posts   []Entry // in timestamp order
	added   int     // index in posts of the most recently added entry
}

func (s *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.context.Knows = make([]int, len(s.Of('c')))
	case Post:
		s.context.merge(e.Heard)
		x := Entry{Author: in.From, Number: e.Number, Answers: e.Answers, Server: s.ID, Stamp: s.timestamp(in.Now), Knows: slices.Clone(s.context.Knows)}
		s.note(&x, s.insert(x), out)
		out.Send(in.From, Stamped{s.context.clone(), x.Stamp})
		for _, p := range s.Of('n') {
			if p != s.ID {
				out.Send(p, Copy{s.context.clone(), x})
			}
		}
	case Copy:
		s.context.merge(e.Heard)
		out.Note("% receives a copy of %'s post%.", s.ID, e.Entry.Author, s.orderNote(s.insert(e.Entry)))
	}
}

// timestamp returns the timestamp for a post that has just arrived.
func (s *server) timestamp(now engine.Time) Stamp {
	if s.Params.Stamps == physicalClock {
		return Stamp{At: now}
	}
	return Stamp{Clock: s.context.Clock}
}

func (s *server) note(x *Entry, at int, out *engine.Out) {
	what := "post"
	if x.Answers != 0 {
		what = "reply"
	}
	if x.Answers != 0 && x.Number == 1 {
		out.Chapter("% replies", x.Author)
	}
	out.Note("% assigns timestamp % to %'s %%.", s.ID, x.Stamp.String(), x.Author, what, s.orderNote(at))
}

// orderNote returns a clause for narration that names the post after index at, or "" if there is none.
func (s *server) orderNote(at int) string {
	if at+1 == len(s.posts) {
		return ""
	}
	return " and orders it before " + s.posts[at+1].Author.String() + "'s post"
}

// insert adds a post in timestamp order and returns its index.
func (s *server) insert(x Entry) int {
	i, _ := position(s.posts, x)
	s.posts, s.added = order.Insert(s.posts, i, x), i
	return i
}

// position returns the index at which a post is among some in timestamp order, or would be inserted.
func position(posts []Entry, x Entry) (i int, found bool) {
	return slices.BinarySearchFunc(posts, x, func(e, x Entry) int { return e.compare(&x) })
}

// View draws the server with its board.
func (s *server) View(v *engine.View) {
	v.Tier(2)
	v.Status("server")
	v.Field("Lamport clock", s.context.Clock)
	if v.Brief() {
		return
	}
	row := v.Row("board")
	for i := range s.posts {
		x, mark := &s.posts[i], engine.Unmarked
		if slices.ContainsFunc(s.posts[i+1:], func(later Entry) bool { return x.follows(&later) }) {
			mark = engine.Undone
		}
		what := " posts at "
		if x.Answers != 0 {
			what = " replies to " + x.Answers.String() + " at "
		}
		row.Cell(x.Author.String()+what+x.Stamp.String(), 0, mark)
	}
}
