// Package raftkv is a key-value store on hashicorp/raft, with an HTTP API.
//
// The bug: two of its three ways to read can return stale values.
package raftkv

import (
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// A ReadCheck returns nil when a server may serve a read from its own state.
type ReadCheck func(*raft.Raft) error

// Barrier is correct: it commits an entry, and waits until all earlier ones are applied.
func Barrier(r *raft.Raft) error { return r.Barrier(time.Second).Error() }

// VerifyLeader is wrong: a new leader may not have applied all committed entries yet.
func VerifyLeader(r *raft.Raft) error { return r.VerifyLeader().Error() }

// Local is wrong for the same reason, and because a deposed leader may not know that it is.
func Local(r *raft.Raft) error {
	if r.State() != raft.Leader {
		return raft.ErrNotLeader
	}
	return nil
}

// A Server is one replica.
type Server struct {
	Raft  *raft.Raft
	state stateMachine
}

// Start starts the replica called name. The first start bootstraps a cluster of members, which listen on RaftPort.
func Start(name string, members []string, disk Disk, network Network) (*Server, error) {
	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel = raft.ServerID(name), "off"
	config.HeartbeatTimeout = 300 * time.Millisecond
	config.ElectionTimeout, config.LeaderLeaseTimeout = config.HeartbeatTimeout, config.HeartbeatTimeout
	s, store := &Server{}, &storage{disk: disk}
	transport := raft.NewNetworkTransport(network, 3, time.Second, io.Discard)
	snapshots := raft.NewDiscardSnapshotStore()
	err := raft.BootstrapCluster(config, store, store, snapshots, transport, configuration(members))
	if err == nil || errors.Is(err, raft.ErrCantBootstrap) {
		s.Raft, err = raft.NewRaft(config, &s.state, store, store, snapshots, transport)
	}
	if err != nil {
		return nil, errors.Join(err, transport.Close())
	}
	return s, nil
}

// Handler serves GET /{key} and PUT /{key}. A key that was never written has the empty value.
func (s *Server) Handler(beforeRead ReadCheck) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{key}", func(w http.ResponseWriter, r *http.Request) {
		if err := beforeRead(s.Raft); err != nil {
			writeError(w, err)
		} else if value, ok := s.state.values.Load(r.PathValue("key")); ok {
			w.Write(value.([]byte))
		}
	})
	mux.HandleFunc("PUT /{key}", func(w http.ResponseWriter, r *http.Request) {
		if err := s.put(r.PathValue("key"), r.Body); err != nil {
			writeError(w, err)
		}
	})
	return mux
}

func (s *Server) put(key string, body io.Reader) error {
	value, err := io.ReadAll(body)
	if err != nil {
		return err
	}
	entry, err := json.Marshal(command{key, value})
	if err != nil {
		return err
	}
	return s.Raft.Apply(entry, time.Second).Error()
}

// writeError tells a request that had no effect (421) from one that may still commit (503).
func writeError(w http.ResponseWriter, err error) {
	if errors.Is(err, raft.ErrNotLeader) {
		http.Error(w, err.Error(), http.StatusMisdirectedRequest)
	} else {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
}

type command struct {
	Key   string
	Value []byte
}

// A stateMachine takes no snapshots, so the log is never compacted, and a restart applies all of it again.
type stateMachine struct{ values sync.Map }

func (m *stateMachine) Apply(entry *raft.Log) any {
	var c command
	if err := json.Unmarshal(entry.Data, &c); err != nil {
		panic(err)
	}
	m.values.Store(c.Key, c.Value)
	return nil
}

func (*stateMachine) Snapshot() (raft.FSMSnapshot, error) { return nil, errors.ErrUnsupported }
func (*stateMachine) Restore(io.ReadCloser) error         { return errors.ErrUnsupported }
