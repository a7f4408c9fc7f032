package schema

import "quorumlab/protocols/engine"

// A Stage is an engine.Scene. The types in this file have the fields of their namesakes in package engine, which documents them.
type Stage struct {
	Cards     []Card         `json:"cards"`
	Groups    []Group        `json:"groups,omitempty"`
	Links     []StageLink    `json:"links,omitempty"`
	Legend    []StageLegend  `json:"legend,omitempty"`
	Phrases   []StagePhrase  `json:"phrases,omitempty"`
	Consoles  []StageConsole `json:"consoles,omitempty"`
	Rows      bool           `json:"rows,omitempty"`   // the tiers are rows
	Timers    []string       `json:"timers,omitempty"` // the names of the timers to draw
	Thumbnail []engine.End   `json:"thumbnail"`        // the cards or groups that a thumbnail shows
}

type Card struct {
	ID       engine.End          `json:"id"` // "n1" for a node, "n1/pool" for a part of it, or "@name"
	Title    string              `json:"title"`
	Icon     string              `json:"icon"`
	Tier     int                 `json:"tier"`
	Control  bool                `json:"control,omitempty"`
	Group    string              `json:"group,omitempty"`
	Ink      int                 `json:"ink,omitempty"`
	Busy     int                 `json:"busy,omitempty"`
	Queued   int                 `json:"queued,omitempty"`
	Excluded bool                `json:"excluded,omitempty"`
	Note     string              `json:"note,omitempty"`
	Style    engine.CardStyle    `json:"style,omitempty"`
	Named    bool                `json:"named,omitempty"` // sentences call its node by its title
	Span     int                 `json:"span,omitempty"`  // in a stage with rows: its share of its row
	Side     bool                `json:"side,omitempty"`  // or it stands at the left of all rows
	Sends    []string            `json:"sends,omitempty"` // the kinds of messages that leave from a node's second card
	Receives []string            `json:"receives,omitempty"`
	Badge    *Chip               `json:"badge,omitempty"`
	Status   *string             `json:"status,omitempty"` // present, even if empty, when the card has room for it
	Shape    engine.Shape        `json:"shape,omitempty"`
	Tokens   []engine.PerMillion `json:"tokens,omitempty"`
	Widgets  []Widget            `json:"widgets,omitempty"`
	Tally    []StageLine         `json:"tally,omitempty"` // drawn beside a large disc
	Parts    []Card              `json:"parts,omitempty"`
}

type Group struct {
	Name     string      `json:"name"`
	Note     string      `json:"note,omitempty"`
	Columns  int         `json:"columns,omitempty"`
	Tiles    bool        `json:"tiles,omitempty"`
	Kind     string      `json:"kind,omitempty"` // if set, the group is a box of a system
	Mark     engine.Mark `json:"mark,omitempty"` // colors its note
	Ring     bool        `json:"ring,omitempty"`
	Large    bool        `json:"large,omitempty"` // the ring has large discs, with timers and labels
	Keys     []RingKey   `json:"keys,omitempty"`
	Selected *RingKey    `json:"selected,omitempty"`
	Replicas []string    `json:"replicas,omitzero"`
}

type RingKey struct {
	Name string            `json:"name,omitempty"`
	At   engine.PerMillion `json:"at"`
}

type StageLink struct {
	From  engine.End       `json:"from"` // a card's ID, optionally with "#" and a line's name; or "@group"
	To    engine.End       `json:"to"`
	Kind  engine.LinkKind  `json:"kind"`
	State engine.LinkState `json:"state,omitempty"`
	Label string           `json:"label,omitempty"`
	Note  string           `json:"note,omitempty"`
	Both  bool             `json:"both,omitempty"`
}

// A StagePhrase is what the messages of a kind are called on the stage.
type StagePhrase struct {
	Kind    string `json:"kind"`
	Text    string `json:"text"`
	Refusal string `json:"refusal,omitempty"` // for a message with the intent "no"
}

type StageLegend struct {
	Sample string `json:"sample"`
	Text   string `json:"text,omitempty"`
	Ink    int    `json:"ink,omitempty"`
}

