package roomlog

import (
	"strconv"
	"testing"
)

// spelledWithJoinersOrManyMarks are ordinary names that logs before allScriptsVersion refuse.
var spelledWithJoinersOrManyMarks = []string{
	"علی\u200cرضا",                   // Persian
	"Raft\u200cها",                   // a Persian plural of a Latin word
	"ශ්\u200dරියා",                   // Sinhala
	"അര്\u200dജുന്\u200d",            // Malayalam, ending in a joiner
	"Ana \U0001f469\u200d\U0001f4bb", // emoji
	"\U0001f3f3\ufe0f\u200d\U0001f308",
	"ᠰᠠᠷ\u180eᠠ", // Mongolian
	"ကျော်",      // Burmese, with four marks
	"လျှို့",     // and with five
}

func TestNamesAndPollsCanUseAnyScript(t *testing.T) {
	l := currentRoom(t, 0, Entry{})
	for i, name := range spelledWithJoinersOrManyMarks {
		l.must(0, Entry{Is: "join", U: strconv.Itoa(i), Name: name})
		if got := l.Participants()[i+1].Name; got != name || Printable(name) != name {
			t.Errorf("%+q is stored as %+q and printed as %+q", name, got, Printable(name))
		}
		l.must(1, Entry{Is: "ask", Text: name, Options: []string{name}})
	}
	for _, lookalike := range []string{"علیرضا", "ع\u200dلیرضا"} {
		l.refused(Taken, 0, Entry{Is: "join", U: "eve", Name: lookalike})
	}
}

func TestInvisibleCharactersAreRefusedWhereNoScriptNeedsThem(t *testing.T) {
	l := currentRoom(t, 0, Entry{})
	for _, name := range []string{
		"\u200d", "\u200cرضا", "رضا \u200cعلی", "علی\u200c\u200cرضا", "Bo\u200db", "Bob\u200c", "\ufe0f\u200d",
		"\u202eرضا", "رضا\u2066", "رضا\u200f", "رضا\u061c", "ر\u200bضا", "ر\u200c\x1b[2J", "ر\u200c\u202e", "ر\u200c\xff",
		"a\u0301\u0301\u0301\u0301", "a\u0301\u0301\u200d\u0301\u0301", "ก\u0e47\u0e47\u0e47\u0e47\u0e47\u0e47",
	} {
		l.refused(Malformed, 0, Entry{Is: "join", U: "eve", Name: name})
		l.refused(Malformed, 1, Entry{Is: "ask", Text: name, Free: true})
	}
}

func TestAnOlderLogStillRefusesJoinersAndLongRunsOfMarks(t *testing.T) {
	l := begin(t, 0, Entry{V: allScriptsVersion - 1})
	for _, name := range spelledWithJoinersOrManyMarks {
		l.refused(Malformed, 0, Entry{Is: "join", U: "u", Name: name})
		l.refused(Malformed, 1, Entry{Is: "ask", Text: name, Free: true})
	}
}
