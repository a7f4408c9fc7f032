package zookeeper

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/go-zookeeper/zk"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// ReuseKey is empty if the scenario disturbs the ensemble. That needs new servers, whose IDs break ties as the simulated ones do, and
// leaves them in no state for another run.
func (d *driver) ReuseKey() string {
	if slices.ContainsFunc(d.run.Plan.Steps, disturbsEnsemble) {
		return ""
	}
	p := d.params()
	return fmt.Sprintf("zookeeper %d %v %d %d", len(d.run.Nodes(fleet.Server)), d.run.Wall(p.Tick), p.InitLimit, p.SyncLimit)
}

// disturbsEnsemble reports whether a step stops a server, or changes a link between two servers.
func disturbsEnsemble(step conformance.Step) bool {
	isServer := func(id engine.NodeID) bool { return id.Letter() == fleet.Server }
	stopped := step.After.Snapshot(nil).Select(func(m engine.Member) bool { return isServer(m.ID) && (m.Down || m.Paused) })
	cut := slices.ContainsFunc(step.After.Links(), func(l sim.LinkView) bool { return isServer(l.From) && isServer(l.To) && l.State == sim.LinkCut })
	act, _ := step.Do.(scenario.Act)
	link, _ := act.Action.(sim.Link)
	return len(stopped) > 0 || cut || isServer(link.A) && isServer(link.B)
}

// Ready also gives the servers the tree that the engine starts with, and notes the sessions that an earlier run has left.
func (d *driver) Ready() (err error) {
	var conn *zk.Conn
	for _, n := range d.run.Nodes(fleet.Server) {
		if conn, err = d.connectedShell(n); err != nil {
			return fmt.Errorf("%v: %w", n.ID(), err)
		}
	}
	if err := deleteChildren(conn, "/"); err != nil {
		return err
	}
	for _, znode := range []string{path.Dir(fleet.Path), fleet.Path} {
		if _, err := conn.Create(znode, nil, zk.FlagPersistent, zk.WorldACL(zk.PermAll)); err != nil {
			return err
		}
	}
	for _, n := range d.run.Nodes(fleet.Server) {
		if err := d.warmUp(n); err != nil {
			return fmt.Errorf("%v: %w", n.ID(), err)
		}
	}
	d.earlier, err = d.sessionIDs()
	return err
}

// warmUp sends a server each kind of request once, so that the scenario's latencies don't include loading Java classes.
func (d *driver) warmUp(n *runner.Node) error {
	s, err := openSession(d.run, d.run.Observer, n, d.run.Wall(d.params().Session))
	if err != nil {
		return err
	}
	defer s.conn.Close()
	defer time.AfterFunc(s.timeout, s.conn.Close).Stop() // fails a request that is still waiting for a connection
	if _, err := list(s.conn, true); err != nil {
		return err
	}
	if _, _, _, err := s.conn.ChildrenW("/"); err != nil {
		return err
	}
	return register(s.conn, "/warm-up-"+n.Host.Name)
}

// deleteChildren deletes everything below a znode, except ZooKeeper's own subtree.
func deleteChildren(conn *zk.Conn, parent string) error {
	children, _, err := conn.Children(parent)
	for _, child := range children {
		if znode := path.Join(parent, child); znode != "/zookeeper" {
			err = errors.Join(err, deleteChildren(conn, znode), conn.Delete(znode, -1))
		}
	}
	return err
}
