package board

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storecard"
	"quorumlab/protocols/kit/lives"
)

// postsShown is how many of its last posts a server's card lists.
const postsShown = 4

// stage draws one site for each server, with its clients and its copy of the board.
func stage(s *engine.Scene) {
	for id, n := range engine.Each[*server](&s.Global) {
		site, tier := storecard.Site(s, id)
		for author, c := range engine.Each[*client](&s.Global) {
			if c.server() == id {
				card := s.Card(author, "Client", engine.ClientIcon, tier).In(site)
				card.Fact("posts", "%", lives.Count(c.posts))
				if c.Params.Stamps == lamportClock {
					card.Fact("Lamport clock", "%", c.context.Clock)
				}
				s.Link(card.End, engine.At(id), engine.DataLink, "post")
			}
		}
		c := n.draw(s, tier).In(site)
		if len(s.Thumbnail) < 1 {
			s.Thumbnail = append(s.Thumbnail, c.End)
		}
	}
	storecard.Mesh(s, s.OfRole("server"), "copies")
	clients := s.OfRole("client")
	for i, a := range clients {
		for _, b := range clients[i+1:] {
			if l := s.Link(engine.At(a), engine.At(b), engine.ControlLink, "phone call"); b != clients[1] {
				l.State = engine.QuietLink
			}
		}
	}
	s.Legend(engine.Sample(engine.Committed), "post; color is the author").Ink = 1
	s.Legend(engine.Sample(engine.Undone), "shown before its cause")
}

// draw adds the server's card: the clock that it takes timestamps from, and the end of its board.
func (s *server) draw(scene *engine.Scene, tier int) *engine.Card {
	c := scene.Card(s.ID, "Server", engine.ServerIcon, tier)
	c.Facts().Chars = 16
	if s.Params.Stamps == physicalClock {
		storecard.Clock(scene, c, s.ID)
	} else {
		c.Fact("Lamport clock", "%", s.context.Clock)
	}
	table := c.Table(postsShown, engine.Column{Name: "timestamp", Chars: 9}, engine.Column{Name: "board", Chars: 16})
	table.Text = "no posts"
	for i := max(0, len(s.posts)-postsShown); i < len(s.posts); i++ {
		x := &s.posts[i]
		stamp, text := x.Stamp.String(), x.Author.String()+" posts"
		if s.Params.Stamps == physicalClock {
			stamp = storecard.Time(x.Stamp.At)
		}
		if x.Answers != 0 {
			text = x.Author.String() + " replies to " + x.Answers.String()
		}
		cell := &table.Row(stamp, text).Cells[1]
		cell.Mark, cell.Epoch = engine.Committed, int64(x.Author.Index())
		if slices.ContainsFunc(s.posts[i+1:], func(later Entry) bool { return x.follows(&later) }) {
			cell.Mark, cell.Epoch = engine.Undone, 0
		}
	}
	return c
}
