package board

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A draft is a post that a client has queued.
type draft struct {
	Op      engine.OpID // the Write command, or 0 for a reply that the client starts itself
	Answers engine.NodeID
	Tell    engine.NodeID
}

type client struct {
	engine.Config[Params]
	context Heard
	posts   int     // sequence number of the latest post
	pending bool    // drafts[0] has been sent and is waiting for its timestamp
	drafts  []draft // sent one at a time, in order
}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.context.Knows = make([]int, len(c.Of('c')))
		c.posts = lives.Begin(e, out)
	case Write:
		c.context.tick()
		c.drafts = append(c.drafts, draft{Op: in.Op, Tell: e.Tell})
	case thought:
		c.context.tick()
		c.drafts = append(c.drafts, draft{Answers: e.Of})
	case Call:
		c.context.merge(e.Heard)
		if c.posts == 0 {
			out.Chapter("% gets the call", c.ID)
		}
		out.Note("% gets %'s call about its post and will reply in %.", c.ID, in.From, c.Params.Thinks)
		out.SetTimer(thought{in.From}, c.Params.Thinks)
	case Stamped:
		c.context.merge(e.Heard)
		if c.pending && e.Knows[c.ID.Index()-1] >= c.posts { // otherwise the response is for a previous incarnation
			c.finishPost(e.Stamp, out)
		}
	}
	c.write(out)
}

// server returns the server that the client posts to.
func (c *client) server() engine.NodeID {
	all := c.Of('n')
	return all[(c.ID.Index()-1)%len(all)]
}

// write sends the next draft, unless a post is already pending.
func (c *client) write(out *engine.Out) {
	if c.pending || len(c.drafts) == 0 {
		return
	}
	d := c.drafts[0]
	if d.Answers != 0 {
		out.Note("% posts a reply to % on %.", c.ID, d.Answers, c.server())
	} else {
		out.Note("% sends a post to %.", c.ID, c.server())
	}
	if d.Op == 0 {
		out.Invoke(Write{})
	}
	c.posts++
	c.context.Knows[c.ID.Index()-1] = c.posts
	c.pending = true
	out.Send(c.server(), Post{c.context.clone(), c.posts, d.Answers})
}

// finishPost completes the pending post and calls the client named in it, if any.
func (c *client) finishPost(s Stamp, out *engine.Out) {
	d := c.drafts[0]
	c.pending, c.drafts = false, slices.Delete(c.drafts, 0, 1)
	out.Return(d.Op, Written{s})
	if d.Tell == 0 || d.Tell == c.ID {
		out.Note("% learns that its post has timestamp %.", c.ID, s.String())
		return
	}
	out.Note("% learns that its post has timestamp % and calls %.", c.ID, s.String(), d.Tell)
	call := Call{c.context.clone()}
	if c.Params.SilentCalls {
		call.Heard.Clock = 0
	}
	out.Send(d.Tell, call)
}

// View draws the client.
func (c *client) View(v *engine.View) {
	v.Tier(1)
	v.Status("idle")
	if c.pending {
		v.Status("writing")
	}
	v.Field("Lamport clock", c.context.Clock)
	v.Field("posts", lives.Count(c.posts))
}
