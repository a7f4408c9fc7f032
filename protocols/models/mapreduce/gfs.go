package mapreduce

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A gfs is the file system that stores the output. Its renames are atomic.
type gfs struct {
	engine.Config[Params]
	job     int
	outputs []File // the last job's, by reduce task
	renames int    // in that job
	last    int    // the most recently written output file, or 0
}

// A File is a reduce task's output file.
type File struct {
	Job    int `id:"true"`
	Reduce int
	Lines  []Line
}

// outputLog names the log of output files. A later entry replaces an earlier one for the same file.
const outputLog = "outputs"

func (g *gfs) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		g.read(e.Disk)
		if e.Restart {
			out.Broadcast(g.Of('w'), Restarted{})
		}
	case Rename:
		g.rename(in.From, e, out)
	}
}

func (g *gfs) read(d *engine.Disk) {
	for _, f := range engine.Records[File](d, outputLog) {
		g.put(f)
	}
}

func (g *gfs) rename(from engine.NodeID, e Rename, out *engine.Out) {
	f := File{e.Job, e.Reduce, e.Lines}
	if e.Part > 1 && e.Job == g.job && e.Reduce <= len(g.outputs) {
		was := g.outputs[e.Reduce-1].Lines
		from := min(e.From, len(was))
		f.Lines = append(was[:from:from], e.Lines...)
	}
	g.put(f)
	out.Append(outputLog, f)
	out.Send(from, Renamed{e.Job, e.Reduce, e.Part})
	if narrated := g.Params.Reduces <= few; e.Part > 0 {
		out.NoteOne(narrated, "% writes part % of output file % in place.", from, e.Part, e.Reduce)
	} else {
		out.NoteOne(narrated, "% atomically renames its temporary file to output file % (%).", from, e.Reduce, say.Count(len(e.Lines), "line", "lines"))
	}
}

func (g *gfs) put(f File) {
	if f.Job < g.job {
		return
	}
	if f.Job > g.job {
		g.job, g.outputs, g.renames = f.Job, nil, 0
	}
	for len(g.outputs) < f.Reduce {
		g.outputs = append(g.outputs, File{})
	}
	g.outputs[f.Reduce-1], g.last = f, f.Reduce
	g.renames++
}
