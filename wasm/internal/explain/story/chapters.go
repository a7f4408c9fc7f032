package story

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/sandbox"
)

const (
	chaptersMin = 3
	chaptersMax = 7
)

// An outline is the chapters chosen so far, in order.
type outline []Chapter

// chapters chooses the chapters. Each choice depends only on candidates of a higher rank and on earlier ones of the same, so a
// chapter stays as the run grows unless a more important one needs its place.
func (t *Teller) chapters(onsets []onset) []Chapter {
	all := t.candidates()
	roundTrip := engine.Time(2 * t.head.Settings().Latency.Median())
	o, from := t.authored(all)
	all = slices.DeleteFunc(all, func(c candidate) bool { return c.Event < from })
	if len(o) == 0 || o[0].At > 0 {
		o = append(outline{t.opening(all, from)}, o...)
	}
	if from <= t.Last {
		enough := max(chaptersMax, len(o)+2) // an author may have used up the room
		for _, onset := range onsets {
			if onset.event >= from {
				o.add(t.harmChapter(all, onset.event, roundTrip), roundTrip, true)
			}
		}
		o.fill(all, commandRank, enough, roundTrip)
		o.fill(all, 0, chaptersMin, roundTrip/3)
	}
	for i := range o {
		c := &o[i]
		if i == 0 && !t.Hidden {
			if text := description(t.Script); text != "" {
				c.Caption = text
			}
		}
		if c.Caption == "" && c.Event > 0 && (i > 0 || c.Icon != "") {
			c.Caption = t.caption(c)
		}
		c.Title, c.Caption = phrase.Capital(t.names.Replace(engine.Plain(c.Title))), t.names.Replace(c.Caption)
	}
	return o
}

// candidates returns the scanner's candidates up to the last event, and those that the script adds.
func (t *Teller) candidates() (all []candidate) {
	from := engine.Time(0)
	if t.Sandbox {
		from = max(1, engine.Time(sandbox.Of(t.head.Protocol()).Warmup))
	}
	acted := !t.Sandbox // a sandbox has no fillers before its first action
	for i := range t.scan.candidates {
		scanned := &t.scan.candidates[i]
		if scanned.Event > t.Last {
			break
		}
		if scanned.actions != nil {
			scanned.describeActions(t.Last)
		}
		c := *scanned
		if c.minor || c.rank == automaticRank && (c.Icon == "restart" || c.Icon == "resume") {
			c.rank = minorRank
		} else if c.rank == commandRank {
			c.Icon = "command"
		}
		isAction := c.actions != nil && (c.At > 0 || t.Sandbox && t.isOpeningFault(&c))
		acted = acted || isAction
		if c.Title != "" && !c.isSetup() && (c.At >= from || isAction) && (acted || c.rank >= commandRank) {
			all = append(all, c)
		}
	}
	for _, m := range t.Marks {
		if m.Incident != "" && m.Count > 0 && m.Event <= t.Last {
			c := candidate{Chapter: t.marked(m, all), rank: incidentRank}
			if in := scenario.FindIncident(t.head.Protocol(), m.Incident); in != nil && c.Icon == "" {
				c.Icon = in.Icon
			}
			all = append(all, c)
		}
	}
	for _, m := range t.Milestones {
		if at := t.timeOf(m.Event); m.Event <= t.Last && at > 0 {
			if title := t.milestoneTitle(m); title != "" {
				all = append(all, candidate{Chapter: Chapter{Event: m.Event, At: at, Title: title}, rank: milestoneRank})
			}
		}
	}
	if acted {
		all = append(all, t.responses(from)...)
	}
	return all
}

// responses returns fillers for the responses to commands, and for the first failure from a time on.
func (t *Teller) responses(from engine.Time) (all []candidate) {
	ops, failed := t.head.Ops(), false
	for i := range ops {
		o := &ops[i]
		if o.Open() || o.Return > t.Last || o.ReturnAt < from {
			continue
		}
		if first := !failed && !o.Succeeded(); first || i < ticksMax && t.scan.commanded[o.ID] {
			failed = failed || first
			all = append(all, candidate{Chapter: Chapter{Event: o.Return, At: o.ReturnAt, Title: t.responseTitle(o)}, rank: responseRank})
		}
	}
	return all
}

// isOpeningFault reports whether a candidate at time 0 is a reader's fault, and not of a kind that the sandbox starts with.
func (t *Teller) isOpeningFault(c *candidate) bool {
	return c.Title != "" && !c.minor && !strings.Contains(sandbox.Of(t.head.Protocol()).Scenario, "\n"+c.Icon+" ")
}

// isSetup reports whether a candidate's actions only prepare the run.
func (c *candidate) isSetup() bool {
	return c.At == 0 && (c.minor || c.Icon == "link" || c.Icon == "set")
}

