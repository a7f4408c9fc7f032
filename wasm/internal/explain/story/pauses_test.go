package story_test

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
	"quorumlab/wasm/internal/explain/story"
)

// thumbWindow is how much of a challenge plays in one second. It plays at its figure's speed, or faster so as to take 30 s.
func thumbWindow(c *challenge.Challenge, f *lesson.Figure) engine.Time {
	speed, _ := new(big.Rat).SetString(cmp.Or(f.Speed.Source, "1/20"))
	return max((c.Until()-c.From().At)/30, engine.Time(int64(engine.Second)*speed.Num().Int64()/speed.Denom().Int64()))
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestEveryChallengeCanBeWonWithAThumb(t *testing.T) {
	pages := map[string]*lesson.Lesson{}
	for _, l := range must(lesson.Load(lessons.Files)).Lessons() {
		pages[l.ID] = l
	}
	for _, q := range must(interview.Load(lessons.Files)).Questions() {
		pages[q.ID] = q.Parts
	}
	for id, l := range pages {
		t.Run(id, func(t *testing.T) {
			for _, q := range l.Challenges() {
				if q.Impossible {
					continue
				}
				f, _ := l.Figure(q.Figure.Source)
				c, lines, err := begin(f.Text, q.Rules.Source).Chosen(q.Solve.Source)
				if err != nil {
					t.Fatal(err)
				}
				solution := must(c.Actions(lines))
				// The figure opens paused, and package lessons checks the solution itself.
				if len(solution) == 0 || solution[len(solution)-1].At == c.From() {
					continue
				}
				p := newPlayer(c, solution, thumbWindow(c, f))
				if !p.wins(nil) {
					t.Errorf("%s cannot be won by doing its solution's actions at pauses, or within windows of %v", q.Name, p.window)
				}
			}
		})
	}
}

func begin(start, rules string) *challenge.Challenge {
	s := must(scenario.Parse(start, all.Protocol))
	return must(challenge.New(s, must(challenge.Parse(s.Cluster.Protocol, rules))))
}

// after is the position after all events at a time.
func after(t engine.Time) sim.Position { return sim.Position{At: t, Place: math.MaxInt32} }

// record runs an attempt up to the deadline.
func record(c *challenge.Challenge, acts []sim.Placed) *sim.Recording {
	rec := must(c.Record())
	for _, a := range acts {
		for rec.StepTo(a.At) {
		}
		if err := rec.Act(a.Action); err != nil {
			panic(err)
		}
	}
	for rec.StepTo(after(c.Until())) {
	}
	return rec
}

// A player does a solution's actions in their order, but cannot choose their exact times.
type player struct {
	c        *challenge.Challenge
	solution []sim.Placed
	dropped  []sim.Message // by action; a message's ID depends on the timing of earlier actions
	window   engine.Time
}

func newPlayer(c *challenge.Challenge, solution []sim.Placed, window engine.Time) *player {
	p := &player{c: c, solution: solution, dropped: make([]sim.Message, len(solution)), window: window}
	w := must(c.World())
	for i, a := range solution {
		w.RunTo(a.At)
		for _, m := range w.InFlight() {
			if a.Action == (sim.Drop{Msg: m.ID}) {
				p.dropped[i] = m
			}
		}
		if err := w.Apply(a.Action); err != nil {
			panic(err)
		}
	}
	return p
}

// wins reports whether the rest of the solution can be done after some actions: each of them without moving the playhead, at a
// pause, or anywhere in a window.
func (p *player) wins(done []sim.Placed) bool {
	if len(done) == len(p.solution) {
		trial := must(p.c.Judge(done))
		for !trial.Step(1 << 14) {
		}
		return trial.Verdict().Reached
	}
	here, was := p.c.From(), p.c.From()
	if n := len(done); n > 0 {
		here, was = done[n-1].At, p.solution[n-1].At
	}
	due := here.At + p.solution[len(done)].At.At - was.At
	stops := []sim.Position{here}
	for _, pause := range story.Pauses(p.c, record(p.c, done)) {
		if pause.At > here.At {
			stops = append(stops, after(pause.At))
		}
	}
	distance := func(s sim.Position) engine.Time { return max(s.At-due, due-s.At) }
	slices.SortStableFunc(stops, func(a, b sim.Position) int { return cmp.Compare(distance(a), distance(b)) })
	atStop := func() bool {
		return slices.ContainsFunc(stops[:min(len(stops), 3)], func(s sim.Position) bool { return p.winsAt(done, s) })
	}
	inWindow := func() bool {
		return slices.ContainsFunc([]engine.Time{due - p.window/2, due, due - p.window}, func(from engine.Time) bool {
			return from > here.At && p.winsAt(done, after(from)) && p.winsAt(done, after(from+p.window/2)) && p.winsAt(done, after(from+p.window))
		})
	}
	if distance(stops[0]) > p.window { // the order only saves time
		return inWindow() || atStop()
	}
	return atStop() || inWindow()
}

// winsAt reports whether the challenge can be won with the next action at a position.
func (p *player) winsAt(done []sim.Placed, at sim.Position) bool {
	w := must(p.c.World())
	for _, a := range done {
		if w.RunTo(a.At); w.Apply(a.Action) != nil {
			return false
		}
	}
	w.RunTo(at)
	action, like := p.solution[len(done)].Action, p.dropped[len(done)]
	if like.Body != nil {
		flying := w.InFlight()
		i := slices.IndexFunc(flying, func(m sim.Message) bool {
			return m.From == like.From && m.To == like.To && engine.KindOf(m.Body) == engine.KindOf(like.Body)
		})
		if i < 0 {
			return false
		}
		action = sim.Drop{Msg: flying[i].ID}
	}
	next := sim.Placed{At: w.Position(), Action: action}
	return w.Apply(action) == nil && p.wins(append(slices.Clip(done), next))
}
