package story

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
)

// The priorities of candidates. Those below commandRank only fill up a story that has too few chapters.
const (
	incidentRank  = 90
	faultRank     = 80
	declaredRank  = 60 // engine.Out.Chapter
	automaticRank = 55 // a fault that an earlier action scheduled
	leaderRank    = 52
	milestoneRank = 50
	minorRank     = 42 // an action on messages or load
	commandRank   = 40
	responseRank  = 20
	narrationRank = 10

	repeatPenalty = 25 // for a title that the story already has
)

const (
	scanRate      = 10   // events that are read in the time it takes to simulate one
	candidatesMax = 4000 // beyond it, only actions are candidates
	repeatsMax    = 2    // candidates with the same title between two actions
	fillersMax    = 24   // between two actions
	titleMax      = 44   // bytes of a title that is made from narration or a goal
)

// A candidate is an event that could begin a chapter.
type candidate struct {
	Chapter
	rank int

	// A candidate for the actions of one moment has their lines and events. Its title describes the first few of them.
	actions   []string
	events    []sim.EventID
	described int
	minor     bool // none of them is a fault
}

// A scanner collects candidates from a trace, in order, as it grows.
type scanner struct {
	last       sim.EventID
	candidates []candidate

	action    int                  // the first of the recording's actions whose position has not been passed
	moment    int                  // 1 + the index of the latest candidate that has actions
	queued    map[string]int       // commands that wait for their client's turn, by client
	commanded map[engine.OpID]bool // operations of commands, rather than of loads
	leading   map[int32]bool       // by node
	repeats   map[string]int       // by title, since the last action
	fillers   int                  // since the last action
}

// advance reads events up to k, within a budget, and returns what that has cost.
func (s *scanner) advance(rec *sim.Recording, k sim.EventID, budget int) (cost int) {
	if s.repeats == nil {
		s.queued, s.commanded, s.leading, s.repeats = map[string]int{}, map[engine.OpID]bool{}, map[int32]bool{}, map[string]int{}
	}
	n := 0
	for ; s.last < k && n < budget*scanRate; n++ {
		s.last++
		if e := rec.Trace().Event(s.last); e.Kind == sim.KindAction {
			s.readAction(rec.Trace(), e)
		} else {
			s.readStep(rec, e)
		}
	}
	return n / scanRate
}

func (s *scanner) readAction(trace *sim.Trace, e *sim.Event) {
	line := string(trace.Bytes(e.Off, e.Len))
	if rest, ok := strings.CutPrefix(line, "command "); ok {
		client, _, _ := strings.Cut(rest, " ")
		s.queued[client]++
		return
	}
	if e.Node >= 0 && strings.HasPrefix(line, "crash ") {
		s.leading[e.Node] = false
	}
	rank := faultRank
	switch {
	case trace.Part(e):
		return
	case e.Cause == 0:
		s.fillers = 0
		clear(s.repeats)
	case len(s.candidates) >= candidatesMax:
		return
	default:
		rank = automaticRank
	}
	if s.moment == 0 || s.candidates[s.moment-1].At != e.At {
		s.candidates = append(s.candidates, candidate{Chapter: Chapter{Event: s.last, At: e.At}, rank: rank})
		s.moment = len(s.candidates)
	}
	c := &s.candidates[s.moment-1]
	c.actions, c.events = append(c.actions, line), append(c.events, s.last)
}

func (s *scanner) readStep(rec *sim.Recording, e *sim.Event) {
	if len(s.candidates) >= candidatesMax {
		return
	}
	w, trace := rec.Head(), rec.Trace()
	if e.Kind == sim.KindCommand && s.isCommand(rec, e) {
		s.commanded[e.Op] = true
		s.add(e, commandRank, phrase.Command(w.Global().IDs[e.Node], w.Ops()[e.Op-1].In))
	}
	for i := range int(e.NEffects) {
		if x := trace.Effect(e, i); x.Kind == sim.ShownStatus && x.Type >= 0 {
			status := &w.Protocol().Statuses[x.Type]
			leads := status.Shape == engine.Double
			if leads && !s.leading[e.Node] && e.Kind != sim.KindStart {
				s.add(e, leaderRank, w.Global().IDs[e.Node].String()+" becomes "+label(status))
			}
			s.leading[e.Node] = leads
		}
	}
	for line := range strings.Lines(notesOf(trace, e)) {
		if title, ok := engine.ChapterTitle(line); ok {
			s.add(e, declaredRank, title)
		} else if line[0] != engine.AsideMark && s.fillers < fillersMax && e.Kind != sim.KindStart {
			s.add(e, narrationRank, firstClause(line))
		}
	}
}

// isCommand reports whether a command event comes from a command action, rather than from a load.
func (s *scanner) isCommand(rec *sim.Recording, e *sim.Event) bool {
	client, actions := rec.Head().Global().IDs[e.Node], rec.Actions()
	at := sim.Position{At: e.At, Place: int(e.Place)}
	for s.action < len(actions) && actions[s.action].At.Before(at) {
		s.action++
	}
	for i := s.action; i < len(actions) && actions[i].At == at; i++ {
		if c, ok := actions[i].Action.(sim.Command); ok && c.To == client {
			return true
		}
	}
	if len(s.queued) == 0 || s.queued[client.String()] == 0 {
		return false
	}
	s.queued[client.String()]--
	return true
}

func (s *scanner) add(e *sim.Event, rank int, title string) {
	if title == "" || s.repeats[title] == repeatsMax {
		return
	}
	if s.repeats[title]++; rank < commandRank {
		s.fillers++
	}
	s.candidates = append(s.candidates, candidate{Chapter: Chapter{Event: s.last, At: e.At, Title: title}, rank: rank})
}

func label(s *engine.Status) string {
	if s.Label != "" {
		return s.Label
	}
	return s.Name
}

func notesOf(trace *sim.Trace, e *sim.Event) string {
	return string(trace.Bytes(e.Notes, uint32(e.NotesLen)))
}
