package zookeeper

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Zxid is a transaction ID: an epoch and a counter within that epoch.
type Zxid struct{ Epoch, Count int }

func (z Zxid) before(o Zxid) bool {
	return z.Epoch < o.Epoch || z.Epoch == o.Epoch && z.Count < o.Count
}

// String formats the zxid as in ZooKeeper's logs, with the epoch above a 32-bit counter.
func (z Zxid) String() string { return "0x" + strconv.FormatInt(int64(z.Epoch)<<32|int64(z.Count), 16) }

// ParseLiteral parses the output of String.
func (z *Zxid) ParseLiteral(s string) error {
	n, err := strconv.ParseInt(strings.TrimPrefix(s, "0x"), 16, 64)
	if err != nil {
		return say.Errorf("invalid zxid %s: expected a hexadecimal number such as 0x100000001", engine.Quote(s))
	}
	*z = Zxid{int(n >> 32), int(n & (1<<32 - 1))}
	return nil
}

// A Txn is a transaction. A session's ID is the zxid of the transaction that created it.
type Txn struct {
	Zxid    Zxid
	Type    string
	Path    string
	Session Zxid // the new znode's owner or the session to close; zero for a persistent znode

	// Where the response goes: through server At to Client's request Xid, or to the command Op.
	At     engine.NodeID
	Client engine.NodeID
	Xid    int `id:"true"`
	Op     engine.OpID
}

// The types of transactions.
const (
	txnCreate        = "create"
	txnCreateSession = "createSession"
	txnCloseSession  = "closeSession"
)

// Text describes the transaction.
func (t Txn) Text() string {
	if t.Type == txnCreate {
		return t.Type + " " + engine.Plain(t.Path)
	}
	return t.Type + " for " + t.Client.String()
}

// list describes up to three transactions and counts the rest.
func list(txns []Txn) string {
	if len(txns) == 0 {
		return "nothing"
	}
	all := make([]string, len(txns))
	for i, t := range txns {
		all[i] = t.Text()
	}
	if len(all) > 3 {
		return strings.Join(all[:2], ", ") + " and " + strconv.Itoa(len(all)-2) + " more"
	}
	return strings.Join(all, ", ")
}

func last(txns []Txn) Zxid {
	if len(txns) == 0 {
		return Zxid{}
	}
	return txns[len(txns)-1].Zxid
}

// upTo returns the number of transactions whose zxid is at most z.
func upTo(txns []Txn, z Zxid) int {
	n, _ := slices.BinarySearchFunc(txns, z, func(t Txn, z Zxid) int {
		if z.before(t.Zxid) {
			return 1
		}
		return -1
	})
	return n
}

// A tree is the data tree: the result of applying the committed transactions.
type tree struct {
	nodes    []znode   // sorted by path
	sessions []session // oldest first
	changed  Zxid      // the last change to the children of instances
	digest   uint64    // the sum of the nodes' hashes, so that trees compare in constant time
}

type znode struct {
	Path  string
	Owner Zxid // the session that owns an ephemeral znode
}

func (n znode) hash() uint64 {
	h := uint64(n.Owner.Epoch)<<32 | uint64(n.Owner.Count)
	for i := range len(n.Path) {
		h = engine.Mix(h + uint64(n.Path[i]))
	}
	return h
}

type session struct {
	ID     Zxid
	Client engine.NodeID
}

func (t *tree) find(path string) (at int, is bool) {
	return slices.BinarySearchFunc(t.nodes, path, func(n znode, p string) int { return strings.Compare(n.Path, p) })
}

func (t *tree) session(id Zxid) bool {
	return slices.ContainsFunc(t.sessions, func(s session) bool { return s.ID == id })
}

// sessionOf reports whether a session is open and belongs to the client. After a lost disk, another client can have been given its ID.
func (t *tree) sessionOf(id Zxid, client engine.NodeID) bool {
	return slices.Contains(t.sessions, session{id, client})
}

// has reports whether a znode exists. The instances znode and its ancestors always do.
func (t *tree) has(path string) bool {
	_, is := t.find(path)
	return is || path == "" || path == "/" || path == instances || path == parent(instances)
}

// apply applies a transaction. It returns the paths whose children have changed, and the result for the client.
func (t *tree) apply(x Txn) (parents []string, result any) {
	switch x.Type {
	case txnCreateSession:
		t.sessions = append(t.sessions, session{x.Zxid, x.Client})
	case txnCreate:
		at, is := t.find(x.Path)
		switch {
		case is && x.Session != (Zxid{}) && t.nodes[at].Owner == x.Session: // a retry
		case t.has(x.Path):
			return nil, NodeExists{}
		case !t.has(parent(x.Path)):
			return nil, NoNode{}
		case x.Session != (Zxid{}) && !t.session(x.Session):
			return nil, nil
		}
		if !is {
			t.nodes = slices.Insert(t.nodes, at, znode{x.Path, x.Session})
			t.digest += t.nodes[at].hash()
			parents = []string{parent(x.Path)}
		}
	case txnCloseSession:
		parents = t.end(x.Session)
	}
	for _, p := range parents {
		if p == instances {
			t.changed = x.Zxid
		}
	}
	return parents, Created{}
}

// end removes a session and its ephemeral znodes.
func (t *tree) end(id Zxid) (parents []string) {
	t.sessions = slices.DeleteFunc(t.sessions, func(s session) bool { return s.ID == id })
	for _, n := range t.nodes {
		if n.Owner != id {
			continue
		}
		t.digest -= n.hash()
		if p := parent(n.Path); !slices.Contains(parents, p) {
			parents = append(parents, p)
		}
	}
	t.nodes = slices.DeleteFunc(t.nodes, func(n znode) bool { return n.Owner == id })
	return parents
}

// children returns the names of a path's children.
func (t *tree) children(path string) (names []string) {
	prefix := path + "/"
	first, _ := t.find(prefix)
	for _, n := range t.nodes[first:] {
		if !strings.HasPrefix(n.Path, prefix) {
			break
		}
		if parent(n.Path) == path {
			names = append(names, n.Path[len(path)+1:])
		}
	}
	return names
}

func parent(path string) string { return path[:max(0, strings.LastIndexByte(path, '/'))] }
