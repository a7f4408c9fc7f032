package zookeeper

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/kit/fleet"
)

// maxInstanceLines is the most registrations that the tree has room for.
const maxInstanceLines = 6

// An ensembleScene draws the ensemble and its znode tree above the data path from the callers to the instances.
type ensembleScene struct {
	*engine.Scene
	params Params
	newest *server // the server that has committed the most, whose tree is drawn
}

func stage(scene *engine.Scene) {
	s := ensembleScene{Scene: scene, params: scene.Params.(Params), newest: newestServer(&scene.Global)}
	registrants := s.Group(discovery.Instances)
	for _, n := range engine.Each[*instance](&s.Global) {
		s.instance(n).In(registrants)
	}
	registrants.Note = engine.Sprint("session timeout %", s.params.session())
	servers := len(s.OfRole("server"))
	ensemble := s.Group("Ensemble")
	ensemble.Note = engine.Sprint("quorum % of %", servers/2+1, servers)
	ensemble.Columns, registrants.Columns, s.Group(discovery.Callers).Columns = min(servers, 3), 3, 2
	s.tree().Control = true
	for _, n := range engine.Each[*server](&s.Global) {
		s.server(n).In(ensemble).Control = true
	}
	for _, n := range engine.Each[*caller](&s.Global) {
		s.connection(discovery.Caller(scene, n.ID, engine.EyeIcon, 0, n.List()), n.ID, &n.handle)
	}
	s.links(ensemble, registrants)
	discovery.Calls(scene, registrants, nil)
	s.Legend(engine.Sample(engine.Square), "persistent znode")
	s.Legend(engine.Sample(engine.Dashed), "ephemeral znode")
	s.Legend(engine.Sample(engine.Doubtful), "stale, uncommitted or deleted")
	s.Thumbnail = []engine.End{engine.AtName("tree")}
}

func (n *server) lastCommitted() Zxid { return last(n.history[:n.committed]) }

// newestServer returns the server with the highest committed zxid, preferring the leader of the latest epoch. It returns an empty server
// if there is none.
func newestServer(g *engine.Global) *server {
	newest := new(server)
	for _, n := range engine.Each[*server](g) {
		if n.established && n.current >= newest.current || !(newest.established && newest.current >= n.current) && newest.lastCommitted().before(n.lastCommitted()) {
			newest = n
		}
	}
	return newest
}

// links joins whole groups, because a wire for each client's connection would cross the others. A client's card names its server.
func (s *ensembleScene) links(ensemble, registrants *engine.Group) {
	peers := s.Link(ensemble.End(), ensemble.End(), engine.PeerLink, "")
	if len(s.OfRole("instance")) == 0 {
		peers.State = engine.QuietLink // each follower has a link to its leader instead
	} else {
		pings := s.Link(registrants.End(), ensemble.End(), engine.ControlLink, "pings")
		if s.Impaired {
			pings.State = engine.QuietLink // a partition would split it into a wire for every pair of an instance and a server
		}
	}
	if len(s.OfRole("caller")) > 0 {
		callers := engine.AtName(discovery.Callers)
		s.Link(engine.AtName("tree"), callers, engine.ControlLink, "watch")
		s.Link(ensemble.End(), callers, engine.ControlLink, "").State = engine.QuietLink
	}
}

func (s *ensembleScene) server(n *server) *engine.Card {
	c := s.Card(n.ID, "Server", engine.DatabaseIcon, 1).NodeStatus()
	if len(s.OfRole("instance")) == 0 { // the run is about Zab
		if n.state == following && s.Member(n.leader).ID != 0 {
			s.Link(engine.At(n.leader), c.End, engine.PeerLink, "")
		}
		log := c.Log(1, "transaction")
		log.Chars = 11
		log.Entries("log", 1, len(n.history)+1, func(number int) engine.Cell {
			i := number - 1
			cell := engine.Cell{Text: engine.Plain(short(n.history[i])), Epoch: int64(n.history[i].Zxid.Epoch)}
			if i < n.committed {
				cell.Mark = engine.Committed
			}
			return cell
		}).Bar = n.committed + 1
		return c
	}
	c.Facts().Chars = 8
	switch behind := s.newest.committed - n.committed; {
	case s.Member(n.ID).Wiped:
		c.Fact("tree", "none").Mark = engine.Doubtful
	case behind > 0:
		c.Fact("tree", "% behind", behind).Mark = engine.Doubtful
	case n.tree.digest != s.newest.tree.digest:
		c.Fact("tree", "differs").Mark = engine.Doubtful
	default:
		c.Fact("tree", "current")
	}
	return c
}

