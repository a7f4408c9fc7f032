package multileader

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/kit/keyed"
)

// What leaders remember for the answer.
const (
	backlogTopic = "backlog" // the number of keys to replicate, when it leaves or reaches 0
	changeTopic  = "change"  // a leader stores a new version of a key
	mergeTopic   = "merge"   // the key of a merged register or set; the number is 1 if each side had a write that the other lacked
	discardTopic = "discard" // last-write-wins drops a write; the text is the key, = and the winner, and the number its timestamp
	tieTopic     = "tie"     // the two writes of that discard have the same timestamp
)

// patience is how long a request may take before its leader counts as unavailable.
const patience = 2 * engine.Second

func rememberMerge(mine, theirs *Object, out *engine.Out) {
	if !out.Explains() || mine.hasCounter() || theirs.hasCounter() {
		return
	}
	if theirs.Seen.Covers(mine.Seen) {
		out.Remember(mergeTopic, theirs.Key, 0)
	} else {
		out.Remember(mergeTopic, theirs.Key, 1)
	}
}

// rememberDiscard takes the object after the merge, and the timestamp of the write that lost.
func rememberDiscard(winner *Object, loser engine.Time, out *engine.Out) {
	if !out.Explains() {
		return
	}
	out.Remember(discardTopic, winner.Key+"="+formatWrite(winner.Last.Write.Values), int64(winner.Last.Stamp))
	if winner.Last.Stamp == loser {
		out.Remember(tieTopic, winner.Key, 0)
	}
}

// answer says what the merge has made of conflicting writes.
func answer(a *engine.Answer) {
	s := storeanswer.New(a, patience, requestAccesses, func(out any) bool { _, is := out.(TooFew); return is })
	s.Name = requestName
	unreplicated, conflicted := 0, 0
	var behind []engine.NodeID // the leaders with changes for a leader that they can't reach
	for id, n := range engine.Each[*leader](&a.Global) {
		unreplicated += len(n.pending)
		if isBlocked(a, id, n) {
			behind = append(behind, id)
		}
		own := 0
		for _, o := range n.objects {
			if len(o.Siblings) > 1 {
				own++
			}
		}
		conflicted = max(conflicted, own)
	}
	cutOff, diverged := len(behind) > 0, divergences(a)
	a.CountLost("Writes lost")
	a.Count("Keys with siblings", "%", conflicted)
	a.Count("Unreplicated keys", "%", unreplicated+len(diverged)).Noting("over all leaders").
		When(cutOff || len(diverged) > 0, engine.Degraded)
	a.Count("Replication lag", "%", lag(a)).When(cutOff, engine.Degraded)
	s.CountFailed()

	merges := a.Past.Remembered(mergeTopic)
	conflict := merges.Last(func(m engine.Moment) bool { return m.N == 1 })
	switch {
	case len(a.Lost) > 0:
		explainLoss(s)
	case len(a.Stale) > 0:
		if _, isGet := a.History.Op(a.Stale[0].Op).In.(Get); isGet {
			s.StaleRead("")
		}
	case explainOverdraft(s):
	case s.Failing():
		c, _ := engine.Find[*client](&a.Global, s.Stuck.Client)
		why := storeanswer.But("A client uses only its own leader", s.Obstacles(c.ID, c.leader()))
		s.Unavailable("Unavailable", why, "% gets no response from its leader", c.ID)
	case cutOff:
		s.Conclude(engine.Degraded, "Diverging", "% writes that can't reach every leader", prose.NodesThat(behind, "has", "have"))
		s.Explain("A leader acknowledges a write without asking the others, so their data differs until they can merge again.")
		becauseBothWrote(s, latestWrite(s, "", 0))
		if m := a.Member(behind[0]); m.Down || m.Paused {
			s.Because(a.Past.Present(), engine.At(m.ID), "%'s changes wait until it is back", m.ID)
		} else {
			s.Because(a.Past.Present(), engine.At(m.ID), "% keeps resending its changes", m.ID)
		}
	case len(diverged) > 0:
		explainDivergence(s, diverged[0])
	case s.Idle():
	case conflict.Happened():
		becauseBothWrote(s, latestWrite(s, conflict.Text, 0))
		if o := stored(s, conflict.Node, conflict.Text); len(o.Siblings) > 1 {
			s.Conclude(engine.Good, "Siblings", "Both writes survive as siblings: %", o.describe())
			if len(o.Siblings) > 2 {
				s.Conclude(engine.Good, "Siblings", "% writes survive as siblings: %", len(o.Siblings), o.describe())
			}
			s.Explain("A read returns every sibling, and the next write replaces those that it has seen.")
		} else {
			s.Conclude(engine.Good, "Merged", "No concurrent write was lost, and now %", o.describe())
		}
		s.Because(conflict, "", "% merges a version of % that has not seen its own", conflict.Node, conflict.Text)
	case explainCatchUp(s), s.Recovered():
	case s.Clients.Acknowledged > 0:
		explainOrder(s, merges.From(cause.LastFault(a.Past)).Last(nil))
	}
}

