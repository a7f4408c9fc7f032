// Package home is the home page: one story, told beside a run of two-phase commit, and then what the site can be used for.
// web/src/pages/page/home-story.ts drives the run. The cards in the figure are the engine's.
package home

import (
	_ "embed"
	"slices"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// A Page is the home page.
type Page struct {
	pages.Frame
	Run       catalog.Scenario // the one named Scenario
	Lessons   []catalog.Lesson // in the course's order
	Protocols []catalog.Protocol
}

// systemsShown is the number of cards in the row of systems.
const systemsShown = 4

// The setup and the first test of web/docs/users/simtest.md.
var (
	//go:embed setup.txt
	setup string
	//go:embed first-test.txt
	firstTest string
)

// testExcerpt is a part of firstTest.
const testExcerpt = `simtest.Run(t, simtest.Options{}, func(c *simtest.Cluster) {
	c.Server("bank", bank)
	c.Client("shop", shop)
	c.RandomFaults(10 * time.Second)
})`

const embedExcerpt = `<script type="module"
  src="…/element.js"></script>

<quorum-lab
  scenario="` + catalog.Featured + `">
</quorum-lab>`

// Icons, on 20 units.
const (
	crossIcon   = "M5 5L15 15M15 5L5 15"
	restartIcon = "M15.5 7A6.5 6.5 0 1 0 16.5 10.5M16 3V7.2H11.8"
	backIcon    = "M12 5L7 10L12 15"
	pauseIcon   = "M7 4V16M13 4V16"
	playIcon    = "M6 4L16 10L6 16Z"
)

func (p Page) systems() []catalog.Protocol {
	return catalog.ShowcaseProtocols(p.Protocols)[:min(len(p.Protocols), systemsShown)]
}

// storyLesson returns the lesson that explains the story, if the site has it.
func (p Page) storyLesson() (catalog.Lesson, bool) {
	i := slices.IndexFunc(p.Lessons, func(l catalog.Lesson) bool { return l.ID == "two-phase-commit" })
	if i < 0 {
		return catalog.Lesson{}, false
	}
	return p.Lessons[i], true
}

// pictures returns the prerendered figure at both moments. A draft of the site may not have them yet.
func (p Page) pictures() (opening, pause pages.First, ok bool) {
	if p.LoadFirst == nil {
		return opening, pause, false
	}
	opening, hasOpening := p.LoadFirst(firstKey(Opening))
	pause, hasPause := p.LoadFirst(firstKey(Pause))
	return opening, pause, hasOpening && hasPause
}
