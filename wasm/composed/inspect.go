package composed

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/bridge"
)

const (
	replayBudget = 8000 // events for one request, so that frames are not kept waiting
	journalsKept = 2    // each holds a whole run, and a lesson may have two figures in view
)

// An inspector answers the requests that need a run's journal. Until that has reached the event, the response is {"more":true}.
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

func more() bridge.Object { return bridge.Object{{Name: "more", Value: true}} }

// results answers "results S K" with the end-to-end results after event K.
func results(_ *scenario.Script, rec *sim.Recording, args []string, _ string) (bridge.Object, error) {
	k, err := eventOf(args)
	if err != nil {
		return nil, err
	}
	w, err := rec.Seek(k)
	if err != nil {
		return nil, err
	}
	r, err := inspect.ResultsOf(w)
	if err != nil {
		return nil, err
	}
	parts := bridge.List{}
	for _, p := range inspect.Parts(w.Protocol()) {
		parts = append(parts, bridge.Object{{Name: "name", Value: p.Name}, {Name: "kind", Value: p.Kind}})
	}
	return append(totalsOf(r), bridge.Member{Name: "parts", Value: parts}), nil
}

func totalsOf(r *inspect.Results) bridge.Object {
	return pairs("confirmed", int64(r.Confirmed), "open", int64(r.Open), "p50", int64(r.P50), "p99", int64(r.P99), "cost", int64(r.Cost),
		"counts", listOf(r.Counts, func(c inspect.Count) any {
			return pairs("name", c.Name, "harm", c.Harm, "unmeasured", c.Unmeasured, "route", c.Route, "ids", strings.Join(c.IDs, " "))
		}))
}

// blame answers "blame S K" with the boxes in which requests were harmed, as of event K.
func (i *inspector) blame(_ *scenario.Script, rec *sim.Recording, args []string, _ string) (bridge.Object, error) {
	j, k, err := i.journal(rec, args)
	if j == nil {
		return more(), err
	}
	all, err := j.Blame(k)
	return pairs("blame", listOf(all, func(b inspect.Blame) any { return pairs("box", b.Box, "kind", b.Kind, "count", int64(b.Count)) })), err
}

// follow answers "follow S K" with the path, as far as event K, of the request whose ID is the body.
func (i *inspector) follow(_ *scenario.Script, rec *sim.Recording, args []string, body string) (bridge.Object, error) {
	j, k, err := i.journal(rec, args)
	if j == nil {
		return more(), err
	}
	path, err := j.Path(strings.TrimSpace(body), k)
	if err != nil {
		return nil, err
	}
	steps := bridge.List{}
	for _, s := range path.Steps {
		steps = append(steps, bridge.Object{{Name: "event", Value: int64(s.Event)}, {Name: "t", Value: int64(s.At)}, {Name: "machine", Value: s.Machine.String()},
			{Name: "text", Value: s.Text}, {Name: "tone", Value: string(s.Tone)}, {Name: "box", Value: s.Box}, {Name: "to", Value: s.To},
			{Name: "key", Value: s.Key}})
	}
	return bridge.Object{{Name: "id", Value: path.ID}, {Name: "outcome", Value: engine.Plain(path.Outcome)}, {Name: "harmed", Value: path.Harmed},
		{Name: "omitted", Value: int64(path.Omitted)}, {Name: "steps", Value: steps}}, nil
}

// part answers "part S K" with the stage, after event K, of the part whose name is the body.
func (i *inspector) part(_ *scenario.Script, rec *sim.Recording, args []string, body string) (bridge.Object, error) {
	j, k, err := i.journal(rec, args)
	if j == nil {
		return more(), err
	}
	scene, err := j.Part(strings.TrimSpace(body), k)
	if err != nil {
		return nil, err
	}
	return bridge.Object{{Name: "stage", Value: bridge.StageOf(scene)}}, nil
}
