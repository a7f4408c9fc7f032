package s3

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storeanswer"
)

// What steps remember for the answer. For a shard, the text is the object's key and the number is the shard's.
const (
	rottedTopic  = "rotted"
	missingTopic = "missing" // the index orders a rebuild
	rebuiltTopic = "rebuilt"
	bypassTopic  = "bypass" // a front end gives up on the witness
)

// patience is how long a request may take before the store counts as unavailable.
const patience = 3 * engine.Second

// An object is an entry of the index with the number of its intact shards, including those on disks that are down.
type object struct {
	*Entry
	intact int
}

// spare returns how many more shards the object can lose. It is negative if the object is lost.
func (o object) spare() int { return o.intact - o.Data }

// mostInOneZone returns how many of the object's shards are placed in its fullest zone.
func (o object) mostInOneZone(a *engine.Answer) (most int) {
	shards := map[string]int{}
	for _, id := range o.At {
		if d, ok := engine.Find[*disk](&a.Global, id); ok {
			shards[d.Region]++
			most = max(most, shards[d.Region])
		}
	}
	return most
}

// weakest returns the object that can lose the fewest shards, if there is any object.
func weakest(a *engine.Answer) (least object) {
	stores := pieces(a.Running)
	for _, e := range indexOf(a.Running).entries {
		o := object{Entry: e}
		if _, o.intact = e.intact(stores); least.Entry == nil || o.spare() < least.spare() {
			least = o
		}
	}
	return least
}

// answer says how many shards the most damaged object has left.
func answer(a *engine.Answer) {
	s, p, o := storeanswer.New(a, patience, keyAccesses, nil), a.Params.(Params), weakest(a)
	if o.Entry == nil {
		a.Count("Can still lose", "–")
		a.Count("Most in one zone", "–")
	} else {
		unit := "shards"
		if o.spare() == 1 {
			unit = "shard"
		}
		a.Count("Can still lose", "%", max(0, o.spare())).Noting("%: % has %, needs %", unit, o.Key, o.intact, o.Data).
			When(o.spare() <= 0, engine.Degraded)
		a.Count("Most in one zone", "%", o.mostInOneZone(a)).Noting("of % shards", len(o.At))
	}
	a.CountLost("Objects lost")
	s.CountFailed()
	percent := 100 * (p.Data + p.Parity) / p.Data
	a.Count("Storage used", "%", say.Sprintf("%d%%", percent)).Noting("of the data's size")

	indexFault, indexState := cause.Absence(a.Past.Actions(), theIndex())
	switch {
	case len(a.Lost) > 0 && o.Entry != nil && o.spare() < 0:
		explainLoss(s, o)
	case len(a.Lost) > 0:
		s.LostWrite()
	case len(a.Stale) > 0:
		s.StaleRead("")
	case s.Failing():
		s.Unavailable("%'s % can't be served", s.Stuck.Client, s.Name(s.Stuck))
	case indexState != "" && o.Entry != nil && o.spare() > 0:
		s.Conclude(engine.Degraded, "No index", "The index %, so nothing can be written or repaired", indexState)
		s.Explain("The object “%” has % of % shards. A front end can serve only what its cache knows.", o.Key, o.intact, len(o.At))
		becauseStored(s, o)
		s.BecauseOf(indexFault)
		becauseRead(s, o, indexFault)
		s.Because(a.Past.Present(), engine.At(theIndex()), "Every PUT and every scrub needs the index")
	case o.Entry != nil && o.spare() >= 0 && o.intact < len(o.At):
		explainDamage(s, o)
	case o.Entry != nil && o.spare() >= 0:
		explainWhole(s, o)
	}
}

func about(key string) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Text == key }
}

// becauseDamaged adds as steps the loss of disks and the bit flip that have cost an object the shards that it lacks. It returns the later.
func becauseDamaged(s *storeanswer.Store, o object) engine.Moment {
	parts, _ := o.Entry.intact(pieces(s.Running))
	lacks := func(id engine.NodeID) bool {
		for n, at := range o.At {
			if at == id && parts[n] == nil {
				return true
			}
		}
		return false
	}
	var disks []engine.NodeID
	var lost engine.Moment
	for _, m := range s.Past.Actions() {
		if m.Name == "lose" && lacks(m.Node) && !slices.Contains(disks, m.Node) {
			disks, lost = append(disks, m.Node), m
		}
	}
	if first := s.Past.Actions().First(func(m engine.Moment) bool { return m.Name == "lose" && lacks(m.Node) }); first.At == lost.At {
		s.Because(lost, "", "% destroyed", prose.NodesThat(disks, "is", "are"))
	} else {
		s.Because(lost, "", "By now, % destroyed", prose.NodesThat(disks, "is", "are"))
	}
	rotted := s.Past.Remembered(rottedTopic).Last(func(m engine.Moment) bool {
		return m.Text == o.Key && lacks(m.Node) && !slices.Contains(disks, m.Node)
	})
	if becauseRotted(s, rotted); rotted.Event > lost.Event {
		return rotted
	}
	return lost
}

func becauseRotted(s *storeanswer.Store, m engine.Moment) {
	s.Because(m, "", "A bit flips in shard % of %, and % doesn't notice yet", m.N+1, m.Text, m.Node)
}

func becauseStored(s *storeanswer.Store, o object) {
	put := s.Last(func(op engine.Op) bool { return s.Writes(op) && keyOf(op.In) == o.Key })
	s.Because(s.Past.Returned(put.ID), "", "%'s PUT of % is acknowledged: any % of its % shards can reconstruct it", put.Client, o.Key, o.Data, len(o.At))
}

