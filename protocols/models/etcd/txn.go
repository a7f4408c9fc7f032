package etcd

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// The requests of locks and elections, and their responses.
type (
	// Txn puts a key if the create revision of the key If is Created, which is 0 for a missing key. Without If, it always does.
	// The response has the create revision of the oldest key under Prefix.
	Txn struct {
		If         string
		Created    int
		Key, Value string
		Lease      int
		Prefix     string
		Request    int `id:"true"`
	}
	TxnResponse struct {
		Request          int `id:"true"`
		Succeeded        bool
		Revision, Oldest int
		Error            string
	}
	// RangeKey reads a key. If Before is set, Key is a prefix, and it reads the newest key that was created before that revision.
	RangeKey struct {
		Key          string
		Before       int
		Serializable bool
		Request      int `id:"true"`
	}
	// RangeKeyResponse has an empty Key if there is none.
	RangeKeyResponse struct {
		Request    int `id:"true"`
		Revision   int
		Key, Value string
	}
	// WatchDelete watches a key from a revision onward, until it is deleted.
	WatchDelete struct {
		Key           string
		StartRevision int
		Request       int `id:"true"`
	}
	KeyDeleted struct {
		Request int `id:"true"`
	}
)

// Labels.

func (m Txn) Label() string         { return engine.Plain(m.Key) }
func (m RangeKey) Label() string    { return engine.Plain(m.Key) }
func (m WatchDelete) Label() string { return engine.Plain(m.Key) }
func (m RangeKeyResponse) Label() string {
	if m.Key == "" {
		return "no key"
	}
	return engine.Plain(m.Key)
}
func (m TxnResponse) Label() string {
	switch {
	case m.Succeeded:
		return say.Sprintf("revision %d", m.Revision)
	case m.Error == "":
		return "comparison failed"
	}
	return m.Error
}

// Intent draws a failure in a different color.
func (m TxnResponse) Intent() engine.Intent { return intent(!m.Succeeded) }

func (s *store) txn(t Txn) (r TxnResponse) {
	if t.If == "" || s.keys[t.If].Created == t.Created {
		r.Error = s.put(Put{Key: t.Key, Value: t.Value, Lease: t.Lease})
		r.Succeeded = r.Error == ""
	}
	if r.Revision = s.revision; t.Prefix != "" {
		r.Oldest = s.oldest(t.Prefix)
	}
	return r
}

// oldest returns the lowest create revision under a prefix, or 0.
func (s *store) oldest(prefix string) (created int) {
	for k, e := range s.keys { // order: a minimum
		if strings.HasPrefix(k, prefix) && (created == 0 || e.Created < created) {
			created = e.Created
		}
	}
	return created
}

func (s *store) rangeKey(r RangeKey) RangeKeyResponse {
	found, newest := "", 0
	if r.Before != 0 {
		for k, e := range s.keys { // order: a maximum of distinct revisions
			if strings.HasPrefix(k, r.Key) && newest < e.Created && e.Created < r.Before {
				found, newest = k, e.Created
			}
		}
	} else if _, exists := s.keys[r.Key]; exists {
		found = r.Key
	}
	return RangeKeyResponse{r.Request, s.revision, found, s.keys[found].Value}
}

// A deleteWatch is a WatchDelete that a server has yet to answer.
type deleteWatch struct {
	For engine.NodeID
	WatchDelete
}

func (w *deleteWatch) endsWith(events []Event) bool {
	return slices.ContainsFunc(events, func(e Event) bool { return e.Deleted && e.Key == w.Key && e.Revision >= w.StartRevision })
}

// watchDelete answers at once if the deletion is in the history, or may have been compacted. The client then reads again.
func (n *server) watchDelete(w deleteWatch, out *engine.Out) {
	if w.StartRevision < n.compacted || w.endsWith(n.since(w.StartRevision)) {
		out.Send(w.For, KeyDeleted{w.Request})
	} else if !slices.Contains(n.deleteWatches, w) {
		n.deleteWatches = append(n.deleteWatches, w)
	}
}

func (n *server) notifyDeletes(events []Event, out *engine.Out) {
	n.deleteWatches = slices.DeleteFunc(n.deleteWatches, func(w deleteWatch) bool {
		ends := w.endsWith(events)
		if ends {
			out.Send(w.For, KeyDeleted{w.Request})
		}
		return ends
	})
}
