package home

import (
	"io/fs"
	"os"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/twophase"
	"quorumlab/protocols/scenario"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// endOf returns the state at the end of a scenario.
func endOf(t *testing.T, text string) *engine.Snapshot {
	t.Helper()
	script, err := scenario.Parse(text, func(string) *engine.Protocol { return &twophase.Protocol })
	if err != nil {
		t.Fatal(err)
	}
	r, err := script.Start(script.Branches[0].Name, nil)
	for err == nil && !r.Done() {
		_, err = r.Step(10_000)
	}
	if err != nil {
		t.Fatal(err)
	}
	return r.Recording().Head().StageSnapshot(nil)
}

func TestTheStorysMomentsAndActionsFitItsRun(t *testing.T) {
	protocol, name, _ := strings.Cut(Scenario, "/")
	file, err := fs.ReadFile(protocols.Scenarios(protocol), "scenarios/"+name+".txt")
	if err != nil {
		t.Fatal(err)
	}
	text, _, _ := strings.Cut(string(file), "----")
	end := endOf(t, text)
	for moment, at := range map[string]engine.Time{second: end.Past.Called(2).At, Pause: end.Now} {
		if want := (time.Duration(at) * time.Microsecond).String(); moment != want {
			t.Errorf("the page has the moment %s, and the run %s", moment, want)
		}
	}
	for _, step := range []struct{ action, plays, alice, bob, lock string }{
		{crash, afterCrash, "$200", "$100", "Still locked"},
		{restart, afterRestart, "$100", "$200", "Not locked"},
	} {
		text += step.action + "\nrun " + step.plays + "\n"
		banks := engine.DrawScene(&twophase.Protocol, endOf(t, text)).Cards[1:]
		for i, want := range []string{step.alice, step.bob} {
			balance, lock := banks[i].Widgets[0].Lines[0].Chips[0].Text, banks[i].Widgets[2].Name
			if balance != want || lock != step.lock {
				t.Errorf("after %s, %s shows %s and %q, want %s and %q", step.action, banks[i].Title, balance, lock, want, step.lock)
			}
		}
	}
}

// The guide's own tests run that code.
func TestTheGoCodeOnThePageIsTheGuides(t *testing.T) {
	guide, err := os.ReadFile("../../../../web/docs/users/simtest.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, code := range append(strings.Split(testExcerpt, "\n"), setup, firstTest, testFinding) {
		if !strings.Contains(string(guide), code) {
			t.Errorf("the guide lacks:\n%s", code)
		}
	}
}

func TestThePageOffersOnlyWhatTheSiteHas(t *testing.T) {
	builtIn := []catalog.Lesson{{ID: "introduction"}, {ID: "two-phase-commit", Minutes: 13}}
	for name, c := range map[string]struct {
		static  bool
		lessons []catalog.Lesson
		has     []string
		lacks   string
	}{
		"served":      {false, builtIn, []string{inviteWay, "13 min", `id="lessons"`, `id="playgrounds"`, `id="teach"`}, sandboxWay},
		"exported":    {true, builtIn, []string{sandboxWay, staticShareText}, inviteWay},
		"own lessons": {false, []catalog.Lesson{{ID: "week-1", Custom: true}}, []string{"/lessons/week-1", learnStart}, lessonWay},
		"no lessons":  {false, nil, []string{crashLabel}, learnStart},
	} {
		var html strings.Builder
		page := Page{Frame: pages.Frame{Words: pages.English(), Static: c.static}, Lessons: c.lessons}
		if err := page.HTML().Render(t.Context(), &html); err != nil {
			t.Fatal(err)
		}
		for _, want := range c.has {
			if !strings.Contains(html.String(), want) {
				t.Errorf("%s: the page lacks %q", name, want)
			}
		}
		if strings.Contains(html.String(), c.lacks) {
			t.Errorf("%s: the page has %q", name, c.lacks)
		}
	}
}
