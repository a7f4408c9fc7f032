package etcd

import (
	"context"
	"errors"
	"path"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/realtest/internal/drivers/registry"
	"quorumlab/protocols/realtest/internal/runner"
)

// retryWait is how long an app waits after an error, as the engine's clients do.
const retryWait = 500 * time.Millisecond

// An app is one incarnation of an instance or a caller.
type app struct {
	driver *registryDriver
	node   *runner.Node
	client *clientv3.Client
	// useAllServers ends the steering of the first stream. A stream that is open stays where it is.
	useAllServers func()

	active context.Context // ends when it crashes or begins to shut down
	stop   context.CancelFunc
	lease  atomic.Int64
}

func newApp(d *registryDriver, n *runner.Node, client *clientv3.Client) *app {
	a := &app{driver: d, node: n, client: client}
	a.active, a.stop = context.WithCancel(n.Context())
	a.useAllServers = sync.OnceFunc(func() {
		var urls []string
		for _, server := range d.run.Nodes(runner.Server) {
			urls = append(urls, clientURL(server))
		}
		client.SetEndpoints(urls...)
	})
	return a
}

// isRefusal reports whether a server definitely rejected a request.
func isRefusal(err error) bool {
	_, fromServer := errors.AsType[rpctypes.EtcdError](err)
	return fromServer && !slices.Contains([]error{
		rpctypes.ErrTimeout, rpctypes.ErrTimeoutDueToLeaderFail, rpctypes.ErrTimeoutDueToConnectionLost, rpctypes.ErrStopped,
	}, err)
}

func (a *app) withTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(ctx, a.driver.run.Wall(a.driver.params.CommandTimeout))
}

// backOff logs an error and waits. It reports false if the app should end.
func (a *app) backOff(err error) bool {
	if a.active.Err() != nil {
		return false
	}
	a.driver.run.Logf("%v: %v", a.node.ID(), err)
	a.useAllServers()
	return runner.Sleep(a.active, retryWait)
}

// stayRegistered keeps an instance's key alive, and registers again whenever its lease is lost.
func (a *app) stayRegistered() {
	for a.active.Err() == nil {
		renewals, err := a.register()
		if err != nil {
			a.backOff(err)
			continue
		}
		for range renewals {
			a.useAllServers()
		}
		a.driver.run.Logf("%v no longer renews its lease", a.node.ID())
	}
}

func (a *app) register() (<-chan *clientv3.LeaseKeepAliveResponse, error) {
	ctx, cancel := a.withTimeout(a.active)
	defer cancel()
	lease, err := a.client.Grant(ctx, int64(a.driver.run.Wall(a.driver.params.TTL).Seconds()))
	if err != nil {
		return nil, err
	}
	a.lease.Store(int64(lease.ID))
	ctx, cancel = a.withTimeout(a.active)
	defer cancel()
	if _, err := a.client.Put(ctx, fleet.Path+"/"+a.node.ID().String(), a.node.Host.IP, clientv3.WithLease(lease.ID)); err != nil {
		return nil, err
	}
	return a.client.KeepAlive(a.active, lease.ID)
}

// deregister revokes an instance's lease, and gives up after its grace period.
func (a *app) deregister() {
	a.stop()
	grace, cancel := context.WithTimeout(a.client.Ctx(), a.driver.run.Wall(fleet.GoodbyeTimeout))
	defer cancel()
	for lease := clientv3.LeaseID(a.lease.Load()); lease != clientv3.NoLease; {
		ctx, cancel := a.withTimeout(grace)
		_, err := a.client.Revoke(ctx, lease)
		cancel()
		if err == nil || errors.Is(err, rpctypes.ErrLeaseNotFound) || !runner.Sleep(grace, retryWait) {
			return
		}
	}
}

// list returns the registered instances and the revision at which it read them.
func (a *app) list(options ...clientv3.OpOption) (names []string, revision int64, err error) {
	ctx, cancel := a.withTimeout(a.active)
	defer cancel()
	got, err := a.client.Get(ctx, fleet.Path, append(options, clientv3.WithPrefix())...)
	if err != nil {
		return nil, 0, err
	}
	for _, kv := range got.Kvs {
		names = append(names, path.Base(string(kv.Key)))
	}
	return names, got.Header.Revision, nil
}

// lookup returns the result of a fleet.Lookup.
func (a *app) lookup() any {
	var options []clientv3.OpOption
	if a.driver.params.Consistency == "serializable" {
		options = append(options, clientv3.WithSerializable())
	}
	names, _, err := a.list(options...)
	switch {
	case err == nil:
		return registry.Found(names)
	case a.active.Err() != nil:
		return nil
	}
	return fleet.NoAnswer{}
}

// follow keeps a caller's list up to date. It lists all instances at first and after a compaction, and otherwise watches.
func (a *app) follow() {
	for a.active.Err() == nil {
		names, revision, err := a.list()
		if err != nil {
			a.backOff(err)
			continue
		}
		a.driver.Learn(a.node, names)
		a.watch(names, revision)
	}
}

// watch applies the events after a revision to a list, until they have been compacted. clientv3 itself resumes a watch after a lost
// connection, but not after its server has lost the leader.
func (a *app) watch(names []string, revision int64) {
	for err := error(nil); err == nil || a.backOff(err); {
		err = errors.New("the watch was closed")
		options := []clientv3.OpOption{clientv3.WithPrefix(), clientv3.WithRev(revision + 1), clientv3.WithCreatedNotify()}
		for response := range a.client.Watch(clientv3.WithRequireLeader(a.active), fleet.Path, options...) {
			a.useAllServers()
			if response.CompactRevision != 0 {
				return
			}
			if response.Err() != nil {
				err = response.Err()
			}
			for _, event := range response.Events {
				name := path.Base(string(event.Kv.Key))
				names, revision = slices.DeleteFunc(names, func(listed string) bool { return listed == name }), event.Kv.ModRevision
				if event.Type == clientv3.EventTypePut {
					names = append(names, name)
				}
			}
			a.driver.Learn(a.node, names)
		}
	}
}
