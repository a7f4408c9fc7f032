package mapreduce

import "quorumlab/protocols/engine"

type (
	kindForm struct {
		Tasks string `arg:"true" oneof:"maps reduces"`
	}
	wordForm struct {
		Word string `arg:"true" min:"1" max:"40"`
	}
	noForm struct{}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("done", "the number of completed map or reduce tasks", func(g *engine.Global, f kindForm) int64 {
			if f.Tasks == "maps" {
				return int64(jobOf(g).done(0))
			}
			return int64(jobOf(g).done(1))
		}).Said("completed {tasks}").Labeled("completed tasks"),
		engine.Measure("backups", "the number of backup tasks started", func(g *engine.Global, _ noForm) int64 {
			return int64(jobOf(g).Backups)
		}).Said("backup tasks").Labeled("backup tasks"),
		engine.Measure("work", "the number of task executions started, including backups and re-executions", func(g *engine.Global, _ noForm) int64 {
			return int64(jobOf(g).Begun)
		}).Said("task executions").Labeled("task executions").Aliased("executions"),
		engine.Measure("wasted", "backups and re-executions, as a percentage of the number of tasks", func(g *engine.Global, _ noForm) int64 {
			j := jobOf(g)
			if tasks := len(j.Maps) + len(j.Reduces); tasks > 0 {
				return int64(max(0, j.Begun-tasks) * 100 / tasks)
			}
			return 0
		}).Said("extra executions, as a percentage of tasks").Labeled("extra executions (%)"),
		engine.Measure("word", "the count that the output gives for a word", func(g *engine.Global, f wordForm) int64 {
			times, _ := outputFor(g, f.Word)
			return times
		}).Said("occurrences of “{word}” counted in the output").Labeled("count of a word"),
		engine.Measure("copies", "the number of output lines for a word", func(g *engine.Global, f wordForm) int64 {
			_, lines := outputFor(g, f.Word)
			return lines
		}).Said("output lines for “{word}”").Labeled("output lines for a word"),
		engine.Measure("renames", "the number of times that a temporary file was renamed to an output file", func(g *engine.Global, _ noForm) (n int64) {
			for _, files := range engine.Each[*gfs](g) {
				n = int64(files.renames)
			}
			return n
		}).Said("output file renames").Labeled("output file renames"),
	}
}

// jobOf returns the current or last job, or an empty one while the master is down.
func jobOf(g *engine.Global) *job {
	for _, m := range engine.Each[*master](g) {
		return &m.job
	}
	return new(job)
}

// outputFor returns a word's total count in the output and the number of lines that it has.
func outputFor(g *engine.Global, word string) (times, lines int64) {
	for _, f := range outputsOf(g) {
		for _, l := range f.Lines {
			if l.Word == word {
				times += int64(l.Times)
				lines++
			}
		}
	}
	return times, lines
}

// outputsOf returns the output files, reading GFS's disk if it is down.
func outputsOf(g *engine.Global) []File {
	for i, id := range g.IDs {
		if files, up := g.Nodes[i].(*gfs); up {
			return files.outputs
		} else if d := g.Disk(i); id.Letter() == 'g' && d != nil {
			files := new(gfs)
			files.read(d)
			return files.outputs
		}
	}
	return nil
}
