package board

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// Messages between clients and servers.
type (
	Post struct {
		Heard
		Number  int           // the author's sequence number, from 1
		Answers engine.NodeID // the client being replied to, or 0
	}
	Stamped struct {
		Heard
		Stamp Stamp
	}
	Copy struct {
		Heard
		Entry Entry
	}
	Call struct{ Heard }
)

// Label shows the timestamp next to the message's name.
func (m Stamped) Label() string { return m.Stamp.String() }
func (m Copy) Label() string    { return m.Entry.Author.String() + " " + m.Entry.Stamp.String() }

// Write tells a client to post. Its result is Written.
type (
	Write struct {
		Tell engine.NodeID `help:"client to phone about the post, who then replies to it (default: none)" optional:"true"`
	}
	Written struct{ Stamp Stamp }
)

func (w Written) Text() string { return w.Stamp.String() }

// thought is the timer that fires when a client is ready to reply to a post.
type thought struct{ Of engine.NodeID }

// The values of Params.Stamps.
const (
	lamportClock  = "lamport"
	physicalClock = "clock"
)

// Params are the settings of a cluster line.
type Params struct {
	Stamps      string          `help:"source of a post's timestamp: the server's Lamport clock (lamport) or its physical clock (clock)" alias:"timestamps" oneof:"lamport clock" fixed:"the two kinds of timestamp can't be compared"`
	Thinks      engine.Duration `help:"time between receiving a call and posting the reply" alias:"think-time" min:"0ms" max:"10s"`
	SilentCalls bool            `mistake:"a phone call between clients does not carry the caller's Lamport clock" alias:"calls-omit-clock"`
}

// Whose, Pair and Where are goal arguments: a client, two clients and a server.
type (
	Whose struct {
		Client engine.NodeID `arg:"true"`
	}
	Pair struct {
		Client engine.NodeID `arg:"true"`
		Of     engine.NodeID `arg:"true"`
	}
	Where struct {
		Server engine.NodeID `arg:"true" optional:"true"`
	}
)

