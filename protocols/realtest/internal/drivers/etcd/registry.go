package etcd

import (
	"context"
	"errors"
	"fmt"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"

	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/models/etcd"
	"quorumlab/protocols/realtest/internal/drivers/registry"
	"quorumlab/protocols/realtest/internal/runner"
)

// A registryDriver runs the etcd engine's scenarios.
type registryDriver struct {
	*cluster
	*registry.Fleet
	params etcd.Params

	mu   sync.Mutex
	apps map[*runner.Node]*app
}

func newRegistryDriver(r *runner.Run) runner.Driver {
	return &registryDriver{cluster: newCluster(r), Fleet: registry.New(r), params: r.Params().(etcd.Params), apps: map[*runner.Node]*app{}}
}

func (d *registryDriver) Start(n *runner.Node) error {
	p, servers := d.params, d.run.Nodes(runner.Server)
	if n.ID().Letter() == runner.Server {
		return d.startServer(n, servers, d.timing(p.HeartbeatInterval, p.ElectionTimeout)...)
	}
	client, err := connect(n, clientv3.Config{
		Endpoints:         []string{clientURL(servers[(n.ID().Index()-1)%len(servers)])},
		DialKeepAliveTime: d.run.Wall(p.KeepaliveTime), DialKeepAliveTimeout: d.run.Wall(p.KeepaliveTimeout),
		DialOptions: []grpc.DialOption{plainTCP(n)},
	})
	if err != nil {
		return err
	}
	a := newApp(d, n, client)
	d.mu.Lock()
	d.apps[n] = a
	d.mu.Unlock()
	if n.ID().Letter() == fleet.Client {
		go a.follow()
		return nil
	}
	go a.stayRegistered()
	return d.Serve(n)
}

func (d *registryDriver) appOf(n *runner.Node) *app {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.apps[n]
}

func (d *registryDriver) Do(n *runner.Node, command any, done func(any)) {
	switch command := command.(type) {
	case fleet.Call:
		d.Call(n, done)
	case fleet.Lookup:
		go func() { done(d.appOf(n).lookup()) }()
	case fleet.Stop:
		d.appOf(n).deregister()
		done(fleet.Stopped{})
		n.Exit()
	case etcd.Compaction:
		go func() { done(d.compact(n, int64(command.Revision))) }()
	default:
		d.run.Fail(fmt.Errorf("the driver does not support the command %T", command))
	}
}

func (d *registryDriver) compact(server *runner.Node, revision int64) any {
	client, err := d.observers.between(d.run.Observer, server)
	if err == nil {
		_, err = client.Compact(server.Context(), revision)
	}
	switch {
	case err == nil:
		return etcd.Done{}
	case isRefusal(err):
		return etcd.Refused{Why: err.Error()}
	}
	return nil
}

func (d *registryDriver) Observe(g runner.Goal) (int64, error) {
	switch g.Name {
	case "revision":
		return d.highest(g, func(ctx context.Context, client *clientv3.Client) (int64, error) {
			got, err := client.Get(ctx, fleet.Path, clientv3.WithSerializable())
			if err != nil {
				return 0, err
			}
			return got.Header.Revision, nil
		})
	case "leases":
		return d.highest(g, func(ctx context.Context, client *clientv3.Client) (int64, error) {
			got, err := client.Leases(ctx)
			if err != nil {
				return 0, err
			}
			return int64(len(got.Leases)), nil
		})
	}
	if v, err := d.observeRoles(g); !errors.Is(err, runner.ErrUnobserved) {
		return v, err
	}
	return d.Fleet.Observe(g)
}

// highest returns the maximum of a value over the servers that a goal selects.
func (d *registryDriver) highest(g runner.Goal, read func(context.Context, *clientv3.Client) (int64, error)) (most int64, err error) {
	for _, n := range d.run.Nodes(runner.Server) {
		if !n.Running() || !d.serves(n) || !runner.Selects(g.Arg(0), n) {
			continue
		}
		err := d.observe(n, func(ctx context.Context, client *clientv3.Client) error {
			v, err := read(ctx, client)
			most = max(most, v)
			return err
		})
		if err != nil {
			return 0, err
		}
	}
	return most, nil
}
