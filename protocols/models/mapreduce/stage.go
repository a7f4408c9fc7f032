package mapreduce

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/storecard"
)

// Limits of the stage.
const (
	maxTaskCells  = 16 // per phase; a larger job has a meter for each
	splitsShown   = 3
	filesShown    = 6
	maxWorkerCard = 7 // more workers are drawn as tiles or dots, without their data
)

// The colors of tasks.
const (
	mapInk    = 2
	reduceInk = 6
)

// stage draws the input splits, the workers and the output files from left to right, with the master above the workers.
func stage(s *engine.Scene) {
	m, ok := engine.Find[*master](&s.Global, engine.ID('m', 1))
	if !ok {
		return
	}
	p, workers := s.Params.(Params), s.Group("Workers")
	workers.Columns = 3
	s.Thumbnail = []engine.End{m.draw(s, p).End}
	s.Link(engine.At(m.ID), workers.End(), engine.ControlLink, "tasks, pings")
	s.Link(m.job.drawInput(s, p).End, workers.End(), engine.DataLink, "splits")
	detailed := len(s.OfRole("worker")) <= maxWorkerCard
	for _, w := range engine.Each[*worker](&s.Global) {
		w.draw(s, m, detailed).In(workers)
	}
	s.Link(workers.End(), workers.End(), engine.PeerLink, "shuffle").State = engine.QuietLink
	for id, g := range engine.Each[*gfs](&s.Global) {
		g.draw(s, p)
		s.Link(workers.End(), engine.At(id), engine.DataLink, "rename")
	}
	s.Legend(engine.Sample(engine.Committed), "completed map task").Ink = mapInk
	s.Legend(engine.Sample(engine.Committed), "completed reduce task").Ink = reduceInk
	s.Legend(engine.Sample(engine.Unmarked), "running").Ink = mapInk
	s.Legend(engine.Sample(engine.Doubtful), "running twice")
	s.Legend(engine.Sample(engine.Lost), "map output lost")
}

// draw adds the master's card: a cell for each task, with the worker that runs it or has completed it.
func (m *master) draw(s *engine.Scene, p Params) *engine.Card {
	c, j := s.Card(m.ID, "Master", engine.ControllerIcon, 1), &m.job
	c.Control = true
	switch {
	case len(j.Maps) == 0:
		c.Status("", "no job")
	case !j.Runs:
		c.Status(engine.Square, "job % finished", j.N)
	case j.Left[0] > 0:
		c.Activity(engine.Hexagon, "job %: mapping", j.N)
	default:
		c.Activity(engine.Hexagon, "job %: reducing", j.N)
	}
	if max(p.Maps, p.Reduces) > maxTaskCells {
		c.Meter("map tasks", j.done(0), cmp.Or(len(j.Maps), p.Maps))
		c.Meter("reduce tasks", j.done(1), cmp.Or(len(j.Reduces), p.Reduces))
		return c
	}
	blocks := c.Blocks(2, max(p.Maps, p.Reduces))
	blocks.Chars = 3
	phase := func(name string, tasks []state, ink int64) {
		line := blocks.Line(name)
		for _, t := range tasks[:min(len(tasks), blocks.Width)] {
			switch cell := line.Cell(""); {
			case t.Done && ink == mapInk && j.Runs && s.Member(t.By).Down:
				cell.Text, cell.Mark = t.By.String(), engine.Lost
			case t.Done:
				cell.Text, cell.Mark, cell.Epoch = t.By.String(), engine.Committed, ink
			case t.On[1] != 0:
				cell.Text, cell.Mark = t.On[0].String(), engine.Doubtful
			case t.On[0] != 0:
				cell.Text, cell.Epoch = t.On[0].String(), ink
			}
		}
	}
	phase("map tasks", j.Maps, mapInk)
	phase("reduce tasks", j.Reduces, reduceInk)
	return c
}

// drawInput adds a card with the input splits, beginning with the first that has not been mapped.
func (j *job) drawInput(s *engine.Scene, p Params) *engine.Card {
	c := s.Inset("input", "Input", engine.QueueIcon, 0).Status("", "%", say.Count(cmp.Or(len(j.Maps), p.Maps), "split", "splits"))
	table := c.Table(min(p.Maps, splitsShown), engine.Column{Chars: 2}, engine.Column{Name: "split", Chars: 14})
	table.Text = "no job"
	first := max(0, min(slices.IndexFunc(j.Maps, func(t state) bool { return !t.Done }), len(j.Maps)-table.Height))
	for n := first + 1; n <= min(len(j.Maps), first+table.Height); n++ {
		table.Row(strconv.Itoa(n), strings.Join(split(j.Words, n, len(j.Maps)), " "))
	}
	return c
}

// draw adds the worker's card. If detailed, it has the map output on the worker's local disk.
func (w *worker) draw(s *engine.Scene, m *master, detailed bool) *engine.Card {
	c := s.Card(w.ID, "Worker", engine.WorkerIcon, 1)
	info := m.findWorker(w.ID)
	c.Excluded = info != nil && info.Failed
	switch {
	case c.Excluded:
		c.Status(engine.Octagon, "marked failed")
	case w.task.N == 0:
		c.Activity("", "idle")
	case w.reads:
		c.Activity(engine.Square, "shuffle %", w.task.N)
	case w.backup:
		c.Activity(engine.Diamond, "backup %", w.task.N)
	case w.task.Reduces:
		c.Activity(engine.Square, "%", w.task.String())
	default:
		c.Activity(engine.Circle, "%", w.task.String())
	}
	if w.task.N > 0 && !c.Excluded {
		c.Busy = 1
	}
	if !detailed {
		return c
	}
	const width = 3
	blocks := c.Blocks(1, width)
	blocks.Chars = 3
	line, down := blocks.Line("map output"), s.Member(w.ID).Down
	var maps []int
	for _, r := range w.written {
		if w.job == m.job.N && (len(maps) == 0 || maps[len(maps)-1] != r.Map) {
			maps = append(maps, r.Map)
		}
	}
	if len(maps) > width {
		line.Note = "+" + strconv.Itoa(len(maps)-width)
	}
	for _, n := range maps[max(0, len(maps)-width):] {
		cell := line.Cell("M" + strconv.Itoa(n))
		if cell.Mark, cell.Epoch = engine.Committed, mapInk; down {
			cell.Mark = engine.Lost
		}
	}
	return c
}

// draw adds the file system's card, with the word counts in each output file.
func (g *gfs) draw(s *engine.Scene, p Params) {
	c := s.Card(g.ID, "GFS output", engine.DatabaseIcon, 2)
	table := c.Table(min(p.Reduces, filesShown), engine.Column{Chars: 3}, engine.Column{Name: "word counts", Chars: 18})
	table.Text = "no files"
	if storecard.Wiped(&s.Snapshot, g.ID) {
		return
	}
	for _, f := range g.outputs {
		if f.Reduce == 0 {
			continue
		}
		counts := make([]string, len(f.Lines))
		for i, l := range f.Lines {
			counts[i] = l.String()
		}
		name := &table.Row("R"+strconv.Itoa(f.Reduce), strings.Join(counts, ", ")).Cells[0]
		name.Mark, name.Epoch = engine.Committed, reduceInk
	}
}
