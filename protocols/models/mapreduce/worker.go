package mapreduce

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A worker runs one task at a time. Its map output is lost if it crashes.
type worker struct {
	engine.Config[Params]
	job       int
	task      Task // N is 0 if idle
	backup    bool
	words     []string // a map task's split, or a reduce task's input so far
	outputs   int      // the job's number of reduce tasks
	reads     bool     // a reduce task is still fetching its input
	unfetched []Source // the input still to fetch
	counts    []int    // the map tasks whose output it has fetched
	renames   *Rename  // the unacknowledged request to GFS
	written   []Region
}

// work is the timer that simulates a task's running time.
type work struct {
	Job  int `id:"true"`
	Task Task
}

func (w *worker) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		if e.Restart || w.Joining {
			out.Send(w.Of('m')[0], Register{})
		}
	case Ping:
		out.Send(in.From, Pong{})
		out.Stays()
	case Assign:
		w.assigned(e, out)
	case Located:
		w.located(e, out)
	case Fetch:
		w.fetched(in.From, e, out)
	case Partition:
		w.received(in.From, e, out)
	case work:
		w.finishTask(out)
	case Renamed:
		w.renamed(e, out)
	case Restarted:
		if w.renames != nil {
			out.Send(in.From, *w.renames)
		}
	}
}

func (w *worker) assigned(e Assign, out *engine.Out) {
	if w.task.N > 0 {
		out.CancelTimer(work{w.job, w.task})
	}
	if e.Job != w.job {
		w.written = nil
	}
	w.job, w.task, w.backup, w.outputs = e.Job, e.Task, e.Backup, e.Outputs
	w.words, w.reads, w.unfetched, w.counts, w.renames = e.Words, e.Task.Reduces, nil, nil, nil
	if !e.Task.Reduces {
		out.Work(work{w.job, w.task}, w.Params.Map)
		return
	}
	w.unfetched = append(w.unfetched, e.Sources...)
	for _, s := range e.Sources {
		if maps := mapsAt(s.At, e.Sources); maps[0] == s.Map {
			w.fetch(s.At, maps, out)
		}
	}
	w.begin(out)
}

// mapsAt returns the map tasks whose output is on the given worker.
func mapsAt(id engine.NodeID, sources []Source) (maps []int) {
	for _, s := range sources {
		if s.At == id {
			maps = append(maps, s.Map)
		}
	}
	return maps
}

// fetch requests map output from a worker. Local output is read directly.
func (w *worker) fetch(at engine.NodeID, maps []int, out *engine.Out) {
	ask := Fetch{w.job, w.task.N, maps}
	if at == w.ID {
		w.take(at, w.read(ask))
	} else {
		out.Send(at, ask)
	}
}

// read returns the requested regions that the worker has. Any others were lost in a restart.
func (w *worker) read(e Fetch) (regions []Region) {
	for _, r := range w.written {
		if e.Job == w.job && r.Reduce == e.Reduce && slices.Contains(e.Maps, r.Map) {
			regions = append(regions, r)
		}
	}
	return regions
}

func (w *worker) fetched(from engine.NodeID, e Fetch, out *engine.Out) {
	regions := w.read(e)
	if len(regions) < len(e.Maps) {
		out.Note("% asks % for map output that was lost when that worker restarted.", from, w.ID)
	}
	if len(regions) > 0 {
		out.Send(from, Partition{e.Job, e.Reduce, regions})
	}
}

func (w *worker) received(from engine.NodeID, e Partition, out *engine.Out) {
	if e.Job == w.job && w.task == (Task{true, e.Reduce}) {
		w.take(from, e.Regions)
		w.begin(out)
	}
}

// take adds fetched regions to the reduce task's input, ignoring duplicates.
func (w *worker) take(from engine.NodeID, regions []Region) {
	for _, r := range regions {
		for i, s := range w.unfetched {
			if s == (Source{r.Map, from}) {
				w.unfetched, w.counts = append(w.unfetched[:i], w.unfetched[i+1:]...), append(w.counts, r.Map)
				w.words = append(w.words[:len(w.words):len(w.words)], r.Words...)
				break
			}
		}
	}
}

// begin starts the reduce function once all input has been fetched.
func (w *worker) begin(out *engine.Out) {
	if w.reads && len(w.unfetched) == 0 {
		w.reads = false
		out.Observe(Counts{w.task.N, slices.Clone(w.counts)})
		out.Work(work{w.job, w.task}, w.Params.Reduce)
	}
}

// located refetches missing input from its new location.
func (w *worker) located(e Located, out *engine.Out) {
	if e.Job != w.job || !w.task.Reduces {
		return
	}
	for i := range w.unfetched {
		if w.unfetched[i].Map == e.Source.Map {
			w.unfetched[i].At = e.Source.At
			w.fetch(e.Source.At, []int{e.Source.Map}, out)
			w.begin(out)
			return
		}
	}
}

// finishTask writes the output of the current task.
func (w *worker) finishTask(out *engine.Out) {
	if w.task.Reduces {
		lines := count(w.words)
		w.renames = &Rename{Job: w.job, Reduce: w.task.N, Lines: lines}
		if w.Params.WritesInPlace {
			w.renames.Part, w.renames.Lines = 1, lines[:len(lines)/2]
		}
		out.Send(w.Of('g')[0], *w.renames)
		return
	}
	reduces := w.partition()
	w.complete(reduces, out)
}

// partition writes a map task's output, one region per reduce task, and returns those reduce tasks.
func (w *worker) partition() (reduces []int) {
	var kept []Region
	for _, r := range w.written {
		if r.Map != w.task.N { // it may have run this task before
			kept = append(kept, r)
		}
	}
	w.written = kept
	begin := len(w.written)
	for _, word := range w.words {
		r := partition(word, w.outputs)
		i := slices.Index(reduces, r)
		if i < 0 {
			i = len(reduces)
			reduces = append(reduces, r)
			w.written = append(w.written, Region{Map: w.task.N, Reduce: r})
		}
		w.written[begin+i].Words = append(w.written[begin+i].Words, word)
	}
	return reduces
}

func (w *worker) renamed(e Renamed, out *engine.Out) {
	if w.renames == nil || e != (Renamed{w.renames.Job, w.renames.Reduce, w.renames.Part}) {
		return
	}
	if e.Part == 1 {
		lines := count(w.words)
		w.renames = &Rename{e.Job, e.Reduce, 2, len(lines) / 2, lines[len(lines)/2:]}
		out.Send(w.Of('g')[0], *w.renames)
		return
	}
	w.renames = nil
	w.complete(nil, out)
}

func (w *worker) complete(reduces []int, out *engine.Out) {
	out.Send(w.Of('m')[0], Completed{w.job, w.task, reduces})
	w.task, w.words, w.counts = Task{}, nil, nil
}
