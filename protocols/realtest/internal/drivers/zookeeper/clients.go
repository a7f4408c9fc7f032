package zookeeper

import (
	"errors"
	"time"

	"github.com/go-zookeeper/zk"

	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/realtest/internal/drivers/registry"
	"quorumlab/protocols/realtest/internal/runner"
)

// retryDelay is the pause before a failed request is queued again. It then waits for a connection.
const retryDelay = 20 * time.Millisecond

// stayRegistered creates an instance's ephemeral znode, and creates it again whenever its session has expired.
func (d *driver) stayRegistered(n *runner.Node, s *session) {
	znode := fleet.Path + "/" + fleet.Address(n.ID())
	for s.ctx.Err() == nil {
		switch err := register(s.conn, znode); {
		case err == nil:
			d.run.Logf("%v is registered", n.ID())
			select {
			case <-s.expired:
			case <-s.ctx.Done():
			}
		case errors.Is(err, zk.ErrNodeExists): // the engine's instance tries again with each ping
			runner.Sleep(s.ctx, s.timeout/3)
		default:
			runner.Sleep(s.ctx, retryDelay)
		}
	}
}

// register creates an ephemeral znode. It returns zk.ErrNodeExists only if another session owns it.
func register(conn *zk.Conn, znode string) error {
	_, err := conn.Create(znode, nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	if !errors.Is(err, zk.ErrNodeExists) {
		return err
	}
	_, stat, err := conn.Get(znode)
	if err == nil && stat.EphemeralOwner != conn.SessionID() {
		return zk.ErrNodeExists
	}
	return err
}

// watchInstances reads a caller's list, and reads it again whenever its watch fires or its session expires.
func (d *driver) watchInstances(n *runner.Node, s *session) {
	for s.ctx.Err() == nil {
		children, _, fired, err := s.conn.ChildrenW(fleet.Path)
		if err != nil {
			runner.Sleep(s.ctx, retryDelay)
			continue
		}
		d.Learn(n, instanceNames(children))
		select {
		case <-fired:
		case <-s.ctx.Done():
		}
	}
}

// lookup reads the instances from the server that a caller is connected to.
func (d *driver) lookup(s *session) any {
	result, failed := make(chan any, 1), s.failure()
	go func() {
		if children, err := list(s.conn, d.params().Sync); err != nil {
			result <- fleet.NoAnswer{}
		} else {
			result <- registry.Found(instanceNames(children))
		}
	}()
	select {
	case r := <-result:
		return r
	case <-failed:
		return fleet.NoAnswer{}
	}
}

func list(conn *zk.Conn, syncFirst bool) ([]string, error) {
	if syncFirst {
		if _, err := conn.Sync(fleet.Path); err != nil {
			return nil, err
		}
	}
	children, _, err := conn.Children(fleet.Path)
	return children, err
}

// instanceNames converts the names of znodes, which are addresses, to those of instances.
func instanceNames(znodes []string) (names []string) {
	for _, znode := range znodes {
		if id, ok := fleet.InstanceAt(znode); ok {
			names = append(names, id.String())
		}
	}
	return names
}
