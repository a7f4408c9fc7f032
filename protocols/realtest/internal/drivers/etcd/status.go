package etcd

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"sync"
	"syscall"

	"quorumlab/protocols/realtest/internal/runner"
)

// A status is the state of a server's Raft library. It comes from /debug/vars, because the term that the Status call reports is that of
// the last applied entry.
type status struct {
	ID       string // hexadecimal
	Term     uint64
	State    string `json:"raftState"`
	Applied  uint64
	Progress map[string]struct{ Match uint64 } // by ID; only a leader has it
}

func (s status) leads() bool { return s.State == "StateLeader" }

type statuses map[*runner.Node]status

// leader returns the leader of the highest term, or nil.
func (all statuses) leader() (leader *runner.Node) {
	for n, s := range all {
		if s.leads() && s.Term > all[leader].Term {
			leader = n
		}
	}
	return leader
}

func (c *cluster) get(url string, into any) error {
	response, err := c.http().Get(url)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	return json.Unmarshal(body, into)
}

func (c *cluster) statusOf(n *runner.Node) (status, error) {
	var vars struct {
		Status status `json:"raft.status"`
	}
	err := c.get(clientURL(n)+"/debug/vars", &vars)
	return vars.Status, err
}

// statuses asks every server that can respond. One that is paused, is still starting or has exited is left out.
func (c *cluster) statuses() (all statuses, failure error) {
	all = statuses{}
	var mu sync.Mutex
	var asking sync.WaitGroup
	for _, n := range c.run.Nodes(runner.Server) {
		if !n.Running() || !c.serves(n) {
			continue
		}
		asking.Go(func() {
			s, err := c.statusOf(n)
			mu.Lock()
			defer mu.Unlock()
			if err == nil {
				all[n] = s
			} else if !errors.Is(err, syscall.ECONNREFUSED) {
				failure = err
			}
		})
	}
	asking.Wait()
	return all, failure
}

// agree reports whether every running member has applied the leader's whole log.
func (c *cluster) agree(all statuses) bool {
	leader := all[all.leader()]
	if !leader.leads() {
		return false
	}
	last := leader.Progress[leader.ID].Match
	for _, n := range c.run.Nodes(runner.Server) {
		s := all[n]
		if _, member := leader.Progress[s.ID]; n.Running() && !c.serves(n) || member && (s.Applied != last || s.Term != leader.Term) {
			return false
		}
	}
	return true
}

// observeRoles returns the value of a goal about roles and terms, or runner.ErrUnobserved.
func (c *cluster) observeRoles(g runner.Goal) (v int64, err error) {
	states, known := map[string][2]string{
		"leader": {"StateLeader"}, "leaders": {"StateLeader"}, "follower": {"StateFollower"}, "candidate": {"StateCandidate", "StatePreCandidate"}, "term": {},
	}[g.Name]
	if !known {
		return 0, runner.ErrUnobserved
	}
	all, err := c.statuses()
	if err != nil {
		return 0, fmt.Errorf("observing %s: %w", g.Name, err)
	}
	for n, s := range all {
		term := int64(s.Term-c.firstTerm) + 1
		switch {
		case !runner.Selects(g.Arg(0), n):
		case g.Name == "term":
			v = max(v, term)
		case s.State != states[0] && s.State != states[1]:
		case g.Key("term") != "" && g.Key("term") != strconv.FormatInt(term, 10):
		case g.Name == "leaders":
			v++
		default:
			v = 1
		}
	}
	return v, nil
}
