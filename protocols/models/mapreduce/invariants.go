package mapreduce

import (
	"slices"

	"quorumlab/protocols/engine"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "output is right", Title: "Each completed reduce task's output matches a sequential run", Check: outputIsRight},
		{Name: "no lost map counts", Title: "A failed worker's map tasks don't count as completed", Check: noLostMapCounts},
	}
}

func outputIsRight(g *engine.Global) error {
	if g.Stepped >= 0 && g.IDs[g.Stepped].Letter() == 'w' {
		return nil
	}
	for _, m := range engine.Each[*master](g) {
		for _, files := range engine.Each[*gfs](g) {
			if files.job != m.job.N {
				continue
			}
			if len(files.outputs) > few { // check each file only when it is written and when its reduce task completes
				if err := m.job.checkOutput(files, files.last); err != nil {
					return err
				}
				return m.job.checkOutput(files, m.job.last)
			}
			for r := range files.outputs {
				if err := m.job.checkOutput(files, r+1); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (j *job) checkOutput(files *gfs, reduce int) error {
	if reduce == 0 || reduce > len(j.Reduces) || reduce > len(files.outputs) || !j.Reduces[reduce-1].Done {
		return nil
	}
	if is, has := linesText(output(j.Words, reduce, len(j.Reduces))), linesText(files.outputs[reduce-1].Lines); is != has {
		return engine.Violated("output file %d contains [%s], but should contain [%s]", reduce, has, is)
	}
	return nil
}

func linesText(lines []Line) string {
	if len(lines) == 0 {
		return "nothing"
	}
	s := ""
	for i, l := range lines {
		if i > 0 {
			s += ", "
		}
		s += l.String()
	}
	return s
}

func noLostMapCounts(g *engine.Global) error {
	for _, m := range engine.Changed[*master](g) {
		if m.failed == 0 {
			continue
		}
		for i := range m.job.Maps {
			if s := &m.job.Maps[i]; s.Done && s.By == m.failed {
				return engine.Violated("map %d is still marked as completed, but its output was lost with %v", i+1, m.failed)
			}
		}
	}
	return nil
}

// Counts is the fact that a worker has started a reduce task with the output of these map tasks.
type Counts struct {
	Reduce int
	Maps   []int
}

// countedOnce checks that no map task's output is counted twice.
type countedOnce struct{}

func (*countedOnce) Observe(at engine.NodeID, fact any) error {
	if c, is := fact.(Counts); is {
		for i, m := range c.Maps {
			if slices.Contains(c.Maps[:i], m) {
				return engine.Violated("%v counts the output of map %d twice in reduce %d", at, m, c.Reduce)
			}
		}
	}
	return nil
}
