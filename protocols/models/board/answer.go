package board

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// patience is how long a client waits before the board counts as unavailable.
const patience = 2 * engine.Second

// answer says whether the board shows a post before one that caused it.
func answer(a *engine.Answer) {
	posts, service := allPosts(&a.Global), cause.Service(&a.Snapshot, patience, nil)
	service.Stall(&a.Snapshot)
	inverted, effect, origin := inversions(posts)
	a.Count("Posts", "%", len(a.Past.Sent(Stamped{})))
	a.Count("Out of causal order", "%", inverted).When(inverted > 0, engine.Broken)
	a.Count("Clock difference", "%", clockSpread(a)).Noting("between servers")
	a.Count("Longest wait", "%", service.Slowest).When(service.Failing, engine.Degraded)

	now, stopped := a.Past.Present(), a.Select(func(m engine.Member) bool { return m.Outside && (m.Down || m.Paused) })
	cutOff := cutOffClient(a, service.Stuck.Client, 0)
	behind, lacking := serverBehind(a, posts)
	switch {
	case inverted > 0:
		what := "reply"
		if effect.Answers == 0 {
			what = "post"
		}
		a.Conclude(engine.Broken, "Out of order", "%'s % is shown before the post that led to it", effect.Author, what)
		a.Explain("The board sorts by timestamp, and % out of causal order.", say.Count(inverted, "post is", "posts are"))
		explainStamp(a, origin)
		a.Because(stamping(a, effect), "", "%'s % comes later, but % gives it the timestamp %", effect.Author, what, effect.Server, effect.Stamp.readable())
		a.Because(now, engine.At(effect.Server), "A server that has both shows the % first", what)
	case len(a.Lost) > 0:
		written := a.Past.Returned(a.Lost[0].Op)
		a.Conclude(engine.Broken, "Posts lost", "% on no server any more", say.Count(len(a.Lost), "acknowledged post is", "acknowledged posts are"))
		a.Explain("Servers keep posts only in memory.")
		a.Because(written, "", "%'s post is acknowledged", written.Node)
		a.Because(now, engine.At(written.Node), "Every server that had the post has since crashed or been removed")
	case len(a.Violations) > 0:
		a.Conclude(engine.Broken, "Same timestamp", "A post has the same timestamp as one that led to it")
		a.Explain("Only a tie-break keeps the two in order.")
		a.Because(a.Violations[0], "", "%", a.Violations[0].Text)
		a.Because(now, "", "The timestamps can't tell which came first")
	case cutOff != nil:
		a.Conclude(engine.Degraded, "Unavailable", "The posts are in order, but % can't post", cutOff.ID)
		a.Explain("% posts only to %, and can get no response from it.", cutOff.ID, cutOff.server())
		if other := cutOffClient(a, 0, cutOff.ID); other != nil {
			a.Explain("Nor can % from %.", other.ID, other.server())
		}
		if cutOff.pending {
			sent := lastPost(a, cutOff.ID)
			a.Because(sent, "", "% sends a post to %", cutOff.ID, sent.Peer)
			a.Because(now, engine.At(cutOff.ID), "% still has no response after %", cutOff.ID, a.Since(sent))
		} else {
			a.Because(now, engine.At(cutOff.ID), "%'s next post would get no response", cutOff.ID)
		}
	case service.Failing:
		a.Conclude(engine.Degraded, "Stuck", "The posts are in order, but % can't post", service.Stuck.Client)
		a.Explain("A client sends one post at a time and never retries, so one missing message blocks it.")
		service.ExplainWait(a)
	case len(lacking) > 0:
		a.Conclude(engine.Degraded, "Posts missing", "The posts are in order, but % lacks % of %", behind, len(lacking), len(posts))
		a.Explain("A server sends each post to the others once, and they keep it only in memory.")
		explainStamp(a, &lacking[0])
		a.Because(now, engine.At(behind), "% doesn't have that post", behind)
	case len(stopped) == len(a.OfRole("client")):
		a.Conclude(engine.Good, "No clients", "The posts are in order, but no client is left to post")
		a.Because(now, "", "No client is running")
	case len(posts) == 0:
		a.Conclude(engine.Good, "No posts", "No client has posted yet")
		a.Because(now, "", "The board is empty")
	default:
		explainOrder(a, &posts[len(posts)-1], service.Slowest)
	}
	if len(stopped) > 0 {
		a.Explain("% nothing.", prose.NodesThat(stopped, "is stopped, and posts", "are stopped, and post"))
	}
}

