package program

import (
	_ "embed"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/server/catalog"
)

// taught lists the terms of a distributed systems course, each with the lessons and protocols that cover it. One of those must be
// among the first search results, and on the map. A browser test follows the same links.
//
//go:embed testdata/taught.txt
var taught string

// firstAnswers is how many search results a reader looks at.
const firstAnswers = 3

var (
	answers = regexp.MustCompile(`<li><a href="([^"]*)"`)
	mapped  = regexp.MustCompile(`<li id="(lesson|protocol)-([^"]+)"`)
	shown   = regexp.MustCompile(`<a class="ql-b main" href="([^"]*)"`)
)

// mapStops returns the run that /map links to for each lesson or protocol page, or "" for a planned one.
func mapStops(t *testing.T, site string) map[string]string {
	t.Helper()
	_, page := get(t, site+"/map")
	places := mapped.FindAllSubmatchIndex(page, -1)
	stops := map[string]string{}
	for i, at := range places {
		end := len(page)
		if i+1 < len(places) {
			end = places[i+1][0]
		}
		path := "/lessons/"
		if string(page[at[2]:at[3]]) == "protocol" {
			path = "/play/"
		}
		run := ""
		if link := shown.FindSubmatch(page[at[0]:end]); link != nil {
			run = html.UnescapeString(string(link[1]))
		}
		stops[path+string(page[at[4]:at[5]])] = run
	}
	return stops
}

func TestEachCourseTermLeadsToARunThroughSearchAndTheMap(t *testing.T) {
	site := sharedSite(t)
	stops := mapStops(t, site)
	for _, row := range columns(taught) {
		word, things := row[0], strings.Fields(row[1])
		_, body := get(t, site+"/find?q="+url.QueryEscape(word))
		_, found, _ := strings.Cut(string(body), `<div id="answers"`)
		var first []string
		for _, a := range answers.FindAllStringSubmatch(found, firstAnswers) {
			first = append(first, a[1])
		}
		var here, awaited bool
		for _, name := range things {
			for _, path := range []string{"/lessons/" + name, "/play/" + name} {
				run, ok := stops[path]
				here = here || run != "" && slices.Contains(first, path)
				awaited = awaited || ok && run == ""
			}
		}
		if !here && (!awaited || !strings.Contains(found, "No lesson covers")) {
			t.Errorf("%q: the first results are %s, and none of them leads to a run of %s", word, first, row[1])
		}
	}
}

func TestPlannedItemsAreOnTheMapOnlyUntilTheyExist(t *testing.T) {
	c, err := builtin()
	if err != nil {
		t.Fatal(err)
	}
	const gone = "%s exists: remove it from server/catalog/awaited.go"
	stops := mapStops(t, sharedSite(t))
	for _, a := range catalog.AwaitedLessons {
		if stops["/lessons/"+a.ID] != "" {
			t.Errorf(gone, "the lesson "+a.ID)
		}
	}
	for _, a := range catalog.AwaitedProtocols {
		if _, ok := c.Protocol(a.ID); ok {
			t.Errorf(gone, "the protocol "+a.ID)
		}
	}
	for _, topic := range catalog.Coming {
		if _, ok := stops["/lessons/"+topic.Lesson]; !ok {
			t.Errorf("the lesson %s is not on the map: expected it in server/catalog/awaited.go", topic.Lesson)
		}
	}
}

// A run must show at least minEvents events in the first watchSeconds of playback.
const (
	watchSeconds = 5 // seconds
	minEvents    = 3
)

func TestEachRunOnTheMapShowsSomethingAtOnce(t *testing.T) {
	c, err := builtin()
	if err != nil {
		t.Fatal(err)
	}
	for page, run := range mapStops(t, sharedSite(t)) {
		if run == "" {
			continue
		}
		t.Run(strings.TrimPrefix(page, "/"), func(t *testing.T) {
			t.Parallel()
			to, err := url.Parse(run)
			if err != nil {
				t.Fatal(err)
			}
			s, ok := c.Scenario(strings.TrimPrefix(to.Path, "/play/"))
			if !ok {
				t.Fatalf("there is no run %s", to.Path)
			}
			from, events := earlyEvents(t, s, to.Query().Get("at"), to.Query().Get("play"))
			if events < minEvents {
				t.Errorf("%s: in the first %d s only %d events occur after %v", run, watchSeconds, events, from)
			}
		})
	}
}

// earlyEvents returns the start time and the number of events in the first watchSeconds of playback.
func earlyEvents(t *testing.T, s catalog.Scenario, at, speed string) (from engine.Time, events int) {
	t.Helper()
	script, err := scenario.Parse(s.Text, all.Protocol)
	if err != nil {
		t.Fatalf("%s: %v", s.Name, err)
	}
	if at != "" {
		p, err := sim.ParsePosition(at)
		if err != nil {
			t.Fatalf("%s: %v", s.Name, err)
		}
		from = p.At
	}
	until := from + engine.Time(float64(watchSeconds*engine.Second)*pace(t, all.Protocol(s.Protocol), speed))
	r, err := script.Start(script.Branches[0].Name, nil)
	if err != nil {
		t.Fatalf("%s: %v", s.Name, err)
	}
	for over := false; !over && r.Recording().Head().Now() < until; {
		if over, err = r.Step(100); err != nil {
			t.Fatalf("%s: %v", s.Name, err)
		}
	}
	trace := r.Recording().Trace()
	for k := trace.Len(); k > 0; k-- {
		if e := trace.Event(sim.EventID(k)); e.At < from {
			break
		} else if e.At <= until {
			events++
		}
	}
	return from, events
}

// pace returns the playback speed, in virtual seconds per real second.
func pace(t *testing.T, p *engine.Protocol, speed string) float64 {
	t.Helper()
	switch {
	case speed != "":
		over, under, ok := strings.Cut(speed, "/")
		a, err := strconv.ParseFloat(over, 64)
		if err != nil {
			t.Fatal(err)
		}
		if !ok {
			return a
		}
		b, err := strconv.ParseFloat(under, 64)
		if err != nil {
			t.Fatal(err)
		}
		return a / b
	case p.Minutes:
		return 20
	case p.Seconds:
		return 1
	}
	return 1. / 20
}

func TestPrerequisitesAndFeaturedRunsOnTheMapExist(t *testing.T) {
	c, err := builtin()
	if err != nil {
		t.Fatal(err)
	}
	stops := mapStops(t, sharedSite(t))
	for name, stands := range catalog.Stands {
		for _, on := range append([]string{name}, stands...) {
			if stops["/play/"+on] == "" && (on == name || stops["/lessons/"+on] == "") {
				t.Errorf("%s builds on %v: there is no %s", name, stands, on)
			}
		}
	}
	for name, s := range catalog.Sights {
		if of, ok := c.Scenario(s.Run); !ok || of.Protocol != name {
			t.Errorf("%s features %s, which is not one of its scenarios", name, s.Run)
		}
	}
	for id, s := range catalog.LessonSights {
		if _, ok := c.Scenario(s.Run); !ok || stops["/lessons/"+id] == "" {
			t.Errorf("lesson %s features %s, but the lesson or the scenario does not exist", id, s.Run)
		}
	}
}
