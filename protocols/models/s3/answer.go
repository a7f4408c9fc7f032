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

	fronts := a.OfRole("front")
	index := s.Absence(theIndex(), fronts...)
	switch {
	case len(a.Lost) > 0 && o.Entry != nil && o.spare() < 0:
		explainLoss(s, o)
	case len(a.Lost) > 0:
		s.LostWrite()
		if o.Entry == nil {
			explainEmptyIndex(s)
		}
	case len(a.Stale) > 0:
		s.StaleRead("")
	case s.Failing():
		explainOutage(s)
	case o.Entry == nil || o.spare() < 0:
	case o.spare() == 0 && o.intact < len(o.At):
		explainDamage(s, o)
	case index != "":
		s.Conclude(engine.Degraded, "No index", "The index %, so nothing can be written", index)
		s.Explain("The object “%” has % of % shards. A front end can serve only what its cache knows.", o.Key, o.intact, len(o.At))
		becauseServed(s, o)
		s.Because(a.Past.Present(), engine.At(theIndex()), "Every PUT needs the index")
	case explainNoWitness(s, o):
	case o.intact < len(o.At):
		explainDamage(s, o)
	case s.Idle():
	default:
		explainWhole(s, o)
	}
}

// explainEmptyIndex qualifies a lost write: the shards outlive the index, so cached metadata can still lead to them.
func explainEmptyIndex(s *storeanswer.Store) {
	s.Explain("The index is empty, so a front end can find an object's shards only if it has cached the metadata.")
	if s.Label == "Write lost" && len(s.Why) > 0 {
		s.Why = s.Why[:len(s.Why)-1] // it rules out every read
		s.Because(s.Past.Present(), engine.At(theIndex()), "No read that needs the index can return the write any more")
	}
}

// explainOutage says whether the stuck request lacks a front end, the index or disks.
func explainOutage(s *storeanswer.Store) {
	client, fronts := s.Stuck.Client, s.OfRole("front")
	label, why := "No front end", storeanswer.But("A request needs a front end", s.Obstacles(client, fronts...))
	if reachable := s.Reachable(client, fronts...); len(reachable) > 0 {
		reply := s.Past.Sent(Reply{}).From(s.Past.Called(s.Stuck.ID)).First(func(m engine.Moment) bool { return m.Peer == client })
		front, e := cmp.Or(reply.Node, reachable[0]), indexOf(s.Running).entry(keyOf(s.Stuck.In))
		parts, _ := e.intact(pieces(s.Running))
		usable := 0
		for n, id := range e.At {
			if parts[n] != nil && len(s.Reachable(front, id)) > 0 {
				usable++
			}
		}
		metadata := append(s.OfRole("witness"), theIndex())
		label, why = "Unavailable", storeanswer.But("A front end needs current metadata", s.Obstacles(front, metadata...))
		if usable < e.Data {
			label, why = "Too few shards", engine.Sprint("% can fetch % of the % shards of %, and needs %", front, usable, len(e.At), e.Key, e.Data)
		}
	}
	s.Unavailable(label, why, "%'s % can't be served", client, s.Name(s.Stuck))
}

// explainNoWitness concludes that no front end can use the witness. It returns false if one can, or if there is none.
func explainNoWitness(s *storeanswer.Store, o object) bool {
	for _, id := range s.OfRole("witness") {
		how := s.Absence(id, s.OfRole("front")...)
		if how == "" {
			continue
		}
		s.Conclude(engine.Degraded, "No witness", "Reads stay consistent without the witness, but nothing can be written")
		s.Explain("The witness %. A read can bypass the cache, but a PUT has to notify the witness.", how)
		s.Cost()
		bypass := s.Past.Remembered(bypassTopic).Last(nil)
		s.Because(bypass, "", "% can't validate its cache, so it reads the index instead", bypass.Node)
		becauseServed(s, o)
		return true
	}
	return false
}

func about(key string) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Text == key }
}

// explainMissing says which disks lack their shards of an object, and adds the bit flip that has cost it one as a step.
func explainMissing(s *storeanswer.Store, o object) {
	parts, _ := o.Entry.intact(pieces(s.Running))
	var disks []engine.NodeID
	for n, id := range o.At {
		if parts[n] == nil {
			disks = append(disks, id)
		}
	}
	s.Explain("What it had on % is gone or corrupt.", prose.Nodes(slices.Compact(slices.Sorted(slices.Values(disks)))))
	becauseRotted(s, s.Past.Remembered(rottedTopic).Last(func(m engine.Moment) bool {
		return m.Text == o.Key && int(m.N) < len(parts) && parts[m.N] == nil
	}))
}

func becauseRotted(s *storeanswer.Store, m engine.Moment) {
	s.Because(m, "", "A bit flips in shard % of %, and % doesn't notice yet", m.N+1, m.Text, m.Node)
}