// marked returns the chapter for a chapter line. It takes its icon and caption from the best candidate at the same time.
func (t *Teller) marked(m scenario.Mark, all []candidate) Chapter {
	c, rank := Chapter{Event: min(t.Last, t.Recording.CountAt(m.At.At))}, -1
	for i := range all {
		if a := &all[i]; a.At == m.At.At && a.rank > rank && (a.Icon != "" || m.Count == 0) {
			c, rank = a.Chapter, a.rank
		}
	}
	if m.Count > 0 {
		c.Event = m.Event
	}
	c.At, c.Title = m.At.At, m.Title
	return c
}

// authored returns the author's chapters, and the event from which chapters are chosen automatically: the first if there are none, or
// else a reader's first action after them.
func (t *Teller) authored(all []candidate) (o outline, from sim.EventID) {
	for _, m := range t.Marks {
		if m.Incident != "" {
			continue
		}
		from = t.Last + 1
		if m.At.At <= t.Until && m.Event <= t.Last {
			o.add(t.marked(m, all), 0, false)
		}
	}
	if len(o) > 0 && t.Driven {
		for i := range all {
			if c := &all[i]; c.Icon != "" && c.At > o[len(o)-1].At {
				from = min(from, c.Event)
			}
		}
	}
	return o, from
}

// opening returns the chapter at time 0. It is named after a fault or command at that time, if there is one.
func (t *Teller) opening(all []candidate, from sim.EventID) Chapter {
	c, rank := Chapter{Title: "Start"}, commandRank-1
	trace := t.Recording.Trace()
	for int(c.Event) < trace.Len() && (c.Event == 0 || trace.Event(c.Event+1).Kind == sim.KindStart && trace.Event(c.Event+1).At == 0) {
		c.Event++
	}
	for _, a := range t.Recording.Actions() {
		if _, load := a.Action.(sim.Load); load && a.At.At == 0 || t.Sandbox {
			c.Title = "Healthy cluster"
		}
	}
	for i := range all {
		if a := &all[i]; a.At == 0 && a.rank > rank && a.Icon != "" && from == 0 {
			c, rank = a.Chapter, a.rank
		}
	}
	return c
}

// harmChapter returns the chapter in which harm first shows at event k. Its title is that of the best candidate nearby.
func (t *Teller) harmChapter(all []candidate, k sim.EventID, roundTrip engine.Time) Chapter {
	at := t.timeOf(k)
	c, rank := Chapter{Event: k, At: at}, responseRank
	for i := range all {
		if a := &all[i]; (a.rank > rank || a.rank == rank && a.Event == k && c.Title != "") && a.At > 0 && a.At > at-roundTrip && (a.At <= at || a.At < at+roundTrip && a.Icon == "") {
			c, rank = a.Chapter, a.rank
		}
	}
	if c.Title == "" {
		c.Title = t.eventTitle(k)
	}
	if c.Event > k {
		if c.Caption == "" {
			c.Caption = t.caption(&c)
		}
		c.Event, c.At = k, at
	}
	return c
}

// distance returns the time between t and the nearest chapter. If early is set, it ignores a first chapter that has no fault.
func (o outline) distance(t engine.Time, early bool) engine.Time {
	nearest := engine.Time(1 << 62)
	for i := range o {
		if i > 0 || !early || t == 0 || o[0].Icon != "" && o[0].Icon != "command" {
			nearest = min(nearest, max(t-o[i].At, o[i].At-t))
		}
	}
	return nearest
}

// add inserts a chapter, unless it is within a window of another.
func (o *outline) add(c Chapter, window engine.Time, early bool) {
	if o.distance(c.At, early) < max(1, window) {
		return
	}
	i := len(*o)
	for *o = append(*o, c); i > 0 && (*o)[i-1].At > c.At; i-- {
		(*o)[i] = (*o)[i-1]
	}
	(*o)[i] = c
}

// fill adds the best candidates of at least some rank until there are enough chapters. Among equals it takes the earliest; of incidents
// the latest, and of fillers the one farthest from any chapter.
func (o *outline) fill(all []candidate, least, enough int, window engine.Time) {
	for len(*o) < enough {
		var best *candidate
		bestRank, bestDistance := least-1, engine.Time(0)
		for i := range all {
			c := &all[i]
			rank, distance := c.rank, o.distance(c.At, c.rank >= faultRank)
			if rank < incidentRank && slices.ContainsFunc(*o, func(had Chapter) bool { return had.Title == c.Title }) {
				rank -= repeatPenalty
			}
			tie := best != nil && rank == bestRank && (rank == incidentRank && c.At > best.At || rank < commandRank && distance > bestDistance)
			if distance >= max(1, window) && (rank > bestRank || tie) {
				best, bestRank, bestDistance = c, rank, distance
			}
		}
		if best == nil {
			return
		}
		o.add(best.Chapter, 0, false)
	}
}