type Widget struct {
	Kind    engine.WidgetKind `json:"kind"`
	Name    string            `json:"name,omitempty"`
	Text    string            `json:"text,omitempty"`
	Since   *engine.Time      `json:"since,omitempty"` // the text is followed by the time from then to the playhead
	Label   string            `json:"label,omitempty"`
	Mark    engine.Mark       `json:"mark,omitempty"`
	Height  int               `json:"height,omitempty"` // in lines
	Width   int               `json:"width,omitempty"`  // in cells
	Chars   int               `json:"chars,omitempty"`
	Value   int               `json:"value,omitempty"`
	Max     int               `json:"max,omitempty"`
	Limit   int               `json:"limit,omitempty"`
	Slots   bool              `json:"slots,omitempty"`
	Columns []WidgetColumn    `json:"columns,omitempty"`
	Buckets []WidgetBucket    `json:"buckets,omitempty"`
	Edges   []WidgetEdge      `json:"edges,omitempty"`
	Cycle   []int             `json:"cycle,omitempty"` // the indexes of the edges that a graph highlights
	Tall    bool              `json:"tall,omitempty"`
	Keep    int               `json:"keep,omitempty"`   // in a grid: an index to keep in view
	Over    []engine.End      `json:"over,omitempty"`   // the cards that its columns align with
	Totals  []Chip            `json:"totals,omitempty"` // and the headings of its lines' cells
	Arrows  []WidgetArrow     `json:"arrows,omitempty"`
	Steps   []WidgetStep      `json:"steps,omitempty"`
	More    int               `json:"more,omitempty"` // the number of lines that did not fit
	Lines   []StageLine       `json:"lines,omitempty"`
}

type WidgetColumn struct {
	Name  string `json:"name"`
	Chars int    `json:"chars"`
}

type WidgetBucket struct {
	Succeeded int `json:"succeeded"`
	Failed    int `json:"failed"`
}

type WidgetEdge struct {
	From  int    `json:"from"`
	To    int    `json:"to"`
	Label string `json:"label"`
}

type WidgetArrow struct {
	FromLine   int         `json:"fromLine"`
	FromColumn int         `json:"fromColumn"`
	ToLine     int         `json:"toLine"`
	ToColumn   int         `json:"toColumn"`
	Mark       engine.Mark `json:"mark,omitempty"`
}

type WidgetStep struct {
	Value    int    `json:"value"`
	Text     string `json:"text,omitempty"`
	Label    string `json:"label,omitempty"`
	Expected bool   `json:"expected,omitempty"`
}

type StageLine struct {
	Name    string       `json:"name,omitempty"`
	Role    string       `json:"role,omitempty"`
	Shape   engine.Shape `json:"shape,omitempty"`
	Epoch   int64        `json:"epoch,omitempty"`
	Mark    engine.Mark  `json:"mark,omitempty"`
	Note    string       `json:"note,omitempty"`
	Tag     string       `json:"tag,omitempty"`
	Depth   int          `json:"depth,omitempty"`
	Length  int          `json:"length,omitempty"` // the entries in a log or queue, of which Cells may have only some
	Bar     *int         `json:"bar,omitempty"`
	Cursors []LineCursor `json:"cursors,omitempty"`
	Strong  bool         `json:"strong,omitempty"`
	Chips   []Chip       `json:"chips,omitempty"`
	Cells   []Cell       `json:"cells"`
	Gone    []Cell       `json:"gone,omitempty"` // lost entries that the log no longer has
}

type LineCursor struct {
	Name string `json:"name"`
	At   int    `json:"at"`
}

type Chip struct {
	Text  string           `json:"text"`
	Note  string           `json:"note,omitempty"`
	Icon  string           `json:"icon,omitempty"`
	Style engine.ChipStyle `json:"style,omitempty"` // absent for a box
	Mark  engine.Mark      `json:"mark,omitempty"`
	Epoch int64            `json:"epoch,omitempty"`
	At    int              `json:"at,omitempty"`
}

// A StageConsole is a client's terminal.
type StageConsole struct {
	Node     string        `json:"node"`
	Title    string        `json:"title"`
	Note     string        `json:"note,omitempty"`
	Ink      int           `json:"ink,omitempty"`
	Lines    []ConsoleLine `json:"lines,omitempty"`
	Prompt   string        `json:"prompt,omitempty"`
	Busy     string        `json:"busy,omitempty"`
	Action   string        `json:"action,omitempty"` // the start of the action line for typed input
	Next     string        `json:"next,omitempty"`   // the action line that runs the first queued statement
	Queued   []string      `json:"queued"`
	Examples []string      `json:"examples"`
}

type ConsoleLine struct {
	Prompt string `json:"prompt,omitempty"` // set if the line is an input
	Text   string `json:"text"`
	Error  bool   `json:"error,omitempty"`
}
