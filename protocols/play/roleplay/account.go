package roleplay

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A Step is one item in the account of what happened on every node.
type Step struct {
	At         engine.Time
	Lead, Text string // Lead is a player's choice, or empty
	Kind       StepKind
	Seat       int  // of one seat's choice; otherwise -1
	Responds   bool // a client gets its result in this step, as when a write commits

	q int // of a choice
}

// A StepKind says what a Step is.
type StepKind string

// The kinds of Step. A player's choice is safe, lucky or blamed.
const (
	EventStep     StepKind = "event"
	FaultStep     StepKind = "fault"
	SafeStep      StepKind = "safe"
	LuckyStep     StepKind = "lucky"
	BlamedStep    StepKind = "blamed"
	ViolationStep StepKind = "violation"
)

// account lists the round's decisions, key events and faults in their order.
func (g *Game) account(viewer int, blamed []*choice) (steps []Step) {
	r, fates := g.run, g.fates()
	tell := func(at engine.Time, kind StepKind, text string) {
		if text != "" && !slices.ContainsFunc(steps, func(s Step) bool { return s.Text == text }) {
			steps = append(steps, Step{At: at, Text: text, Kind: kind, Seat: -1})
		}
	}
	r.events(func(id sim.EventID, e *sim.Event, line string) {
		if line != "" {
			if text := g.fault(line); text != "" {
				steps = append(steps, Step{At: e.At, Text: text, Kind: FaultStep, Seat: -1})
			}
			return
		}
		notes, key := g.notes(e)
		had := len(steps)
		for _, c := range r.choices {
			if key = key || c.event == id; c.event == id && c.picked != nil {
				steps = append(steps, g.chose(c, viewer, blamed))
			}
		}
		if len(steps) > had {
			steps[len(steps)-1].Text = notes
		} else if e.Kind == sim.KindStart && had > 0 && strings.HasPrefix(notes, strings.TrimSuffix(steps[had-1].Text, ".")) {
			steps[had-1].Text = notes // "n1 restarts and finds…"
		} else if key {
			tell(e.At, EventStep, notes)
		}
		for f := range r.rec.Trace().EffectsOf(e) {
			if f.Kind == engine.Return && len(steps) > had {
				steps[len(steps)-1].Responds = true
			}
		}
		for _, fate := range []string{delayed, duplicated, lost} {
			for _, s := range g.sends(e, func(f *sim.Effect) bool { return fates[f.Msg] == fate }) {
				if s.Head != "" {
					tell(e.At, FaultStep, engine.Sprint("“%” from % to % is %.", s.Head, g.name(r.idOf(e)), list(s.to), fate))
				}
			}
		}
	})
	return steps
}

// fold makes one step of equal safe choices that different seats made in a row: "You, n3 and n4 choose “Vote yes”."
func (g *Game) fold(steps []Step, viewer int) (folded []Step) {
	var same []*choice // the last step's choices
	for _, s := range steps {
		if s.Kind != SafeStep {
			folded, same = append(folded, s), nil
			continue
		}
		c := g.run.choices[s.q]
		if len(same) == 0 || same[0].picked.Label != c.picked.Label || same[0].About != c.About ||
			slices.ContainsFunc(same, func(other *choice) bool { return other.Seat == c.Seat }) {
			folded, same = append(folded, s), []*choice{c}
			continue
		}
		same = append(same, c)
		last, first := &folded[len(folded)-1], foremost(same, viewer)
		last.Seat, last.q, last.Lead, last.Text = -1, first.Q, g.who(viewer, same...)+" choose "+quoted(c.picked)+".", ""
	}
	return folded
}

func (g *Game) chose(c *choice, viewer int, blamed []*choice) Step {
	s := Step{At: g.run.rec.Trace().Event(c.event).At, Kind: SafeStep, Seat: c.Seat, q: c.Q}
	s.Lead = g.who(viewer, c) + " chooses " + quoted(c.picked) + "."
	if c.Seat == viewer {
		s.Lead = "You choose " + quoted(c.picked) + "."
	}
	if slices.Contains(blamed, c) {
		s.Kind = BlamedStep
	} else if c.unsafe() {
		s.Kind = LuckyStep
	}
	return s
}

// notes returns a step's sentences, and whether it is a chapter or its input is a key one.
func (g *Game) notes(e *sim.Event) (text string, key bool) {
	var sentences []string
	for _, line := range strings.Split(string(g.run.rec.Trace().Bytes(e.Notes, uint32(e.NotesLen))), "\n") {
		if title, marked := engine.ChapterTitle(line); marked {
			key = key || title != ""
		} else if line != "" && line[0] != engine.AsideMark {
			sentences = append(sentences, line)
		}
	}
	if self := g.run.idOf(e); !key && g.run.seatOf(self) >= 0 && (e.Kind == sim.KindRecv || e.Kind == sim.KindTimer || e.Kind == sim.KindCommand) {
		says := g.run.says(self, e.From, e.Off, e.Len)
		key = says.Key || says.Routine
	}
	return g.named(strings.Join(sentences, " ")), key
}

// What the network does to a message. Each completes "is".
const (
	delayed    = "delayed in the network"
	duplicated = "duplicated by the network"
	lost       = "lost"
)

// fates returns the messages that were held back, duplicated or lost. It leaves out those that were sent over a cut link or found
// their receiver down, which an earlier step explains.
func (g *Game) fates() map[sim.MsgID]string {
	fates, down := map[sim.MsgID]string{}, map[int32]bool{}
	g.run.events(func(_ sim.EventID, e *sim.Event, line string) {
		if verb, _, _ := strings.Cut(line, " "); verb == "crash" || verb == "restart" {
			down[e.Node] = verb == "crash"
		}
		if e.Kind == sim.KindLost && !down[e.Node] {
			fates[e.Msg] = lost
		}
		for f := range g.run.rec.Trace().EffectsOf(e) {
			sent := f.Kind == engine.Send || f.Kind == engine.SendUnsynced
			switch {
			case f.Kind == engine.FateDropped, sent && f.Fate == sim.LostByChance:
				fates[f.Msg] = lost
			case f.Kind == engine.FateHeld, sent && f.Fate == sim.Held:
				fates[f.Msg] = delayed
			case f.Kind == engine.FateDuplicated, sent && f.Fate == sim.Doubled:
				fates[f.Msg] = duplicated
			}
		}
	})
	return fates
}

// fault describes an action on a node or on the network. It returns "" for one that only stages the round, or that acts on messages,
// which fates reports.
func (g *Game) fault(line string) string {
	verb, rest, _ := strings.Cut(line, " ")
	words := strings.Fields(rest)
	switch verb {
	case "crash":
		return g.named(words[0] + " crashes.")
	case "restart", "pause", "resume":
		return g.named(words[0] + " " + verb + "s.")
	case "isolate":
		return g.named(words[0] + " is cut off from the network.")
	case "cut":
		return g.named("The link from " + words[0] + " to " + words[1] + " fails.")
	case "partition":
		var groups []string
		for _, group := range strings.Split(rest, "|") {
			groups = append(groups, list(strings.Fields(group)))
		}
		return g.named("A network partition separates " + strings.Join(groups, " from ") + ".")
	case "heal":
		if len(words) == 2 {
			return g.named("The link between " + words[0] + " and " + words[1] + " is restored.")
		}
		return "The network heals."
	}
	return ""
}