// becauseRead adds the latest successful read of an object as a step, if it began after a moment.
func becauseRead(s *storeanswer.Store, o object, after engine.Moment) {
	get := s.Last(func(op engine.Op) bool { _, found := op.Out.(Object); return found && keyOf(op.In) == o.Key })
	if s.Past.Called(get.ID).Event > after.Event {
		s.Because(s.Past.Returned(get.ID), "", "% still reads %, decoded from %", get.Client, o.Key, say.Count(o.Data, "shard", "shards"))
	}
}

func explainLoss(s *storeanswer.Store, o object) {
	spare, lost := len(o.At)-o.Data, len(o.At)-o.intact
	s.Conclude(engine.Broken, "Data lost", "The object “%” could survive the loss of %, but lost %", o.Key, say.Count(spare, "shard", "shards"), lost)
	disks := slices.Compact(slices.Sorted(slices.Values(o.At)))
	down := s.Select(func(m engine.Member) bool { return m.Down && slices.Contains(disks, m.ID) })
	if len(disks) == len(o.At) && len(down) == lost {
		s.Conclude(engine.Broken, "Data lost", "An object can lose % of its % disks, but “%” lost %", spare, len(disks), o.Key, lost)
	}
	s.Explain("It has % of % shards left, and it takes % to decode or repair it.", o.intact, len(o.At), o.Data)
	s.Explain("% lost.", say.Count(len(s.Lost), "acknowledged object is", "acknowledged objects are"))
	becauseStored(s, o)
	becauseDamaged(s, o)
	if s.Stuck.Refused() && len(s.Why) < 3 {
		s.Because(s.Past.Returned(s.Stuck.ID), "", "%'s % fails with 503", s.Stuck.Client, s.Name(s.Stuck))
	}
	s.Because(s.Past.Present(), engine.At(theIndex()), "With % of the % that it needs, % can't be rebuilt", o.intact,
		say.Count(o.Data, "shard", "shards"), o.Key)
}

func explainDamage(s *storeanswer.Store, o object) {
	if o.spare() == 0 {
		s.Conclude(engine.Degraded, "At risk", "The object “%” survives with % of % shards, but can lose no more", o.Key, o.intact, len(o.At))
	} else {
		s.Conclude(engine.Good, "Readable", "The object “%” survives with % of % shards, and can lose % more", o.Key, o.intact, len(o.At), o.spare())
	}
	s.Explain("Any % of them can reconstruct it.", o.Data)
	becauseStored(s, o)
	becauseRead(s, o, becauseDamaged(s, o))
	if len(s.Why) < 4 && slices.ContainsFunc(indexOf(s.Running).missing, func(h Held) bool { return h.Write == o.Write }) {
		s.Because(s.Past.Present(), engine.At(theIndex()), "The index knows what is missing, and needs a free disk for each shard that it rebuilds")
	}
}

// explainWhole concludes that the weakest object has all of its shards.
func explainWhole(s *storeanswer.Store, o object) {
	rebuilt, bypass := s.Past.Remembered(rebuiltTopic).From(s.Fault).Last(nil), s.Past.Remembered(bypassTopic).From(s.Fault).First(nil)
	switch {
	case bypass.Happened() && len(s.Down("witness")) > 0:
		s.Conclude(engine.Good, "Consistent", "Reads bypass the cache, so they stay consistent without the witness")
		s.BecauseOf(s.FaultOf(s.Down("witness")[0]))
		s.Because(bypass, "", "% can't validate its cache, so it reads the index instead", bypass.Node)
		becauseRead(s, o, s.Fault)
	case rebuilt.Happened():
		sameShard := func(a engine.Moment) func(engine.Moment) bool {
			return func(b engine.Moment) bool { return a.Text == b.Text && a.N == b.N }
		}
		rotted := s.Past.Remembered(rottedTopic).From(s.Fault).Last(nil)
		if mended := s.Past.Remembered(rebuiltTopic).From(rotted).Last(sameShard(rotted)); mended.Happened() {
			rebuilt = mended
			becauseRotted(s, rotted)
		} else {
			fault := s.Past.Actions().Before(rebuilt).Last(func(m engine.Moment) bool {
				return cause.IsFault(m) && m.Node.Letter() == 'd'
			})
			s.BecauseOf(cmp.Or(fault, s.Fault))
			s.BecauseOf(cause.Repair(s.Past.Actions().Before(rebuilt), fault))
		}
		s.Conclude(engine.Good, "Repaired", "A scrub found the damage, and % rebuilt shard % of %", rebuilt.Node, rebuilt.N+1, rebuilt.Text)
		s.Because(s.Past.Remembered(missingTopic).Before(rebuilt).Last(about(rebuilt.Text)), "", "A scrub finds a shard of % missing or corrupt", rebuilt.Text)
		s.Because(rebuilt, "", "% rebuilds the shard from %", rebuilt.Node, say.Count(o.Data, "other", "others"))
	default:
		s.Conclude(engine.Good, "Durable", "The object “%” has all % shards, and can lose any %", o.Key, len(o.At), o.spare())
		becauseStored(s, o)
		s.BecauseOf(s.Fault)
		s.BecauseOf(s.Repair())
		becauseRead(s, o, s.Fault)
	}
	s.Cost()
}