// tree adds the card with the znode tree and the oldest uncommitted proposal.
func (s *ensembleScene) tree() *engine.Card {
	c := s.Inset("tree", "Znode tree", engine.DatabaseIcon, 0).Status("", "zxid %", s.newest.lastCommitted().String())
	nodes := slices.Concat([]znode{{Path: parent(instances)}, {Path: instances}}, s.newest.tree.nodes)
	lost := map[string]bool{}
	for _, h := range s.Lost {
		if h.Op == 0 {
			continue
		}
		if e, ok := s.History.Op(h.Op).In.(Create); ok && !s.newest.tree.has(e.Path) {
			nodes, lost[e.Path] = append(nodes, znode{Path: e.Path}), true
		}
	}
	deleted := map[string]engine.NodeID{} // the registrations that ended with their sessions
	for _, m := range s.Past.Remembered(discovery.Removed) {
		id := cause.Subject(m)
		if path := instances + "/" + fleet.Address(id); id.Letter() == fleet.Instance && !s.newest.tree.has(path) {
			if _, twice := deleted[path]; !twice {
				nodes = append(nodes, znode{Path: path})
			}
			deleted[path] = id
		}
	}
	slices.SortFunc(nodes, func(a, b znode) int { return strings.Compare(depthFirstKey(a.Path), depthFirstKey(b.Path)) })
	w := c.Tree(3 + max(2, min(len(s.OfRole("instance")), maxInstanceLines)))
	w.Chars = 38
	w.Line("/").Shape = engine.Square
	for _, n := range nodes {
		l := w.Line(n.Path[len(parent(n.Path))+1:])
		l.Depth, l.Shape = strings.Count(n.Path, "/"), engine.Square
		switch {
		case lost[n.Path]:
			l.Mark, l.Note = engine.Lost, "lost"
		case deleted[n.Path] != 0:
			l.Shape, l.Mark = engine.Dashed, engine.Doubtful
			l.Note = engine.Sprint("deleted with %'s session", deleted[n.Path])
		case n.Path == instances:
			l.Tag = s.watchers()
		case n.Owner != Zxid{}:
			l.Shape = engine.Dashed
			l.Note, l.Mark = s.owner(n.Owner)
		}
	}
	c.Facts().Chars = 24
	if n := s.newest; n.established && n.committed < len(n.history) {
		c.Fact("proposal", "%", n.history[n.committed].Text()).Mark = engine.Doubtful
	} else {
		c.Fact("proposal", "none")
	}
	return c
}

// depthFirstKey returns a key that sorts each znode directly before its descendants, and the service's subtree before all others.
func depthFirstKey(path string) string {
	key := strings.ReplaceAll(path, "/", "\x01")
	if strings.HasPrefix(path+"/", parent(instances)+"/") {
		return "\x00" + key
	}
	return key
}

// watchers names the callers that have a watch on the instances at a running server.
func (s *ensembleScene) watchers() string {
	var ids []engine.NodeID
	for _, n := range engine.Each[*server](s.Running) {
		for _, c := range n.clients {
			if slices.Contains(c.Watches, instances) {
				ids = append(ids, c.ID)
			}
		}
	}
	slices.Sort(ids)
	switch ids = slices.Compact(ids); len(ids) {
	case 0:
		return ""
	case 1, 2, 3:
		return "watch: " + strings.ReplaceAll(string(engine.AppendIDs(nil, ids, ' ')), " ", ", ")
	}
	return say.Count(len(ids), "watch", "watches")
}

// owner describes the session that owns an ephemeral znode. It counts down once the client is gone or has missed its pings.
func (s *ensembleScene) owner(id Zxid) (note string, mark engine.Mark) {
	n := s.newest
	if slices.ContainsFunc(n.history[n.committed:], func(t Txn) bool { return t.Type == txnCloseSession && t.Session == id }) {
		return "session is closing", engine.Doubtful
	}
	at := slices.IndexFunc(n.tree.sessions, func(x session) bool { return x.ID == id })
	if at < 0 {
		return "", engine.Unmarked
	}
	client := n.tree.sessions[at].Client
	gone := client.Letter() == fleet.Instance && discovery.Gone(s.Scene, client)
	if left, counts := s.timeLeft(id); counts && (gone || left < s.params.session()/2) {
		return engine.Sprint("expires in %", left), engine.Doubtful
	}
	if gone {
		mark = engine.Doubtful
	}
	if s.Past.Remembered(discovery.Removed).Last(cause.About(client)).Happened() {
		return engine.Sprint("%'s new session", client), mark
	}
	return engine.Sprint("%'s session", client), mark
}
