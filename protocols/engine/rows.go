package engine

// This file has the parts of a scene that arrange a small cluster as a diagram: see [Scene.Rows].

// A CardStyle says how a card is framed.
type CardStyle string

// The styles of cards that belong to no node. The zero value is a box with a header.
const (
	// ShadedCard is a gray panel with no border and no icon. With an empty title in every scene, it has no header.
	ShadedCard CardStyle = "shaded"
	// BareCard has no frame, and its title, if it has one in every scene, is a small label. It suits a caption.
	BareCard CardStyle = "bare"
	// HeadingCard names a row: see [Scene.Heading].
	HeadingCard CardStyle = "heading"
)

// TimerSample is the legend's picture of a timer's arc.
const TimerSample Sample = "timer"

// Heading names a tier of a scene with Rows. It stands at the left of the row, or above it on a phone. Add it before the row's cards.
func (s *Scene) Heading(tier int, title, note string) *Card {
	c := s.Inset(title, title, "", tier)
	c.Style, c.Note = HeadingCard, note
	return c
}

// Facet adds a second card for a node that plays two roles, such as an acceptor that also proposes. Its end is At(id).Part(name), and
// its header reads "Proposer on n1". Selecting it selects the node. Set Sends and Receives to route the role's messages to it.
func (s *Scene) Facet(id NodeID, name, title string, icon Icon, tier int) *Card {
	c := &Card{End: At(id).Part(name), Title: title, Icon: icon, Tier: tier, member: s.Member(id)}
	s.Cards = append(s.Cards, c)
	return c
}

// Circle returns a group that draws its cards as large discs on a circle, clockwise from the top left. A disc has the shape of its
// card's status, the color of its Ink, and an arc for its timer; its status and its Note are written beside it. Cards with the status
// shape [Pill], or with the [ClientIcon], stand outside the circle. Links within the group are straight. Widgets are shown only when a
// disc is selected, and to a student who plays that node.
func (s *Scene) Circle(name string) *Group {
	g := s.Group(name)
	g.Ring, g.Large = true, true
	return g
}

// Named makes sentences call the card's node by its title, such as "Payment", instead of its ID. The title must be unique.
func (c *Card) Named() *Card {
	c.IsNamed = true
	return c
}

// SetBadge shows a box at the right of the card's header, in place of a status: "ballot 5".
func (c *Card) SetBadge(mark Mark, epoch int64, format string, args ...any) *Card {
	c.Badge = &Chip{Text: Sprint(format, args...), Mark: mark, Epoch: epoch}
	return c
}
