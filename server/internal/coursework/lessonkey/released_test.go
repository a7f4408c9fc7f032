package lessonkey_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/server/lesson"
)

// A line of released-points.txt has a lesson's items with their points. A term's homework must not change with an upgrade.
func TestReleasedLessonsKeepTheirItemsAndPoints(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	released, err := os.ReadFile("testdata/released-points.txt")
	if err != nil {
		t.Fatal(err)
	}
	for want := range strings.SplitSeq(strings.TrimSpace(string(released)), "\n") {
		id, _, _ := strings.Cut(want, " ")
		l, ok := course.Lesson(id, "en")
		if !ok {
			t.Fatalf("lesson %s is gone", id)
		}
		var items []string
		for _, item := range keyOf(t, l).Items {
			items = append(items, fmt.Sprint(item.ID, "=", item.Points()))
		}
		slices.Sort(items)
		if got := id + " " + strings.Join(items, " "); got != want {
			t.Errorf("give a new prediction a name, so that it is not an item\n got %s\nwant %s", got, want)
		}
	}
}
