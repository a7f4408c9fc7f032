package lesson

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
)

// twoFigures parses a teacher's lesson. keys are added to its first figure, and the text follows the second.
func twoFigures(keys, text string) (*Lesson, Problems) {
	source := "# Title\n\n```figure\nname: a\ntitle: A\nalt: A\n" + keys + "\n```\n\n```figure\nname: b\ntitle: B\nalt: B\n```\n\n" + text
	scenario := &fstest.MapFile{Data: []byte("cluster raft\n")}
	return parse(fstest.MapFS{"x/lesson.md": {Data: []byte(source)}, "x/a.txt": scenario, "x/b.txt": scenario}, "x/lesson.md", true)
}

func TestCountersOnAnyFigureOptALessonIn(t *testing.T) {
	for keys, want := range map[string][2]bool{
		"":                               {false, false},
		"hide: [legend]":                 {false, false},
		"counters: []":                   {true, true},
		"counters: []\nagainst: b":       {true, true},
		"counters: []\nview: [consoles]": {true, true},
	} {
		l, problems := twoFigures(keys, "")
		if len(problems) > 0 {
			t.Fatal(problems)
		}
		if got := [2]bool{l.Figures()[0].Framed(), l.Figures()[1].Framed()}; got != want {
			t.Errorf("%q: the figures are framed: %v, want %v", keys, got, want)
		}
	}
}

func TestAStepIsTextWhoseFirstLinkIsToTheLatestFigure(t *testing.T) {
	l, _ := twoFigures("counters: []", "one *[x](b@1ms)*\n\ntwo [x](a@1ms) [x](b@1ms)\n\n- three\n- four [x](/glossary) [x](b@1ms)\n")
	var steps []string
	for _, p := range blocks[*Prose](l) {
		for _, m := range regexp.MustCompile(`data-step="">(\w+)`).FindAllStringSubmatch(p.HTML, -1) {
			steps = append(steps, m[1])
		}
	}
	if got := strings.Join(steps, " "); got != "one four" {
		t.Errorf("the steps are %q", got)
	}
}

func TestALinksTitleMustNameAViewOnlyInALessonThatHasOptedIn(t *testing.T) {
	const links = `[x](b@1ms "spacetime") [x](b@1ms "See this")`
	if _, problems := twoFigures("", links); len(problems) > 0 {
		t.Errorf("without counters: %v", problems)
	}
	_, problems := twoFigures("counters: []", links)
	if len(problems) != 1 || !strings.Contains(fmt.Sprint(problems), `(cluster spacetime), not "See this"`) {
		t.Errorf("with counters: %v", problems)
	}
}
