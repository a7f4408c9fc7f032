// Package story divides a run into chapters, finds where harm first shows, and explains how the run ended.
//
// It reads a recorded run in four passes:
//
//  1. A scanner collects the events that could begin a chapter, such as faults and new leaders, and ranks them.
//  2. The state at the end is examined for harm, such as lost writes, and for violations, and the history for a client that is not
//     served. These are the [Findings], and no verdict is better than they allow.
//  3. For each kind of harm, a binary search over the recording finds its onset: the event at which it first shows.
//  4. Reruns leave out some of the faults. The [Outcome] names those without which the run would tell another story. Every
//     click can be one, except those that were over before the card's first step. If the reruns reach their limit, it names none.
//
// For example, a reader crashes and restarts a follower, and later isolates the leader and crashes it, which loses two writes. Each
// fault can begin a chapter, and the chapter with the onset is labeled with the lost writes. If a rerun without the follower's crash
// ends alike, the outcome leaves that crash out.
//
// A [Teller] works within a budget and keeps what it has found, so a long run is told over several calls. The result depends only on
// the run, not on the budgets.
package story

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
)

// A Source is a run and what its script says about it.
type Source struct {
	Script     *scenario.Script
	Recording  *sim.Recording
	Marks      []scenario.Mark
	Milestones []scenario.Milestone

	Sandbox bool // it is a sandbox run, whose warm-up has no chapters
	Driven  bool // a reader has acted in it, so an author's chapters cover only its beginning

	// Last is the last event to consider, and Until is the time that the run has reached then.
	Last  sim.EventID
	Until engine.Time
	// Complete says that the run is over at Last, and has an outcome.
	Complete bool
	// Hidden says that the reader must not learn what happens after Last.
	Hidden bool
}

// Finished returns the source for a branch of a script that has been run to its end.
func Finished(script *scenario.Script, branch *scenario.Runner) Source {
	head := branch.Recording().Head()
	src := Source{Script: script, Recording: branch.Recording(), Marks: branch.Marks(), Milestones: branch.Milestones(), Last: head.Count(),
		Until: head.Now(), Complete: true}
	for _, m := range src.Marks {
		src.Sandbox = src.Sandbox || m.Incident != "" && m.Count > 0 && head.Protocol().Sandbox != nil
	}
	return src
}

// A Story is a run as the player presents it.
type Story struct {
	Chapters []Chapter
	Ticks    []Tick
	Outcome  *Outcome // nil unless the source is complete
}

// A Chapter begins at a turning point of a run, and lasts until the next one.
type Chapter struct {
	Event                sim.EventID
	At                   engine.Time
	Title, Icon, Caption string

	Harm      string // that first shows in this chapter: "2 lost writes"
	HarmEvent sim.EventID

	// Only a sandbox's chapters have these.
	Verdict  engine.Verdict // at the chapter's end
	Question string         // the page's headline from here on, if it changes
}

// A Teller tells the story of one branch. The zero value is ready to use.
type Teller struct {
	head   *sim.World // of the recording; a rewind replaces it, which invalidates everything below
	names  phrase.Names
	scan   scanner
	audits map[sim.EventID]*audit
	final  *Findings
	asked  *inquiry // about final

	verdicts map[sim.EventID]engine.Verdict

	Source
	budget int // in simulated events, or work that takes as long
}

// Tell returns the story of a source. If the budget runs out, done is false and the story has no harm and no outcome; call again.
// The outcome names no fault until [Teller.FindCauses] has finished.
func (t *Teller) Tell(src Source, budget int) (s Story, done bool) {
	t.begin(src, budget)
	if r := t.head.Protocol().Recorded; r != nil {
		return t.recorded(r), true
	}
	t.budget -= t.scan.advance(t.Recording, t.Last, t.budget)
	var onsets []onset
	var lostAt map[engine.OpID]engine.Time
	if done = t.scan.last >= t.Last && t.assess(); done {
		onsets, lostAt = t.onsets(), t.lossTimes()
	}
	s.Chapters = t.chapters(onsets)
	if done = done && t.attach(s.Chapters, onsets) && t.judge(s.Chapters); !done {
		s.Chapters, lostAt = t.chapters(nil), nil
	}
	s.Ticks = t.ticks(lostAt)
	if done && t.Complete {
		s.Outcome = t.outcome(onsets, s.Chapters)
	}
	return s, done
}

// Outcome tells a complete source to its end, however long that takes, and returns its outcome with the causes.
func (t *Teller) Outcome(src Source) *Outcome {
	const budget = 1 << 15
	for {
		told, done := t.Tell(src, budget)
		if done && !told.Outcome.Pending {
			return told.Outcome
		}
		for done && !t.FindCauses(budget) {
		}
	}
}

// FindCauses continues the reruns that find the causes of the outcome that was told last, if that is [Outcome.Pending]. It reports
// whether they have finished, after which the story must be told again.
func (t *Teller) FindCauses(budget int) bool {
	if t.asked.pending() {
		t.asked.step(budget)
	}
	return !t.asked.pending()
}

// Findings returns what is wrong at the end of a source, or nil if the budget runs out; call again.
func (t *Teller) Findings(src Source, budget int) *Findings {
	if t.begin(src, budget); !t.assess() {
		return nil
	}
	return t.final
}

func (t *Teller) begin(src Source, budget int) {
	if head := src.Recording.Head(); head != t.head {
		*t = Teller{head: head, names: phrase.Names{}, audits: map[sim.EventID]*audit{}, verdicts: map[sim.EventID]engine.Verdict{}, Source: src}
		t.names.Add(t.seek(0))
	}
	if len(t.audits) > auditsMax {
		clear(t.audits)
		clear(t.verdicts)
	}
	t.Source, t.budget = src, budget
}

// assess examines the world at the last event, and reports whether it has finished.
func (t *Teller) assess() bool {
	if !t.assessed() {
		w := t.seek(t.Last)
		t.names.Add(w)
		if t.Complete {
			t.final = ExamineEnd(w, t.Until)
		} else {
			t.final = Examine(w)
		}
		t.final.event, t.final.Ending = t.Last, t.ending()
		t.audits[t.Last] = auditOf(t.final.Harms)
	}
	return t.final.Check(t.budget)
}

// assessed reports whether the findings are those of the source.
func (t *Teller) assessed() bool {
	f := t.final
	if f == nil || f.event != t.Last || f.Ending != t.ending() {
		return false
	}
	return f.complete == t.Complete && (!f.complete || f.end == t.Until)
}

// ending returns why the run ended, if it has by the last event.
func (t *Teller) ending() *sim.Ending {
	if e := t.head.Ending(); e != nil && e.Event <= t.Last && t.head.Now() <= t.Until {
		return e
	}
	return nil
}

func (t *Teller) seek(k sim.EventID) *sim.World {
	w, err := t.Recording.Seek(k)
	if err != nil {
		panic(err) // a recording always replays
	}
	return w
}

func (t *Teller) timeOf(k sim.EventID) engine.Time { return t.Recording.PositionOf(k).At }