// explainOrder describes a board that is complete and in order.
func explainOrder(a *engine.Answer, last *Entry, slowest engine.Duration) {
	a.Conclude(engine.Good, "In order", "Every post is shown after those that led to it")
	if slowest >= patience/2 {
		a.Label = "Delayed, in order"
		a.Explain("A post had to wait % for its timestamp.", slowest)
	}
	if a.Params.(Params).Stamps == lamportClock {
		a.Explain("Each server sets its Lamport clock ahead of every timestamp that it receives.")
	} else {
		a.Explain("Physical clocks keep that order only while they differ by less than a reply takes.")
	}
	a.Because(stamping(a, last), "", "% gives %'s post the highest timestamp so far, %", last.Server, last.Author, last.Stamp.readable())
	a.Because(a.Past.Present(), engine.At(last.Server), "No post has a lower timestamp than one that happened before it")
}

func explainStamp(a *engine.Answer, e *Entry) {
	a.Because(stamping(a, e), "", "% gives %'s post the timestamp %", e.Server, e.Author, e.Stamp.readable())
}

// allPosts returns the posts that any server has, in timestamp order. A server that has restarted lacks even its own.
func allPosts(g *engine.Global) (all []Entry) {
	for _, s := range engine.Each[*server](g) {
		for _, x := range s.posts {
			if i, found := position(all, x); !found {
				all = order.Insert(all, i, x)
			}
		}
	}
	return all
}

// cutOffClient returns a running client that can get no response from its server, or nil. It prefers one that is waiting, and
// leaves out any that an earlier fault had already blocked.
func cutOffClient(a *engine.Answer, waiting, except engine.NodeID) (found *client) {
	for id, c := range engine.Each[*client](a.Running) {
		concerned := func(m engine.Moment) bool {
			return cause.Concerns(m, id) || cause.Concerns(m, c.server()) || cause.Nodes(m) == nil
		}
		repair := a.Past.Actions().Last(func(m engine.Moment) bool { return cause.IsRepair(m) && concerned(m) })
		fault := a.Past.Actions().From(repair).First(func(m engine.Moment) bool { return cause.IsFault(m) && concerned(m) })
		blockedBefore := c.pending && cause.Between(lastPost(a, id), fault) >= patience
		if id != except && !a.Member(id).Paused && (found == nil || id == waiting) && !cause.Reaches(&a.Snapshot, id, c.server()) && !blockedBefore {
			found = c
		}
	}
	return found
}

func lastPost(a *engine.Answer, id engine.NodeID) engine.Moment {
	return a.Past.Sent(Post{}).Last(func(m engine.Moment) bool { return m.Node == id })
}

// serverBehind returns a running server that lacks posts which are not about to arrive, and those posts.
func serverBehind(a *engine.Answer, posts []Entry) (engine.NodeID, []Entry) {
	for id, s := range engine.Each[*server](a.Running) {
		if len(s.posts) >= len(posts) || a.Member(id).Paused {
			continue
		}
		lacking := slices.DeleteFunc(slices.Clone(posts), func(x Entry) bool {
			_, found := position(s.posts, x)
			return found || slices.ContainsFunc(a.Running.InFlight(), func(m engine.Envelope) bool {
				c, ok := m.Body.(Copy)
				return ok && m.To == id && c.Entry.compare(&x) == 0 && cause.Arrives(&a.Snapshot, m)
			})
		})
		if len(lacking) > 0 {
			return id, lacking
		}
	}
	return 0, nil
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