// isBlocked reports whether a leader can't replicate one of its pending keys.
func isBlocked(a *engine.Answer, id engine.NodeID, n *leader) bool {
	backlog := backlogStart(a, a.Past.Remembered(backlogTopic).Last(func(m engine.Moment) bool { return m.Node == id }))
	overdue := backlog.N > 0 && a.Since(oldestUnreplicated(a, backlog)) > 2*a.Params.(Params).Merge+patience
	return slices.ContainsFunc(a.OfRole("leader"), func(peer engine.NodeID) bool {
		if !slices.ContainsFunc(n.pending, func(key string) bool { return n.object(key).Unacked&bit(peer) > 0 }) {
			return false
		}
		return !cause.Reaches(&a.Snapshot, id, peer) || overdue
	})
}

// explainCatchUp concludes that a leader has replicated writes that had to wait for a repair. It returns false if none has.
func explainCatchUp(s *storeanswer.Store) bool {
	backlogs := s.Past.Remembered(backlogTopic)
	for i := len(backlogs) - 1; i >= 0; i-- {
		to := backlogs[i]
		from := backlogStart(s.Answer, backlogs[:i].Last(func(m engine.Moment) bool { return m.Node == to.Node }))
		repaired := s.Past.Actions().From(from).Before(to).First(func(m engine.Moment) bool {
			return cause.IsRepair(m) && !s.Member(m.Node).Outside
		})
		delayed := from.N > 0 && cause.Between(from, to) > 2*s.Params.(Params).Merge
		if to.N > 0 || !delayed || !repaired.Happened() {
			continue
		}
		s.Conclude(engine.Good, "Caught up", "The other leaders acknowledged %'s writes after %, and none was lost", to.Node, cause.Between(from, to))
		s.Cost()
		s.Because(from, "", "% has a change to replicate, and resends it until every leader has it", to.Node)
		s.Because(to, "", "Every other leader has acknowledged %'s changes", to.Node)
		return true
	}
	return false
}

// lag returns the longest time that any leader's latest changes took to reach the others, or have been waiting.
func lag(a *engine.Answer) (longest engine.Duration) {
	backlogs := a.Past.Remembered(backlogTopic)
	for _, id := range a.OfRole("leader") {
		from := backlogStart(a, backlogs.Last(func(m engine.Moment) bool { return m.Node == id && m.N > 0 }))
		to := backlogs.From(from).First(func(m engine.Moment) bool { return m.Node == id && m.N == 0 })
		if from.Happened() && !to.Happened() {
			from = oldestUnreplicated(a, from)
		}
		longest = max(longest, a.Since(from)-a.Since(to))
	}
	return longest
}

// backlogStart returns when a backlog began. A leader that restarts finds its backlog on disk, and reports it again.
func backlogStart(a *engine.Answer, backlog engine.Moment) engine.Moment {
	own := func(m engine.Moment) bool { return m.Node == backlog.Node }
	restart := a.Past.Actions().Last(func(m engine.Moment) bool { return own(m) && m.Name == "restart" && m.At == backlog.At })
	earlier := a.Past.Remembered(backlogTopic).Before(backlog).Last(own)
	if backlog.N > 0 && restart.Happened() && earlier.N > 0 {
		return backlogStart(a, earlier)
	}
	return backlog
}

// oldestUnreplicated returns a leader's first change since it last sent a state that all others now have, or else the
// start of its backlog. A backlog outlasts its first change if the next one precedes the acknowledgment.
func oldestUnreplicated(a *engine.Answer, backlog engine.Moment) engine.Moment {
	own := func(m engine.Moment) bool { return m.Node == backlog.Node }
	replicated := backlog
	for _, sent := range a.Past.Sent(State{}).From(backlog) {
		if !own(sent) {
			continue
		}
		if !isEverywhere(a, sent.Value.(State)) {
			if sent.Event == replicated.Event { // only another peer's part of this round has arrived
				return backlog
			}
			break
		}
		replicated = sent
	}
	if replicated.Event == backlog.Event {
		return backlog
	}
	return cmp.Or(a.Past.Remembered(changeTopic).From(replicated).First(own), backlog)
}

