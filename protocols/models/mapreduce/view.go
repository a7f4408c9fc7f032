package mapreduce

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// Panel names.
const (
	panelTasks   = "tasks"
	panelLeft    = "left"
	panelOutputs = "outputs"
)

// View draws the master with its job.
func (m *master) View(v *engine.View) {
	v.Status("master")
	j := &m.job
	if len(j.Maps) > 0 {
		v.Tally("% left", j.Left[0]+j.Left[1])
	}
	if v.Brief() || len(j.Maps) == 0 {
		return
	}
	v.Fieldf("maps", "% of % completed", j.done(0), len(j.Maps))
	v.Fieldf("reduces", "% of % completed", j.done(1), len(j.Reduces))
	v.Field("backups", j.Backups)
	m.chart.view(v, m.workers)
}

func (c *chart) view(v *engine.View, workers []workerInfo) {
	if len(workers) <= few {
		for i := range workers {
			c.viewWorker(v, workers[i].ID)
		}
	}
	maps, reduces := v.Row(panelLeft), v.Row(panelLeft)
	maps.Name, reduces.Name = "maps", "reduces"
	for _, p := range c.Points {
		maps.Cells = append(maps.Cells, engine.Cell{Text: strconv.Itoa(p.Maps), At: p.At + 1})
		reduces.Cells = append(reduces.Cells, engine.Cell{Text: strconv.Itoa(p.Reduces), At: p.At + 1})
	}
}

// viewWorker draws one worker's executions.
func (c *chart) viewWorker(v *engine.View, id engine.NodeID) {
	row := v.Row(panelTasks)
	row.Name = id.String()
	for _, s := range c.Executions {
		if s.Worker != id {
			continue
		}
		mark, to := engine.Committed, s.To
		if s.To == 0 {
			mark, to = engine.Unmarked, max(c.ms(), s.From+1)
		}
		if s.Backup {
			mark = engine.Doubtful
		}
		row.Stretch(s.From+1, to+1, s.Task.String(), mark)
	}
}

// View draws a worker with its task.
func (w *worker) View(v *engine.View) {
	v.Tier(1)
	switch {
	case w.task.N == 0:
		v.Status("idle")
	case w.backup:
		v.Status("backup")
	case w.task.Reduces:
		v.Status("reducing")
	default:
		v.Status("mapping")
	}
	if w.task.N > 0 {
		v.Tally("%", w.task.String())
	}
	if v.Brief() {
		return
	}
	if len(w.unfetched) > 0 {
		v.Field("map outputs to fetch", len(w.unfetched))
	}
	for _, r := range w.written[:min(len(w.written), linesShown)] {
		v.Field("map "+strconv.Itoa(r.Map)+", for reduce "+strconv.Itoa(r.Reduce), r.Words)
	}
}

// linesShown limits the rows of each list in a view.
const linesShown = 24

// View draws GFS with the output files.
func (g *gfs) View(v *engine.View) {
	v.Tier(1)
	v.Status("files")
	if v.Brief() {
		return
	}
	shown := 0
	for _, f := range g.outputs {
		if len(f.Lines) == 0 || shown == linesShown {
			continue
		}
		shown++
		row := v.Row(panelOutputs)
		row.Name = strconv.Itoa(f.Reduce)
		for _, l := range f.Lines {
			row.Cell(l.String(), 0, engine.Unmarked)
		}
	}
}
