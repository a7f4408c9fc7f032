// Package export writes a run in the formats of other tools: Mermaid, ShiViz, OpenTelemetry, Perfetto and spreadsheets.
//
// The output depends only on the run and the [Options], so it is the same on every platform. Text that comes from users is escaped
// for each format. The package is part of every WebAssembly module, so it uses neither fmt nor the encoding packages.
//
// web/docs/users/exporting.md describes each format.
package export

import (
	"cmp"
	"io"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// A Format is a file format that [Write] can produce.
type Format string

// The formats.
const (
	Mermaid  Format = "mermaid"  // a sequence diagram
	ShiViz   Format = "shiviz"   // a log with vector clocks
	OTLP     Format = "otlp"     // OpenTelemetry spans, as OTLP JSON
	Perfetto Format = "perfetto" // Chrome's trace event JSON
	CSV      Format = "csv"      // one row per event
)

// Formats lists the names of all formats.
func Formats() []string {
	return []string{string(Mermaid), string(ShiViz), string(OTLP), string(Perfetto), string(CSV)}
}

// Options select the part of a run to export. The zero value selects all that has been computed.
type Options struct {
	From engine.Time  // the start of the range, inclusive
	To   *engine.Time // its end, inclusive; nil for the end of the run
	Last sim.EventID  // if not 0, later events are left out

	// MaxMB stops the export at the event that takes it past this many megabytes, since it is built in memory. The default is 256.
	MaxMB int

	// NoHeartbeats leaves heartbeats and polling out of a Mermaid diagram, except where they have an effect.
	NoHeartbeats bool
	// Start is the Unix time, in microseconds, at which the range begins in OTLP. With 0, the run begins at 2000-01-01T00:00:00Z.
	Start int64
}

// A Summary says what was exported.
type Summary struct {
	From, To engine.Time // the range that the output covers
	Events   int         // the events in that range, including any that the format doesn't show, such as idle timers
	Of       int         // the events in the requested range

	Limit   string // if Events < Of, a sentence that names the limit that cut the output short
	Warning string // a sentence about anything else that the target tool may not show in full
}

// Write exports a run. If the range is too large for the target tool, it writes a valid file with the beginning of the range, and
// says so in the summary. A range without events is an error. Narration is included if the run was recorded with sim.Options.Explain.
func Write(w io.Writer, recording *sim.Recording, format Format, o Options) (Summary, error) {
	var write func(*run)
	switch format {
	case Mermaid:
		write = writeMermaid
	case ShiViz:
		write = writeShiViz
	case OTLP:
		write = writeOTLP
	case Perfetto:
		write = writePerfetto
	case CSV:
		write = writeCSV
	default:
		return Summary{}, say.Errorf("unknown format %s: expected %s", engine.Quote(string(format)), engine.OneOf(Formats()))
	}
	r, err := newRun(recording, o)
	if err != nil {
		return Summary{}, err
	}
	write(r)
	_, err = w.Write(r.out)
	return r.Summary, err
}

// A run is the range of a recording that is being exported, and the output so far.
type run struct {
	Summary
	out     []byte
	options Options

	world       *sim.World
	trace       *sim.Trace
	first, last sim.EventID
	hash        uint64 // of the run up to the end of the requested range

	sent     map[sim.MsgID]*sim.Effect
	returned map[sim.EventID][]*sim.Op // by the event that completed them
	invoked  map[sim.EventID][]*sim.Op // by the event that started them
}

func newRun(recording *sim.Recording, o Options) (*run, error) {
	w := recording.Head()
	if o.Start < 0 || o.Start > otlpLatestStart {
		return nil, say.Errorf("the start time must be between the years 1970 and 2200")
	}
	o.MaxMB = cmp.Or(o.MaxMB, 256)
	r := &run{world: w, trace: recording.Trace(), options: o,
		sent: map[sim.MsgID]*sim.Effect{}, returned: map[sim.EventID][]*sim.Op{}, invoked: map[sim.EventID][]*sim.Op{}}
	r.From, r.To = max(o.From, 0), w.Now()
	if o.Last > 0 && o.Last < w.Count() {
		r.To = r.trace.Event(o.Last).At
	}
	end := r.To
	if o.To != nil {
		if *o.To < r.From {
			return nil, say.Errorf("the range ends at %v, before it starts at %v", *o.To, r.From)
		}
		r.To = min(end, *o.To)
	}
	r.first, r.last = recording.CountAt(r.From-1)+1, min(recording.CountAt(r.To), cmp.Or(o.Last, w.Count()))
	if w.Protocol().Recorded != nil { // its hosts start after time 0
		r.first = max(r.first, recording.CountAt(0)+1)
	}
	if r.first > r.last {
		return nil, say.Errorf("there are no events in the range that starts at %v; the run ends at %v", r.From, end)
	}
	r.Of = int(r.last-r.first) + 1
	r.Events = r.Of

	for k := sim.EventID(1); k <= r.last; k++ {
		e := r.trace.Event(k)
		for i := range int(e.NEffects) {
			if f := r.trace.Effect(e, i); isSend(f) {
				r.sent[f.Msg] = f
			}
		}
	}
	ops := w.Ops()
	for i := range ops {
		op := &ops[i]
		r.returned[op.Return] = append(r.returned[op.Return], op)
		r.invoked[op.Call] = append(r.invoked[op.Call], op)
	}
	var err error
	r.hash, err = recording.HashAt(r.last)
	return r, err
}

// stopBefore ends the range before event k, because of a limit.
func (r *run) stopBefore(k sim.EventID, limit string) {
	r.last, r.Events, r.Limit = k-1, int(k-r.first), limit
	if r.To = r.From; k > r.first {
		r.To = r.trace.Event(k - 1).At
	}
}

// fits reports whether event k is to be exported after size bytes of output. If they are too many, it ends the range.
func (r *run) fits(k sim.EventID, size int) bool {
	if k <= r.last && size>>20 >= r.options.MaxMB {
		r.stopBefore(k, say.Sprintf("An export is limited to %d MB.", r.options.MaxMB))
	}
	return k <= r.last
}

// put appends to the output.
func (r *run) put(parts ...string) {
	for _, s := range parts {
		r.out = append(r.out, s...)
	}
}
