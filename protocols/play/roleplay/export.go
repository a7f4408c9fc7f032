package roleplay

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// scenario returns the text of a scenario that replays the round. Each choice is a decide action, and begins a chapter.
func (g *Game) scenario() string {
	w := g.run.rec.Head()
	take := scenario.Take{Name: scenario.Main, Actions: slices.Clone(g.run.rec.Actions()), Until: w.Now(), Ending: w.Ending()}
	for _, c := range g.run.choices {
		if c.picked == nil {
			continue
		}
		decide := sim.Decide{Node: g.seats()[c.Seat].Node, Decision: c.Decision.Name, Option: c.picked.Option, About: c.About}
		title := []rune(g.who(-1, c) + " chooses " + quoted(c.picked))
		mark := scenario.Mark{At: c.before, First: c.action + len(take.Marks), Count: 1}
		mark.Title = string(title[:min(len(title), scenario.ChapterMax)])
		take.Actions, take.Marks = slices.Insert(take.Actions, mark.First, sim.Placed{At: c.before, Action: decide}), append(take.Marks, mark)
	}
	recorded := g.script.Recorded([]scenario.Take{take})
	recorded.Head = nil
	return engine.Sprint("# Title: Round %: %\n", g.deal.Round+1, g.protocol.Roleplay.Rounds[g.deal.Round].Title) + recorded.String()
}
