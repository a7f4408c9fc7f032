package engine

// This file has the widgets that spell out a protocol's state: rows and grids of chips, text, a step chart and a card's footer.

// More marks, for chips, footers and the legend. Like the others, a chip's Epoch colors them, except for Caution and Missing.
const (
	Outlined Mark = "outlined" // a solid outline with no fill: a promise, a rejected step
	Caution  Mark = "caution"  // filled amber: on disk but blocking, or a compensation
	Missing  Mark = "missing"  // a faint outline: expected, and not there
	Struck   Mark = "struck"   // struck out, without red: replaced or abandoned, and no harm done
)

// The kinds of widgets in this file.
const (
	RowsWidget   WidgetKind = "rows"
	GridWidget   WidgetKind = "grid"
	TextWidget   WidgetKind = "text"
	StepsWidget  WidgetKind = "steps"
	FooterWidget WidgetKind = "footer"
)

// Icons for chips and footers, which may also use those of cards.
const (
	CheckIcon   Icon = "check"
	CrossIcon   Icon = "cross"
	RefusedIcon Icon = "refused"
	ClockIcon   Icon = "clock"
)

// A ChipStyle says how a chip is written.
type ChipStyle string

// The styles of chips. The zero value is a box, which the chip's Mark styles as it does a cell: Unmarked is dashed, Committed is filled,
// Doubtful is dashed amber, and so on. In the others the Mark colors or strikes out the text.
const (
	PlainChip ChipStyle = "plain" // text without a box
	BoldChip  ChipStyle = "bold"  // bold text without a box
	LargeChip ChipStyle = "large" // a large value: without a box in rows, and with one in a grid
)

// A Chip is a short text in a line of [Card.Rows] or [Card.Grid].
type Chip struct {
	Text  string
	Note  string // a second line in a tall grid; elsewhere it follows the text
	Icon  Icon   // drawn before the text
	Style ChipStyle
	Mark  Mark
	Epoch int64 // selects its color; 0 is none
	At    int   // its column in a grid, from 0, or its index in a numbered one
}

// An Arrow leads from one chip of a grid to another, by the indexes of their lines and columns. One that changes both leaves
// vertically and turns once. Caution and Doubtful make it amber, and Missing makes it faint.
type Arrow struct {
	FromLine, FromColumn, ToLine, ToColumn int
	Mark                                   Mark
}

// A Step is one level of a step chart.
type Step struct {
	Value int
	Text  string // written above the level: "$200". Give one to only a few steps
	Label string // written under the axis, where the level begins: "o1"
	// Expected draws the level dashed and amber, and shades the gap between it and the level before it.
	Expected bool
}

// Rows adds room for height lines, each with its Name at the left, its chips, and its Note at the right:
//
//	alice    $80                   $60 if t2 commits
//	log, t2  [prepared] [?]
//
// names is the number of characters that a name has room for, and chars the number for the rest of a line, counting 3 more for each
// box. Fill it with [Widget.Line] and [Line.Chip]. Where a line is too long, its note goes first, and then its last chips become "+2".
// A line's Mark colors its note. The widget's Name, if it has one in every scene, is a caption above the lines, and its Text is shown
// while it has no lines.
func (c *Card) Rows(height, names, chars int) *Widget {
	return c.widget(Widget{Kind: RowsWidget, Height: height, Width: names, Chars: chars})
}

// Grid adds room for height lines of equally wide chips under column headings, which may be empty. A column's Chars is the number of
// characters that its chips need. A place without a chip stays blank; add a Missing one for an empty box.
//
// At the left a line has its Name and, under it, its Role. At the right it has its Tag, in bold, and its Note; set the widget's Chars to
// the room that those need. The line's Epoch or Mark colors its Role, or its Name if it has none. Set Tall for chips with two lines.
// Where a card is too narrow for all that, names and notes move above their lines. The widget's Text is shown while it has no lines.
func (c *Card) Grid(height int, columns ...Column) *Widget {
	return c.widget(Widget{Kind: GridWidget, Height: height, Columns: columns})
}

// NumberedGrid adds a [Card.Grid] whose columns are the indexes of logs, which scroll together. index is what the number is called, and
// chars is the number of characters that a chip has room for. Fill it with [Widget.Numbered]. A line's Bar is drawn before that index.
// If the lines are named after nodes, a network partition between them is drawn across the grid.
func (c *Card) NumberedGrid(height int, index string, chars int) *Widget {
	return c.widget(Widget{Kind: GridWidget, Height: height, Name: index, Width: chars})
}

// Numbered adds a log with the indexes first to end−1 to a [Card.NumberedGrid]. chip is called only for those that may be visible, after
// the Stage function has returned. The grid shows the tail of its longest log, and the indexes from its Keep on, if that is set.
func (w *Widget) Numbered(name string, first, end int, chip func(i int) Chip) *Line {
	l := w.Line(name)
	l.first, l.Length, l.chip = first, end, chip
	return l
}

// Chip adds a box in the line's next column.
func (l *Line) Chip(mark Mark, format string, args ...any) *Chip {
	c := &Chip{Text: Sprint(format, args...), Mark: mark}
	if n := len(l.Chips); n > 0 {
		c.At = l.Chips[n-1].At + 1
	}
	l.Chips = append(l.Chips, c)
	return c
}

// Value adds a chip in a style, with no mark.
func (l *Line) Value(style ChipStyle, format string, args ...any) *Chip {
	c := l.Chip(Unmarked, format, args...)
	c.Style = style
	return c
}

// Text adds a paragraph with room for chars characters, which wraps. lead, its first words, is bold; either part may be empty. The
// widget's Mark colors lead. Set Tall for the large serif type of a caption.
func (c *Card) Text(chars int, lead, rest string) *Widget {
	return c.widget(Widget{Kind: TextWidget, Chars: chars, Name: lead, Text: rest})
}

// Steps adds a step chart of a quantity from 0 to most, oldest level first. A dot marks the last level that is not Expected. About six
// steps fit.
func (c *Card) Steps(name string, most int, steps []Step) *Widget {
	return c.widget(Widget{Kind: StepsWidget, Name: name, Max: most, Steps: steps})
}

// Footer adds a band along the card's bottom edge, with text at the left and note at the right. It must be the card's last widget.
// Caution and Doubtful make it amber, and Undone and Lost red. icon may be empty.
func (c *Card) Footer(mark Mark, icon Icon, text, note string) *Widget {
	return c.widget(Widget{Kind: FooterWidget, Mark: mark, Label: string(icon), Name: text, Text: note})
}

// gridTail and gridKept are the most chips that a numbered line holds of the tail, and from the grid's Keep on.
const gridTail, gridKept = 16, 4

// fillNumbered gives each line of a numbered grid the chips that may be visible.
func (w *Widget) fillNumbered() {
	tail := 0
	for _, l := range w.Lines {
		tail = max(tail, l.Length-gridTail)
	}
	for _, l := range w.Lines {
		add := func(from, to int) {
			for i := max(from, l.first); l.chip != nil && i < min(to, l.Length); i++ {
				c := l.chip(i)
				c.At = i
				l.Chips = append(l.Chips, &c)
			}
		}
		if w.Keep > 0 {
			add(w.Keep, min(w.Keep+gridKept, tail))
		}
		add(tail, l.Length)
	}
}
