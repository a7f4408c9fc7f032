package roomlog

import (
	"strconv"
	"strings"
	"testing"
)

func TestANameCanNeitherHideNorPassForAnother(t *testing.T) {
	l := begin(t, 0, Entry{})
	join := func(u, name string) Entry { return Entry{Is: "join", U: u, Name: name} }
	l.must(0, join("ana", "Ana  López "))
	if got := l.Participants()[1].Name; got != "Ana López" {
		t.Errorf("expected single spaces, got %q", got)
	}
	for _, name := range []string{"ana lópez", "ANA LÓPEZ", "AnaLópez", "Ana\u00a0López", "student 0",
		"\u0410na L\u00f3\u0440\u0435z", "Ana\u034f López", "Ana López\ufe0f", "\u0430na l\u00f3pez", "Student O"} {
		l.refused(Taken, 0, join("eve", name))
	}
	for _, name := range []string{"", " \t", "\u202eanA", "a\x1b[31m", "a\u200bb", "\u3164", "a\xff", "\ufe0f", "a\u0301\u0301\u0301\u0301"} {
		l.refused(Malformed, 0, join("eve", name))
	}
	l.refused(Limit, 0, join("eve", strings.Repeat("x", 10_000)))
	l.must(0, join("eve", "<img onerror>")) // text is text: who shows it escapes it
	l.must(1, Entry{Is: "name", P: 3, Name: "Eve"})
	l.refused(Taken, 1, Entry{Is: "name", P: 3, Name: "Student0"})
	l.must(1, Entry{Is: "name", P: 3, Name: "EVE"})
	for i, name := range []string{"Gail", "Gali", "Ọkáfọ̀r", "Нина", "नीना", "Ana ❤️"} {
		l.must(0, join(strconv.Itoa(i), name))
	}
}

func TestAStudentMayChooseANameUntilTheTeacherDoes(t *testing.T) {
	l := begin(t, 2, Entry{V: PlayingVersion, Can: CanWatch})
	l.must(2, Entry{Is: "name", P: 2, Name: "Bo"})
	l.refused(NoRight, 2, Entry{Is: "name", P: 3, Name: "Cy"})
	l.must(1, Entry{Is: "name", P: 2, Name: "Robert"})
	l.refused(NoRight, 2, Entry{Is: "name", P: 2, Name: "Bo"})
	l.must(1, Entry{Is: "grant", To: Participants{3}})
	l.refused(NoRight, 3, Entry{Is: "name", P: 3, Name: "Cy"})
}