// Protocol is the engine's declaration.
var Protocol = engine.Protocol{
	Name:  "board",
	Title: "Message board with Lamport clocks",
	About: "A replicated message board that orders posts by Lamport timestamps or by physical clocks. With physical clocks, a reply can " +
		"appear before the post it answers. Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978.",
	RealKeys: []engine.RealKeys{
		{System: "CockroachDB", Names: "max-offset"},
	},
	Roles: []engine.Role{
		{Name: "server", Letter: 'n', Min: 1, Default: 2, Max: 5, Help: "timestamps posts and displays them in timestamp order",
			NoAdd: "servers copy posts to a fixed list of peers",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} })},
		{Name: "client", Letter: 'c', Min: 1, Default: 2, Max: 9, Help: "sends one post at a time to its own server, and can phone another client about it",
			Commands: []any{Write{}}, Sequential: true, Outside: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params:   Params{Stamps: lamportClock, Thinks: 10 * engine.Millisecond},
	Messages: []any{Post{}, Stamped{}, Copy{}, Call{}},
	Timers:   []any{thought{}},
	Results:  []any{Written{}},
	Assumes:  engine.Assumptions{Reliable: true, Crashes: engine.Never},
	// One client posts twice and calls the others about its second post, when its server's clock is ahead of theirs.
	Explore: engine.Exploration{Commands: func(members []engine.NodeID) (all []engine.Asked) {
		first := engine.ID('c', 1)
		all = append(all, engine.Asked{To: first, Event: Write{}})
		for _, id := range members {
			if id.Letter() == 'c' && id != first {
				all = append(all, engine.Asked{To: first, Event: Write{Tell: id}}, engine.Asked{To: id, Event: Write{}})
			}
		}
		return all
	}},
	Invariants: []engine.Invariant{{Name: "clock condition", Title: "A post has a later timestamp than every post that happened before it", Check: clockCondition,
		Guaranteed: engine.Unless(usesPhysicalClocks)}},
	Audit: engine.Audit{Lost: lostPosts, Duplicated: duplicatedPosts},
	Goals: []engine.Goal{
		engine.When("newest", "whether a client wrote the post with the latest timestamp", func(g *engine.Global, w Whose) bool {
			all := entries(g)
			return len(all) > 0 && all[len(all)-1].Author == w.Client && (len(all) == 1 || all[len(all)-2].Stamp != all[len(all)-1].Stamp)
		}).Said("{client}'s post has the latest timestamp / {client}'s post does not have the latest timestamp").
			Labeled("a client's post is the newest"),
		engine.When("follows", "whether the second client's latest post happened before the first client's", func(g *engine.Global, p Pair) bool {
			e, f := p.last(g)
			return e != nil && f != nil && e.follows(f)
		}).Said("{of}'s post happened before {client}'s / {of}'s post did not happen before {client}'s").Labeled("one post causally follows another"),
		engine.When("concurrent", "whether two clients' latest posts are concurrent: neither happened before the other", func(g *engine.Global, p Pair) bool {
			e, f := p.last(g)
			return e != nil && f != nil && !e.follows(f) && !f.follows(e)
		}).Said("{client}'s and {of}'s posts are concurrent / {client}'s and {of}'s posts are not concurrent").
			Labeled("two posts are concurrent"),
		engine.When("agree", "whether all servers show the same posts in the same order", agree).
			Said("all servers show the same posts / the servers show different posts").Labeled("all servers agree"),
		engine.Measure("posts", "number of posts in total, or on the given server", func(g *engine.Global, w Where) int64 {
			if s, ok := engine.Find[*server](g, w.Server); ok {
				return int64(len(s.posts))
			}
			return int64(len(entries(g)))
		}).Said("posts[ on {server}]").Labeled("posts"),
		engine.Measure("inverted", "number of posts with an earlier timestamp than a post that happened before them", func(g *engine.Global, _ struct{}) (n int64) {
			all := entries(g)
			for i := range all {
				if slices.ContainsFunc(all, func(e Entry) bool { return all[i].follows(&e) && all[i].Stamp.compare(e.Stamp) < 0 }) {
					n++
				}
			}
			return n
		}).Said("posts out of causal order").Labeled("posts out of causal order"),
		engine.Measure("apart", "largest gap between the timestamps of two concurrent posts, in milliseconds", func(g *engine.Global, _ struct{}) (ms int64) {
			all := entries(g)
			for i := range all {
				for j := range all[:i] {
					if !all[i].follows(&all[j]) && !all[j].follows(&all[i]) {
						ms = max(ms, int64(all[i].Stamp.At-all[j].Stamp.At)/1000)
					}
				}
			}
			return ms
		}).Said("milliseconds between concurrent posts").Labeled("gap between concurrent posts (ms)"),
	},
	Layout:  engine.Tiers,
	Stage:   stage,
	Sandbox: sandbox(),
	Answer:  answer,
	Statuses: []engine.Status{
		{Name: "server", Shape: engine.Circle, Means: "displays the board", AtOnce: true},
		{Name: "idle", Shape: engine.Pill, Means: "a client with no pending post", AtOnce: true},
		{Name: "writing", Shape: engine.Pill, Means: "a client waiting for its post's timestamp", AtOnce: true},
	},
	Kinds: []engine.Kind{
		{Name: "Post", Intent: engine.Data, Means: "a client's new post"},
		{Name: "Stamped", Intent: engine.Ack, Means: "the timestamp assigned to the post"},
		{Name: "Copy", Intent: engine.Data, Means: "replicates a timestamped post to another server"},
		{Name: "Call", Intent: engine.Tell, Means: "a phone call that tells another client about a post"},
	},
	Panels: []engine.Panel{{Name: "board", Kind: engine.TablePanel, Legend: "each server's posts, in timestamp order"}},
}

// entries returns every post, as stored by its origin server, in timestamp order.
func entries(g *engine.Global) (all []Entry) {
	for _, s := range engine.Each[*server](g) {
		for _, x := range s.posts {
			if x.Server == s.ID {
				all = append(all, x)
			}
		}
	}
	order.Sort(len(all), func(i, j int) bool { return all[i].compare(&all[j]) < 0 }, func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

// last returns the latest post of each client in the pair, or nil for a client that has none.
func (p Pair) last(g *engine.Global) (e, f *Entry) {
	all := entries(g)
	for i := range all {
		x := &all[i]
		if x.Author == p.Client && (e == nil || x.Number > e.Number) {
			e = x
		}
		if x.Author == p.Of && (f == nil || x.Number > f.Number) {
			f = x
		}
	}
	return e, f
}

func agree(g *engine.Global, _ struct{}) bool {
	all := entries(g)
	for _, s := range engine.Each[*server](g) {
		if !slices.EqualFunc(s.posts, all, func(e, f Entry) bool { return e.Author == f.Author && e.Number == f.Number }) {
			return false
		}
	}
	return true
}

func usesPhysicalClocks(p Params) string {
	if p.Stamps == physicalClock {
		return "stamps=clock"
	}
	return ""
}

// clockCondition checks the post that a server has added last against all posts with the same or a later timestamp.
func clockCondition(g *engine.Global) error {
	for _, s := range engine.Changed[*server](g) {
		if len(s.posts) == 0 {
			continue
		}
		e := &s.posts[s.added]
		for _, other := range engine.Each[*server](g) {
			for i := len(other.posts) - 1; i >= 0 && other.posts[i].Stamp.compare(e.Stamp) >= 0; i-- {
				if f := &other.posts[i]; e.follows(f) {
					return engine.Violated("%v's post has timestamp %s, but it causally follows %v's post with timestamp %s", e.Author, e.Stamp.String(), f.Author, f.Stamp.String())
				}
			}
		}
	}
	return nil
}