// isEverywhere reports whether every leader has seen all writes in a state.
func isEverywhere(a *engine.Answer, state State) bool {
	for _, n := range engine.Each[*leader](&a.Global) {
		if slices.ContainsFunc(state.Objects, func(o Object) bool { return !n.object(o.Key).Seen.Covers(o.Seen) }) {
			return false
		}
	}
	return true
}

// requestAccesses is itemAccesses in which a change of a counter is a write too.
func requestAccesses(in, out any) []engine.Access {
	if t, by := tallyOf(in); by != 0 {
		return keyed.Write(t.Key, present)
	}
	return itemAccesses(in, out)
}

func requestName(op engine.Op) string {
	switch c := op.In.(type) {
	case Put:
		return "write of " + c.Key + "=" + c.Value
	case Delete:
		return "delete of " + c.Key
	case Add:
		return "addition of " + c.Item
	case Remove:
		return "removal of " + c.Item
	case Increment:
		return "increment of " + c.Key
	case Decrement:
		return "decrement of " + c.Key
	}
	return "read of " + key(op.In)
}

// latestWrite returns the latest acknowledged write of a key, or of any key for "", by a client other than except.
func latestWrite(s *storeanswer.Store, of string, except engine.NodeID) engine.Op {
	return s.Last(func(op engine.Op) bool {
		return op.Out == any(Done{}) && op.Client != except && cmp.Or(of, key(op.In)) == key(op.In)
	})
}

// becauseBothWrote adds a write, and another client's latest write of the same key, as steps.
func becauseBothWrote(s *storeanswer.Store, write engine.Op) {
	becauseWrote(s, write, latestWrite(s, key(write.In), write.Client))
}

func becauseWrote(s *storeanswer.Store, writes ...engine.Op) {
	for _, op := range writes {
		if m := s.Response(op); op.ID != 0 {
			s.Because(m, "", "% acknowledges %'s % without asking another leader", m.Node, op.Client, requestName(op))
		}
	}
}

func stored(s *storeanswer.Store, id engine.NodeID, key string) *Object {
	if n, ok := engine.Find[*leader](&s.Global, id); ok {
		return &n.object(key).Object
	}
	return &Object{Key: key}
}

func explainLoss(s *storeanswer.Store) {
	op := s.History.Op(s.Lost[0].Op)
	ack, k := s.Response(op), key(op.In)
	now := stored(s, ack.Node, k)
	_, by := tallyOf(op.In)
	erased := s.Past.Actions().Last(func(m engine.Moment) bool {
		return m.Name == "lose" && m.Node.Letter() == 'n' && (m.Node == ack.Node || by != 0)
	})
	discard := s.Past.Remembered(discardTopic).From(ack).First(func(m engine.Moment) bool {
		return m.Node == ack.Node && strings.HasPrefix(m.Text, k+"=")
	})
	if erased.Happened() && !discard.Happened() {
		explainErasure(s, erased)
		return
	}
	if !ack.Happened() || now.hasCounter() {
		return
	}
	s.Conclude(engine.Broken, "Write lost", "%'s % was acknowledged, and then discarded", op.Client, requestName(op))
	merged := s.Past.Remembered(mergeTopic).From(ack).First(func(m engine.Moment) bool { return m.Node == ack.Node && m.Text == k })
	rival := s.Last(func(o engine.Op) bool {
		return o.Out == any(Done{}) && key(o.In) == k && s.Response(o).Node != ack.Node && s.Response(o).Event < cmp.Or(discard, merged).Event
	})
	if _, isPut := op.In.(Put); isPut && slices.Equal(now.values(), s.Values(op)) { // a later write has brought the value back
		s.Explain("% acknowledged %'s % at %.", ack.Node, op.Client, requestName(op), ack.At)
	} else {
		s.Explain("% acknowledged %'s % at %, but now has %.", ack.Node, op.Client, requestName(op), ack.At, now.describe())
	}
	becauseWrote(s, op, rival)
	put, isPut := op.In.(Put)
	tie := s.Past.Remembered(tieTopic).First(func(m engine.Moment) bool { return m.Event == discard.Event && m.Text == k }).Happened()
	switch {
	case !isPut || !discard.Happened():
		s.Because(merged, "", "% merges another leader's version of %, which undoes the change", ack.Node, k)
	case tie:
		s.Because(discard, "", "% can keep only one of two writes with the same timestamp, and drops this one", ack.Node)
	case discard.Event == ack.Event:
		s.Because(ack, "", "% already has a write with a later timestamp, %, so it drops this one", ack.Node, engine.Time(discard.N))
	default:
		s.Because(discard, "", "% merges the other write, and keeps only the one stamped later, however slightly", ack.Node)
	}
	if winner := strings.TrimPrefix(discard.Text, k+"="); isPut && discard.Happened() && winner != put.Value {
		rule := "The later timestamp wins"
		if tie {
			rule = "One write wins, even in a tie"
		}
		s.Conclude(engine.Broken, "Write lost", "%: % replaced the acknowledged %", rule, winner, put.Value)
	}
	s.Explain("% lost, and no client was told.", say.Count(len(s.Lost), "write is", "writes are"))
}

