package lessons_test

import (
	"math"
	"slices"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/server/catalog"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/lessontest"
)

func isPractice(b lesson.Block) bool {
	switch b.(type) {
	case *lesson.Challenge, *lesson.Exercise:
		return true
	}
	return false
}

// The estimate is each lesson's stated time, less the share that the pace model gives to its practice.
func TestTheBasicsTakeTheTimeThatTheyState(t *testing.T) {
	track, _ := catalog.WayOf(catalog.Basics)
	var path []catalog.Lesson
	estimate := 0.0
	for _, l := range course(t).Lessons() {
		if !slices.Contains(track.Lessons, l.ID) {
			continue
		}
		short := *l
		short.Blocks = slices.DeleteFunc(slices.Clone(l.Blocks), isPractice)
		share := float64(lessontest.Pace(&short, all.Protocol)) / float64(lessontest.Pace(l, all.Protocol))
		estimate += share * float64(l.Head.Minutes)
		path = append(path, catalog.Lesson{ID: l.ID, Minutes: l.Head.Minutes})
	}
	stated := float64(catalog.Minutes(track.Along(path)))
	t.Logf("the track states %.0f minutes, and the estimate is %.0f", stated, estimate)
	if math.Abs(stated-estimate) > estimate/10 {
		t.Error("they differ by more than 10%: change practiceMinutes in server/catalog")
	}
	if math.Round(stated/60) != 2 {
		t.Error("its name promises two hours")
	}
}

func TestTheBasicsPutNoLessonBeforeOneThatItBuildsOn(t *testing.T) {
	track, _ := catalog.WayOf(catalog.Basics)
	buildsOn := map[string][]string{}
	for _, l := range course(t).Lessons() { // prerequisites come first
		for _, need := range l.Head.Needs {
			buildsOn[l.ID] = slices.Concat(buildsOn[l.ID], buildsOn[need.Source], []string{need.Source})
		}
	}
	for i, id := range track.Lessons {
		for _, later := range track.Lessons[i+1:] {
			if slices.Contains(buildsOn[id], later) {
				t.Errorf("%s comes before %s", id, later)
			}
		}
	}
}
