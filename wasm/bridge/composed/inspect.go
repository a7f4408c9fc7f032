package composed

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

const (
	replayBudget = 8000 // events for one request, so that frames are not kept waiting
	journalsKept = 2    // each holds a whole run, and a lesson may have two figures in view
)

// An inspector keeps the journals of the runs that were last asked about.
type inspector struct {
	journals []*inspect.Journal // the most recently used last
}

func eventOf(args []string) (sim.EventID, error) {
	if len(args) > 0 {
		if k, err := strconv.ParseUint(args[0], 10, 31); err == nil {
			return sim.EventID(k), nil
		}
	}
	return 0, errors.New("expected an event's number after the session")
}

// journal returns a recording's journal, or nil if it has yet to reach the event in args.
func (i *inspector) journal(rec *sim.Recording, args []string) (j *inspect.Journal, k sim.EventID, err error) {
	if k, err = eventOf(args); err != nil {
		return nil, 0, err
	}
	if at := slices.IndexFunc(i.journals, func(j *inspect.Journal) bool { return j.Of(rec) }); at >= 0 {
		j = i.journals[at]
		i.journals = slices.Delete(i.journals, at, at+1)
	} else if j, err = inspect.NewJournal(rec); err != nil {
		return nil, 0, err
	}
	i.journals = append(slices.Delete(i.journals, 0, max(0, len(i.journals)+1-journalsKept)), j)
	if done, err := j.Advance(k, replayBudget); !done || err != nil {
		return nil, 0, err
	}
	return j, k, nil
}

func more() *schema.Unfinished { return &schema.Unfinished{More: true} }

func (s session) Results(r *schema.Request) (*schema.SystemResults, error) {
	k, err := eventOf(r.Args)
	if err != nil {
		return nil, err
	}
	w, err := s.rec.Seek(k)
	if err != nil {
		return nil, err
	}
	results, err := inspect.ResultsOf(w, s.script)
	if err != nil {
		return nil, err
	}
	parts := schema.Map(inspect.Parts(w.Protocol()), func(p inspect.PartName) schema.PartName { return schema.PartName(p) })
	return &schema.SystemResults{SystemTotals: totalsOf(results), Parts: parts}, nil
}

func totalsOf(r *inspect.Results) schema.SystemTotals {
	counts := schema.Map(r.Counts, func(c inspect.Count) schema.OutcomeCount {
		return schema.OutcomeCount{Name: c.Name, Harm: c.Harm, Unmeasured: c.Unmeasured, Route: c.Route, IDs: strings.Join(c.IDs, " ")}
	})
	availability := schema.Map(r.Availability, func(a inspect.Availability) schema.RouteAvailability { return schema.RouteAvailability(a) })
	outages := schema.Map(r.Outages, func(o inspect.Outage) schema.RouteOutage { return schema.RouteOutage(o) })
	return schema.SystemTotals{Confirmed: r.Confirmed, Open: r.Open, P50: r.P50, P99: r.P99, Cost: r.Cost, Counts: counts,
		Availability: availability, Outages: outages}
}

func (s session) Blame(r *schema.Request) (*schema.BlameResponse, error) {
	j, k, err := s.journal(s.rec, r.Args)
	if j == nil {
		return &schema.BlameResponse{Unfinished: more()}, err
	}
	all, err := j.Blame(k)
	boxes := schema.Map(all, func(b inspect.Blame) schema.BoxBlame { return schema.BoxBlame(b) })
	return &schema.BlameResponse{Blame: &schema.BlameList{Blame: boxes}}, err
}

func (s session) Follow(r *schema.Request) (*schema.PathResponse, error) {
	j, k, err := s.journal(s.rec, r.Args)
	if j == nil {
		return &schema.PathResponse{Unfinished: more()}, err
	}
	path, err := j.Path(strings.TrimSpace(r.Body), k)
	if err != nil {
		return nil, err
	}
	return &schema.PathResponse{Path: &schema.RequestPath{ID: path.ID, Outcome: engine.Plain(path.Outcome), Harmed: path.Harmed,
		Omitted: path.Omitted, Steps: schema.Map(path.Steps, stepOf)}}, nil
}

func stepOf(s inspect.Step) schema.PathStep {
	return schema.PathStep{Event: s.Event, T: s.At, Machine: s.Machine.String(), Text: s.Text, Tone: string(s.Tone),
		Box: s.Box, To: s.To, Key: s.Key}
}

func (s session) Part(r *schema.Request) (*schema.PartResponse, error) {
	j, k, err := s.journal(s.rec, r.Args)
	if j == nil {
		return &schema.PartResponse{Unfinished: more()}, err
	}
	scene, err := j.Part(strings.TrimSpace(r.Body), k)
	if err != nil {
		return nil, err
	}
	return &schema.PartResponse{Part: &schema.PartStage{Stage: *convert.Stage(scene)}}, nil
}