// explainErasure concludes that writes are lost because a leader has lost its disk.
func explainErasure(s *storeanswer.Store, erased engine.Moment) {
	lost, leaders := say.Count(len(s.Lost), "acknowledged write is", "acknowledged writes are"), s.OfRole("leader")
	keptDisk := func(id engine.NodeID) bool {
		return !s.Past.Actions().First(func(m engine.Moment) bool { return m.Name == "lose" && m.Node == id }).Happened()
	}
	if len(leaders) > 1 && !slices.ContainsFunc(leaders, keptDisk) {
		s.Conclude(engine.Broken, "Data lost", "Every leader lost its disk, and % lost", lost)
		s.Explain("Replication protects a write only while some leader keeps a copy.")
	} else {
		s.Conclude(engine.Broken, "Data lost", "% lost its disk, and % lost", erased.Node, lost)
		s.Explain("A leader acknowledges a write before any other has it.")
	}
	if s.Past.Actions().From(erased).First(func(m engine.Moment) bool { return m.Name == "restart" && m.Node == erased.Node }).Happened() {
		s.Explain("One that restarts empty also reuses its write IDs, so the others can mistake its new writes for old ones.")
	}
	becauseWrote(s, s.Last(func(op engine.Op) bool {
		ack := s.Response(op)
		return op.Out == any(Done{}) && ack.Node == erased.Node && ack.Event < erased.Event
	}))
	s.Because(s.Past.Present(), engine.At(erased.Node), "Merging all leaders' data would still miss %", say.Count(len(s.Lost), "write", "writes"))
}

// explainOrder concludes that no writes have conflicted. merged is the latest merge of a register or set since the latest fault.
func explainOrder(s *storeanswer.Store, merged engine.Moment) {
	s.Cost()
	if cause.LastFault(s.Past).Happened() && merged.Happened() {
		s.Conclude(engine.Good, "No loss", "No write was lost, and % has %", merged.Node, stored(s, merged.Node, merged.Text).describe())
		becauseBothWrote(s, latestWrite(s, merged.Text, 0))
		s.Because(merged, "", "% merges the newer version of %", merged.Node, merged.Text)
		return
	}
	s.Conclude(engine.Good, "No loss", "The leaders exchange their writes, and none was lost")
	becauseBothWrote(s, latestWrite(s, "", 0))
}

// explainOverdraft concludes that a counter is negative although every decrement checked it first. It returns false if none is.
func explainOverdraft(s *storeanswer.Store) bool {
	checked := s.Last(func(op engine.Op) bool { d, is := op.In.(Decrement); return is && d.IfEnough })
	if checked.ID == 0 {
		return false
	}
	ack, k := s.Response(checked), key(checked.In)
	left := stored(s, ack.Node, k).Counter.Value()
	unchecked := s.Last(func(op engine.Op) bool { d, is := op.In.(Decrement); return is && !d.IfEnough && d.Key == k })
	if left >= 0 || unchecked.ID != 0 {
		return false
	}
	s.Conclude(engine.Broken, "Overdrawn", "Each leader checked only its local count, so % is now %", k, left)
	s.Explain("No decrement was lost, but a merge can't enforce a rule that spans leaders.")
	becauseBothWrote(s, checked)
	s.Because(s.Past.Present(), engine.At(ack.Node), "The merged counter includes every decrement, and is below zero")
	return true
}
