package pages

import (
	"strconv"

	"quorumlab/server/lesson"
)

// searchResult describes a model check's known result, worded like the live result in the browser.
func (m Lesson) searchResult(f *lesson.Find) string {
	if f.Goal {
		return Put(m.said().ComesNever, "states", withCommas(f.States))
	}
	if f.Breaks() == "" {
		return Put(m.said().ComesNothing, "states", withCommas(f.States))
	}
	return Put(m.said().ComesBroken, "steps", strconv.Itoa(f.Steps), "promise", f.Promise())
}

func findID(f *lesson.Find) string { return "find-" + strconv.Itoa(f.Number) }

// withCommas formats n with thousands separators: 20,684.
func withCommas(n int) string {
	s := strconv.Itoa(n)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}
