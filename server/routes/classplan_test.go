package routes

import (
	"math"
	"slices"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
	"quorumlab/server/rooms/wire"
)

// toldCourse returns the site's lessons with their challenges described, as a server has them.
func toldCourse(t *testing.T) *lesson.Course {
	t.Helper()
	course, err := lesson.Load(lessons.Files)
	if err == nil {
		err = course.Tell(all.Protocol)
	}
	if err != nil {
		t.Fatal(err)
	}
	return course
}

// A room's log has limits on scenarios, questions and answers that a lesson does not have.
func TestARoomAcceptsEveryPartOfEveryClassPlan(t *testing.T) {
	s := rich(t)
	plans := map[string][]pages.Stage{"90 minutes": s.words.Teach.Stages}
	for _, l := range toldCourse(t).Lessons() {
		plans[l.ID] = s.planOf(l)
	}
	for name, plan := range plans {
		t.Run(name, func(t *testing.T) {
			// The stored plan also has the current poll and scenario.
			if size := len(planJSON(plan, 0)); size == 0 || size > wire.PlanMax/2 {
				t.Fatalf("the plan has %d bytes", size)
			}
			room := newPlannedRoom(t)
			for i, part := range plan {
				if part.Roles != "" && i > 0 {
					continue
				}
				room.open(part)
				if ask := part.Ask; len(ask.Options) > 0 {
					room.apply(roomlog.Entry{Is: "ask", Text: ask.Text, Options: ask.Options})
					room.apply(roomlog.Entry{Is: "close", Q: len(room.Questions()), Right: ask.Options[ask.Right-1], Text: part.Why, Options: ask.Whys})
				}
				if part.Challenge != nil {
					room.startChallenge(part)
				}
			}
		})
	}
}

func TestAPlayedRunEndsAsItsPollsAnswerSays(t *testing.T) {
	s := rich(t)
	for _, l := range toldCourse(t).Lessons() {
		plan := s.planOf(l)
		for _, q := range l.Predictions() {
			if f, _ := l.Figure(q.Figure.Source); f.Curtain != nil || !q.Counts() {
				continue
			}
			t.Run(l.ID+"/"+q.Figure.Source, func(t *testing.T) {
				i := slices.IndexFunc(plan, func(x pages.Stage) bool { return x.Part == "fig-"+q.Figure.Source && x.Until == q.Until.Source })
				if i < 0 {
					t.Fatal("no part plays the outcome")
				}
				room := newPlannedRoom(t)
				room.open(plan[i])
				right := q.Options[slices.IndexFunc(q.Options, func(o lesson.Option) bool { return o.Right })]
				room.expect(right.Expect.Source, q.Until.Source)
			})
		}
	}
}

func TestARoomJudgesEachPlansChallengeAsItsLessonDoes(t *testing.T) {
	s := rich(t)
	for _, l := range toldCourse(t).Lessons() {
		t.Run(l.ID, func(t *testing.T) {
			t.Parallel()
			plan, challenges := s.planOf(l), l.Challenges()
			part := plan[len(plan)-1]
			c := challenges[slices.IndexFunc(challenges, func(c *lesson.Challenge) bool { return part.Part == "challenge-"+c.Name.Source })]
			if c.Impossible && slices.ContainsFunc(challenges, func(c *lesson.Challenge) bool { return !c.Impossible }) {
				t.Error("the plan passes over a challenge that can be won")
			}
			room := newPlannedRoom(t)
			room.open(part)
			room.startChallenge(part)
			if room.wins("", math.MaxInt) {
				t.Error("doing nothing wins")
			}
			for _, trick := range c.Tricks {
				if room.wins(trick.Do.String(), math.MaxInt) {
					t.Errorf("the trick %q wins", trick.Do)
				}
			}
			if !c.Impossible && !room.wins(c.Solve.Source, 3) { // the lesson's own test tries every seed
				t.Error("the solution loses")
			}
		})
	}
}

func TestAClassPlaysTheNodesAfterItsLastRun(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	s := rich(t)
	for id, protocol := range playedInClass {
		l, ok := course.Lesson(id, lesson.English)
		if p := all.Protocol(protocol); !ok || p == nil || p.Roleplay == nil {
			t.Errorf("%s: no such lesson, or %s has no rounds", id, protocol)
			continue
		}
		plan := s.planOf(l)
		if i := slices.IndexFunc(plan, func(x pages.Stage) bool { return x.Roles == protocol }); i < 1 || i != len(plan)-2 || plan[i+1].Challenge == nil {
			t.Errorf("%s: the class plays %s in part %d of %d, want just before the challenge", id, protocol, i+1, len(plan))
		}
	}
}
