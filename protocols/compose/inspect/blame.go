package inspect

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A Blame counts the requests that had one bad outcome in one box.
type Blame struct {
	Box string
	// Kind is the name of a [Count], or one of two for a lost request of which no copy was discarded. "displaced": the box has another
	// request in its place. "dropped": the box is the last service in which something failed for it.
	Kind  string
	Count int
}

// Blame says where requests were harmed or are waiting as of event k. It leaves out those whose paths show no place.
func (j *Journal) Blame(k sim.EventID) (all []Blame, err error) {
	if err := j.reach(k); err != nil {
		return nil, err
	}
	w, err := j.rec.Seek(k)
	if err != nil {
		return nil, err
	}
	count := func(box, kind string) {
		if i := slices.IndexFunc(all, func(b Blame) bool { return b.Box == box && b.Kind == kind }); i >= 0 {
			all[i].Count++
		} else if box != "" {
			all = append(all, Blame{box, kind, 1})
		}
	}
	repeated, judged := j.repeatedIn(), judgmentOf(w)
	for _, name := range []string{droppedWrites, doubleBooked, emptyReads} {
		for _, f := range judged.by[name] {
			if judged.harms(name) {
				count(f.Part.Name, name)
			}
		}
	}
	dropped, displaced := judged.ops(droppedWrites), j.displacedIn(w)
	for _, harm := range w.AllHarms() {
		for _, h := range harm.Found {
			switch harm.Kind {
			case sim.LostWrites:
				if !dropped[h.Op] {
					count(j.whereLost(j.steps(h.Op, w.Count()), displaced[h.Op]))
				}
			case sim.StaleReads:
				count(sourceOf(j.steps(h.Op, w.Count())), "stale")
			case sim.StillWaiting:
				count(j.holder(h.Text), "waiting")
			case sim.DuplicateWrites:
				for _, part := range repeated[h.Op] {
					count(part, "duplicated")
				}
			}
		}
	}
	remains := func(kind string, is func(*machine.Verdict) bool) {
		for _, v := range auditVerdicts(w, is) {
			for _, part := range j.plan.Parts {
				if v.Found&part.Set() != 0 {
					count(part.Name, kind)
				}
			}
		}
	}
	remains("partial", machine.IsPartial)
	remains("applied", machine.IsApplied)
	return all, nil
}

// whereLost is given the part that has another request in this one's place, or "".
func (j *Journal) whereLost(steps []Step, displacedIn string) (box, kind string) {
	for _, s := range slices.Backward(steps) {
		switch service := j.plan.Service(s.Box); {
		case service == nil && s.Tone == Harm:
			return s.Box, "lost"
		case service != nil && !service.Visitors && s.Tone == Fault && box == "" && !strings.Contains(s.Text, queued):
			box = s.Box
		}
	}
	if displacedIn != "" {
		return displacedIn, "displaced"
	}
	return box, "dropped"
}

// displacedIn gives, by lost request, the part in which the audit read another request's ID.
func (j *Journal) displacedIn(w *sim.World) map[engine.OpID]string {
	instead, all := map[engine.OpID]string{}, map[engine.OpID]string{}
	for _, v := range auditVerdicts(w, func(v *machine.Verdict) bool { return v.Lost && machine.RequestOf(v.Instead) != 0 }) {
		instead[v.Op] = v.Instead
	}
	for _, c := range slices.Concat(j.calls...) {
		part := c.seat.Part
		if other := instead[c.request]; other != "" && !c.filed && c.result != nil && !part.Kind.Fails(c.result) &&
			slices.Contains(part.Kind.Read(c.result).Values, other) {
			all[c.request] = part.Name
		}
	}
	return all
}

// sourceOf returns the part that gave a read its value: the first to return the value that the visitor got, or else the last to respond.
func sourceOf(steps []Step) (part string) {
	value := ""
	for _, s := range steps {
		if _, rest, ok := strings.Cut(s.Text, ", with the value "); ok {
			value = strings.TrimSuffix(rest, ".")
		}
	}
	for _, s := range steps {
		if s.source == "" || s.Tone != "" {
			continue
		}
		if part = s.source; value != "" && slices.Contains(machine.RequestsIn(s.Text), machine.RequestOf(value)) {
			break
		}
	}
	return part
}

// holder returns the box that a sentence about a waiting request names.
func (j *Journal) holder(text string) string {
	_, place, _ := strings.Cut(text, " waiting in ")
	for _, word := range slices.Backward(strings.FieldsFunc(place, func(r rune) bool { return strings.ContainsRune(" .,'’", r) })) {
		if j.plan.Part(word) != nil || j.plan.Service(word) != nil {
			return word
		}
	}
	return ""
}

// repeatedIn lists, by request, the parts in which the audit read a number above 1.
func (j *Journal) repeatedIn() map[engine.OpID][]string {
	all := map[engine.OpID][]string{}
	for _, c := range slices.Concat(j.calls...) {
		part := c.seat.Part
		if c.filed || c.result == nil || part.Kind.Fails(c.result) || slices.Contains(all[c.request], part.Name) {
			continue
		}
		if n, _ := strconv.Atoi(strings.Join(part.Kind.Read(c.result).Values, " ")); n > 1 {
			all[c.request] = append(all[c.request], part.Name)
		}
	}
	return all
}
