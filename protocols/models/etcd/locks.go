package etcd

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/internal/clientv3"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/raft"
)

// LockService returns the engine with only its servers and clients, which is how a system uses it.
func LockService() *engine.Protocol {
	p, library := Protocol, raft.Parts()
	p.Roles = []engine.Role{p.Roles[0], applications()}
	p.Invariants = append(slices.Clip(p.Invariants), engine.Invariant{Name: "one holder", Title: "A lock has at most one holder whose key still exists", Check: oneHolder})
	p.Monitors, p.Panels, p.Spans = library.Monitors, library.Panels, library.Spans[:1]
	p.Goals = slices.Concat(library.Goals, storeGoals(), lockGoals())
	p.Statuses = append(library.Statuses, applicationStatuses()...)
	p.Explore.Counts = map[byte]int{fleet.Server: 1, applicationLetter: 2}
	p.Stage, p.Audit, p.Sandbox, p.Answer = lockStage, engine.Audit{}, nil, nil
	return &p
}

func applications() engine.Role {
	return engine.Role{Name: "application", Letter: applicationLetter, Max: 9, Help: "a client that takes locks, campaigns in elections, and puts and gets keys",
		Commands: clientv3.Commands(), Outside: true, New: engine.New(func(c engine.Config[Params]) engine.Node { return &application{Config: c} })}
}

func lockMessages() []any {
	return []any{Txn{}, TxnResponse{}, RangeKey{}, RangeKeyResponse{}, WatchDelete{}, KeyDeleted{}}
}

func lockTimers() []any { return []any{renewSession{}, sessionDeadline{}} }

func lockKinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Txn", Intent: engine.Data, Means: "puts a key if a comparison holds"},
		{Name: "TxnResponse", Intent: engine.Ack, Means: "the result of the transaction"},
		{Name: "RangeKey", Intent: engine.Ask, Means: "reads a key, or the key ahead in a lock's queue"},
		{Name: "RangeKeyResponse", Intent: engine.Data, Means: "that key, if it exists"},
		{Name: "WatchDelete", Intent: engine.Ask, Means: "a client watches the key ahead in a lock's queue"},
		{Name: "KeyDeleted", Intent: engine.Tell, Means: "the watched key has been deleted"},
	}
}

// The statuses of an application.
const (
	unlocked = "unlocked"
	queued   = "queued"
	holding  = "holding"
)

func applicationStatuses() []engine.Status {
	return []engine.Status{
		{Name: unlocked, Shape: engine.Pill, Means: "holds no lock and waits for none"},
		{Name: queued, Shape: engine.Dashed, Means: "waits for a lock or an election"},
		{Name: holding, Shape: engine.Square, Means: "believes that it holds a lock or leads an election"},
	}
}

// View draws the application as it sees itself.
func (a *application) View(v *engine.View) {
	switch {
	case a.find((*session).holds) != nil:
		v.Status(holding)
	case a.find(func(s *session) bool { return s.Acquired == 0 }) != nil:
		v.Status(queued)
	default:
		v.Status(unlocked)
	}
	v.Field("server", a.server)
	v.Field("sessions", len(a.sessions))
}

// A holder is a session that acts as the holder of its lock.
type holder struct {
	*session
	client engine.NodeID
}

func holders(g *engine.Global) (all []holder) {
	for id, a := range engine.Each[*application](g) {
		for i := range a.sessions {
			if s := &a.sessions[i]; s.holds() {
				all = append(all, holder{s, id})
			}
		}
	}
	return all
}

// oneHolder looks for a server that has the keys of two holders, although it has reached the revisions at which they acquired the lock.
func oneHolder(g *engine.Global) error {
	all := holders(g)
	for i, x := range all {
		for _, y := range all[:i] {
			if x.Name != y.Name {
				continue
			}
			for id, n := range engine.Each[*server](g) {
				if n.revision >= max(x.Acquired, y.Acquired) && n.keys[x.key()].Created == x.Revision && n.keys[y.key()].Created == y.Revision {
					return engine.Violated("%v and %v both hold %s, and %v has both of their keys", y.client, x.client, engine.Plain(x.Name), id)
				}
			}
		}
	}
	return nil
}

