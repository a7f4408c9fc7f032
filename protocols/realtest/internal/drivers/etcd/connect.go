package etcd

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// connect returns a client that lasts as long as a node's current incarnation.
func connect(from *runner.Node, config clientv3.Config) (*clientv3.Client, error) {
	config.Context, config.Logger = from.Context(), zap.NewNop()
	client, err := clientv3.New(config)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(config.Context, func() { _ = client.Close() }) // it only reports that the context has ended
	return client, nil
}

// plainTCP returns an option that connects from a node as gRPC's own dialer does. gRPC sets TCP_USER_TIMEOUT only on an unwrapped
// connection, which can't be paused, and it sends no TCP keepalives for two hours.
func plainTCP(from *runner.Node) grpc.DialOption {
	dial := from.Dialer()
	return grpc.WithContextDialer(func(ctx context.Context, addr string) (net.Conn, error) {
		conn, err := dial(ctx, "tcp", addr)
		if err != nil {
			return nil, err
		}
		tcp := runner.Unwrap(conn)
		return tcp, tcp.SetKeepAlive(false)
	})
}

// refusePausedClients rejects a plan that pauses a node that uses plainTCP.
func refusePausedClients(plan *conformance.Plan) error {
	for _, step := range plan.Steps {
		act, _ := step.Do.(scenario.Act)
		if pause, ok := act.Action.(sim.Pause); ok && pause.Node.Letter() != runner.Server {
			return errors.New("the driver can pause only servers")
		}
	}
	return nil
}

// connections holds clients that each use one server, reconnect promptly and never retry a request.
type connections struct {
	mu      sync.Mutex
	clients map[route]*clientv3.Client
}

type route struct {
	from context.Context // an incarnation
	to   *runner.Node
}

func (c *connections) between(from, server *runner.Node) (*clientv3.Client, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	key := route{from.Context(), server}
	if client := c.clients[key]; client != nil {
		return client, nil
	}
	const wait = 100 * time.Millisecond
	dial := from.Dialer()
	client, err := connect(from, clientv3.Config{
		Endpoints: []string{clientURL(server)}, MaxUnaryRetries: 1,
		DialOptions: []grpc.DialOption{
			grpc.WithContextDialer(func(ctx context.Context, addr string) (net.Conn, error) { return dial(ctx, "tcp", addr) }),
			grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.Config{BaseDelay: wait, Multiplier: 1, MaxDelay: wait}, MinConnectTimeout: 5 * time.Second}),
		},
	})
	if err != nil {
		return nil, err
	}
	if c.clients == nil {
		c.clients = map[route]*clientv3.Client{}
	}
	c.clients[key] = client
	return client, nil
}