func becauseStored(s *storeanswer.Store, o object) {
	put := s.Last(func(op engine.Op) bool { return s.Writes(op) && keyOf(op.In) == o.Key })
	s.Because(s.Past.Returned(put.ID), "", "%'s PUT of % is acknowledged: any % of its % shards can reconstruct it", put.Client, o.Key, o.Data, len(o.At))
}

// becauseServed adds an object's PUT as a step, and its latest read if that has succeeded since the latest fault.
func becauseServed(s *storeanswer.Store, o object) {
	becauseStored(s, o)
	get := s.Last(func(op engine.Op) bool { _, found := op.Out.(Object); return found && keyOf(op.In) == o.Key })
	if s.Past.Called(get.ID).Event > cause.LastFault(s.Past).Event {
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
	explainMissing(s, o)
	s.Explain("% lost.", say.Count(len(s.Lost), "acknowledged object is", "acknowledged objects are"))
	becauseStored(s, o)
	if s.Stuck.Refused() {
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
	explainMissing(s, o)
	explainOffline(s, o)
	becauseServed(s, o)
	switch how := s.Absence(theIndex(), o.At...); {
	case how != "":
		s.Because(s.Past.Present(), engine.At(theIndex()), "The index %, so no scrub repairs the damage", how)
	case !slices.ContainsFunc(indexOf(s.Running).missing, func(h Held) bool { return h.Write == o.Write }):
		s.Because(s.Past.Present(), engine.At(theIndex()), "No scrub has found the damage yet")
	default:
		s.Because(s.Past.Present(), engine.At(theIndex()), "The index knows what is missing. To rebuild a shard, it needs a free disk and % within reach",
			say.Count(o.Data, "shard", "shards"))
	}
}

// explainOffline names the disks whose shards are intact, but can't be read now.
func explainOffline(s *storeanswer.Store, o object) {
	var offline []engine.NodeID
	parts, online := o.Entry.intact(pieces(s.Running))
	for i, id := range o.At {
		if parts[i] != nil && s.Absence(id, s.OfRole("front")...) != "" {
			offline = append(offline, id)
			online--
		}
	}
	if len(offline) > 0 {
		slices.Sort(offline)
		s.Explain("% out of service, which leaves % online; a read needs %.", prose.NodesThat(slices.Compact(offline), "is", "are"),
			say.Count(online, "shard", "shards"), o.Data)
	}
}

// explainWhole concludes that the weakest object has all of its shards.
func explainWhole(s *storeanswer.Store, o object) {
	var offline []engine.NodeID
	online := 0
	for _, id := range o.At {
		if s.Absence(id, s.OfRole("front")...) == "" {
			online++
		} else if !slices.Contains(offline, id) {
			offline = append(offline, id)
		}
	}
	slices.Sort(offline)
	switch rebuilt := s.Past.Remembered(rebuiltTopic).Last(nil); {
	case len(offline) > 0:
		s.Conclude(engine.Good, "Shards offline", "The object “%” has % of % shards online, and needs %", o.Key, online, len(o.At), o.Data)
		if online < o.Data {
			s.Verdict, s.Label = engine.Degraded, "Too few shards"
		}
		s.Explain("No shard is lost: % only out of service.", prose.NodesThat(offline, "is", "are"))
		becauseServed(s, o)
	case rebuilt.Happened():
		explainRebuild(s, rebuilt, o.Data)
	case s.Recovered():
		return
	default:
		s.Conclude(engine.Good, "Durable", "The object “%” has all % shards, and can lose any %", o.Key, len(o.At), o.spare())
		becauseServed(s, o)
	}
	s.Cost()
}

// explainRebuild concludes that a scrub has had a shard rebuilt. It prefers to tell of the shard in which a bit has flipped last.
func explainRebuild(s *storeanswer.Store, rebuilt engine.Moment, sources int) {
	rotted := s.Past.Remembered(rottedTopic).Last(nil)
	sameShard := func(m engine.Moment) bool { return m.Text == rotted.Text && m.N == rotted.N }
	mended := s.Past.Remembered(rebuiltTopic).From(rotted).First(sameShard)
	if rotted.Happened() && mended.Happened() && cause.Between(mended, rebuilt) < engine.Second {
		rebuilt = mended
		becauseRotted(s, rotted)
	}
	s.Conclude(engine.Good, "Repaired", "A scrub found the damage, and % rebuilt shard % of %", rebuilt.Node, rebuilt.N+1, rebuilt.Text)
	s.Because(s.Past.Remembered(missingTopic).Before(rebuilt).Last(about(rebuilt.Text)), "", "A scrub finds a shard of % missing or corrupt", rebuilt.Text)
	s.Because(rebuilt, "", "% rebuilds the shard from %", rebuilt.Node, say.Count(sources, "other", "others"))
}