type lockForm struct {
	Name string `arg:"true" optional:"true" help:"a lock or an election; by default all of them"`
}

func lockGoals() []engine.Goal {
	count := func(name, help string, counts func(s *session) bool) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, f lockForm) (n int64) {
			for _, a := range engine.Each[*application](g) {
				for i := range a.sessions {
					if s := &a.sessions[i]; counts(s) && (f.Name == "" || f.Name == s.Name) {
						n++
					}
				}
			}
			return n
		}).Labeled("lock " + name).Said(name + "[ of {name}]").Now()
	}
	return []engine.Goal{
		count("holders", "how many clients believe that they hold a lock or lead an election; a paused one may be wrong", (*session).holds),
		count("waiters", "how many clients wait for a lock or an election", func(s *session) bool { return s.Acquired == 0 }),
	}
}

// explainExpiry narrates an expired lease. Without a service registry, only a holder's is worth it.
func (n *server) explainExpiry(lease int, out *engine.Out) {
	if len(n.Of(fleet.Instance)) > 0 {
		out.Note("Lease % expires without a keepalive. % proposes revoking it.", lease, n.ID)
		out.Chapter("Lease % expires", lease)
		return
	}
	for _, k := range n.leaseKeys(lease) {
		if name := k[:strings.LastIndex(k, "/")]; n.oldest(name+"/") == n.keys[k].Created {
			out.Note("The lease of the holder of % expires without a keepalive. % proposes revoking it, which frees the lock.", engine.Plain(name), n.ID)
			out.Chapter("A lock's lease expires")
		}
	}
}

// lockStage draws the clients, the members, and the keys in the order of their creation, which is each lock's queue.
func lockStage(s *engine.Scene) {
	newest := newestServer(s)
	store := s.Inset("store", "Key-value store", engine.DatabaseIcon, 2).Status("", "revision %", newest.revision)
	table := store.Table(maxKeyLines, engine.Column{Name: "key", Chars: 18}, engine.Column{Name: "created", Chars: 7}, engine.Column{Name: "value", Chars: 10})
	table.Text = "no keys"
	keys := order.Keys(newest.keys)
	rank := func(i int) (plain bool, created int) {
		return newest.keys[keys[i]].Lease == 0, newest.keys[keys[i]].Created
	}
	order.Sort(len(keys), func(i, j int) bool {
		iPlain, iCreated := rank(i)
		jPlain, jCreated := rank(j)
		return !iPlain && jPlain || iPlain == jPlain && iCreated < jCreated
	}, func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
	for _, k := range keys {
		table.Row(engine.Plain(k), strconv.Itoa(newest.keys[k].Created), engine.Plain(newest.keys[k].Value))
	}
	cluster := memberCards(s, newest, false)
	cluster.Columns = 1
	applicationCards(s, cluster)
	s.Link(cluster.End(), cluster.End(), engine.PeerLink, "")
	s.Legend(engine.Sample(engine.Doubtful), "stale")
}

// applicationCards shows the first lock that each client holds. It is stale once its lease has run out on the client's clock.
func applicationCards(s *engine.Scene, cluster *engine.Group) {
	for id, a := range engine.Each[*application](&s.Global) {
		c := s.Card(id, "Client", engine.LockIcon, 0).In(s.Group("Clients")).NodeStatus()
		own := a.find((*session).holds)
		if own == nil {
			c.Fact("lock", "none")
			c.Fact("token", "none")
			continue
		}
		c.Fact("lock", "%", engine.Plain(own.Name))
		if cell := c.Fact("token", "%", own.Revision); own.Expired || own.Until < s.Member(id).Clock {
			cell.Mark = engine.Doubtful
		}
	}
	if len(s.OfRole("application")) > 0 {
		s.Link(s.Group("Clients").End(), cluster.End(), engine.DataLink, "lock")
	}
}
