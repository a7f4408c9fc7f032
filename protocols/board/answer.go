package board

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// patience is how long a client waits before the board counts as unavailable.
const patience = 2 * engine.Second

// answer says whether the board shows a post before one that caused it.
func answer(a *engine.Answer) {
	posts, service := entries(&a.Global), cause.Service(&a.Snapshot, patience, nil)
	service.Stall(&a.Snapshot)
	inverted, effect, origin := inversions(posts)
	a.Count("Posts", "%", len(posts))
	a.Count("Out of causal order", "%", inverted).When(inverted > 0, engine.Broken)
	a.Count("Clock difference", "%", clockSpread(a)).Noting("between servers")
	a.Count("Longest wait", "%", service.Slowest).When(service.Failing, engine.Degraded)

	fault, lamport := cause.LastFault(a.Past), a.Params.(Params).Stamps == lamportClock
	switch {
	case inverted > 0:
		what := "reply"
		if effect.Answers == 0 {
			what = "post"
		}
		a.Conclude(engine.Broken, "Out of order", "%'s % is shown before the post that led to it", effect.Author, what)
		a.Explain("The board sorts by timestamp, and % out of causal order.", say.Count(inverted, "post is", "posts are"))
		early, late := stamping(a, origin), stamping(a, effect)
		a.BecauseOf(a.Past.Actions().Before(late).Last(engine.Is("skew")))
		a.Because(early, "", "% gives %'s post the timestamp %", origin.Server, origin.Author, origin.Stamp.readable())
		a.Because(late, "", "%'s % comes later, but % gives it the timestamp %", effect.Author, what, effect.Server, effect.Stamp.readable())
		a.Because(a.Past.Present(), engine.At(effect.Server), "The board shows the % first", what)
	case len(a.Violations) > 0:
		tie := a.Violations[0]
		a.Conclude(engine.Broken, "Same timestamp", "A post has the same timestamp as one that led to it")
		a.Explain("Only a tie-break keeps the two in order.")
		a.BecauseOf(a.Past.Actions().Before(tie).Last(engine.Is("skew")))
		a.Because(tie, "", "%", tie.Text)
		a.Because(a.Past.Present(), "", "The timestamps can't tell which came first")
	case service.Failing:
		a.Conclude(engine.Degraded, "Unavailable", "The posts are in order, but a client can't post")
		service.ExplainWait(a)
	case len(posts) > 0:
		a.Conclude(engine.Good, "In order", "Every post is shown after those that led to it")
		if lamport {
			a.Explain("Each server sets its Lamport clock ahead of every timestamp that it receives.")
		} else {
			a.Explain("Physical clocks keep that order only while they differ by less than a reply takes.")
		}
		last := &posts[len(posts)-1]
		a.BecauseOf(fault)
		a.Because(stamping(a, last), "", "% gives %'s post the highest timestamp so far, %", last.Server, last.Author, last.Stamp.readable())
		a.Because(a.Past.Present(), engine.At(last.Server), "No post has a lower timestamp than one that happened before it")
	}
}

// inversions counts the posts that are shown before one that they follow, and returns the last such pair.
func inversions(posts []Entry) (n int, effect, origin *Entry) {
	var oldest []*Entry // by author: the lowest-numbered post among those that are shown later
	for i := len(posts) - 1; i >= 0; i-- {
		e := &posts[i]
		for _, f := range oldest {
			if f != nil && e.follows(f) {
				if n++; effect == nil {
					effect, origin = e, f
				}
				break
			}
		}
		author := e.Author.Index()
		for len(oldest) <= author {
			oldest = append(oldest, nil)
		}
		if oldest[author] == nil || e.Number < oldest[author].Number {
			oldest[author] = e
		}
	}
	return n, effect, origin
}

// stamping returns the moment at which a post got its timestamp.
func stamping(a *engine.Answer, e *Entry) engine.Moment {
	return a.Past.Sent(Stamped{}).Last(func(m engine.Moment) bool { return m.Peer == e.Author && m.Value.(Stamped).Stamp == e.Stamp })
}

func clockSpread(a *engine.Answer) (spread engine.Duration) {
	servers := a.OfRole("server")
	for _, x := range servers {
		for _, y := range servers {
			spread = max(spread, engine.Duration(a.Member(x).Clock-a.Member(y).Clock))
		}
	}
	return spread
}

func (s Stamp) readable() string {
	if s.Clock > 0 {
		return s.String()
	}
	return engine.Duration(s.At).Readable()
}
