package raft

import "sync"

// A Persister stands for a server's disk. Nobody changes the bytes that it takes or returns.
type Persister struct {
	mu       sync.Mutex
	state    []byte
	snapshot []byte
}

func (ps *Persister) Save(state, snapshot []byte) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	ps.state, ps.snapshot = state, snapshot
}

func (ps *Persister) ReadRaftState() []byte {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return ps.state
}

func (ps *Persister) ReadSnapshot() []byte {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return ps.snapshot
}

func (ps *Persister) RaftStateSize() int { return len(ps.ReadRaftState()) }

// Copy returns a disk that later saves to ps don't reach.
func (ps *Persister) Copy() *Persister {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return &Persister{state: ps.state, snapshot: ps.snapshot}
}
