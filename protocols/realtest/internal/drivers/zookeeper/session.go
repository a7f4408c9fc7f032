package zookeeper

import (
	"context"
	"io"
	"log"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/go-zookeeper/zk"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/realtest/internal/runner"
)

// The Java client's delays: a random one before each reconnection, and a fixed one after it has tried every server.
const (
	reconnectMax = engine.Second
	spinDelay    = engine.Second
)

var quiet = log.New(io.Discard, "", 0)

// A session is the ZooKeeper client of one incarnation of an instance or caller. It is its own zk.HostProvider, and follows the policy
// of the Java client's ClientCnxn and StaticHostProvider:
//
//   - It tries the servers in turn, with the delays above.
//   - An attempt, including the handshake, may take the session timeout divided by the number of servers.
//   - Requests fail when the connection or an attempt does.
//
// After an expiry it asks the same server for a new session at once, as the engine's application does.
type session struct {
	conn    *zk.Conn
	run     *runner.Run
	node    *runner.Node
	ctx     context.Context
	dialer  func(ctx context.Context, network, addr string) (net.Conn, error)
	timeout time.Duration
	expired chan struct{} // receives a value when the server says that the session has expired

	// Only the library's connection loop uses these.
	server    *runner.Node
	fresh     bool        // the next attempt is the first for a new session
	tried     int         // attempts since the last success
	handshake *time.Timer // ends the current attempt

	mu     sync.Mutex
	failed chan struct{} // closed when the connection or the current attempt fails
}

func openSession(r *runner.Run, n, first *runner.Node, timeout time.Duration) (s *session, err error) {
	s = &session{
		run: r, node: n, ctx: n.Context(), dialer: n.Dialer(), timeout: timeout, expired: make(chan struct{}, 1),
		server: first, fresh: true, failed: make(chan struct{}),
	}
	s.conn, _, err = zk.Connect([]string{first.Addr(clientPort)}, timeout,
		zk.WithHostProvider(s), zk.WithDialer(s.dial), zk.WithEventCallback(s.notice), zk.WithLogger(quiet))
	if err != nil {
		return nil, err
	}
	context.AfterFunc(s.ctx, s.conn.Close) // the sockets are closed by then, so a crash sends no closeSession
	return s, nil
}

func (s *session) Init([]string) error { return nil }
func (s *session) Len() int            { return len(s.run.Nodes(fleet.Server)) }

func (s *session) Connected() {
	s.handshake.Stop()
	s.tried = 0
	s.run.Logf("%v is connected to %v", s.node.ID(), s.server.ID())
}

// Next sets retryStart only once the node has exited: the library then notices that it was closed.
func (s *session) Next() (server string, retryStart bool) {
	if s.fresh {
		s.fresh, s.tried = false, 0
	} else {
		s.failRequests()
		servers := s.run.Nodes(fleet.Server)
		s.server = servers[(slices.Index(servers, s.server)+1)%len(servers)]
		delay := rand.N(s.run.Wall(reconnectMax))
		if s.tried++; s.tried%len(servers) == 0 {
			delay += s.run.Wall(spinDelay)
		}
		runner.Sleep(s.ctx, delay)
	}
	s.node.AwaitResume()
	return s.server.Addr(clientPort), s.ctx.Err() != nil
}

func (s *session) dial(network, addr string, _ time.Duration) (net.Conn, error) {
	deadline := time.Now().Add(s.timeout / time.Duration(s.Len()))
	ctx, cancel := context.WithDeadline(s.ctx, deadline)
	defer cancel()
	conn, err := s.dialer(ctx, network, addr)
	if err == nil {
		s.handshake = time.AfterFunc(time.Until(deadline), func() { _ = conn.Close() })
	}
	return conn, err
}

func (s *session) notice(e zk.Event) {
	if e.Type != zk.EventSession || e.State != zk.StateExpired {
		return
	}
	s.run.Logf("%v learns that its session has expired", s.node.ID())
	s.fresh = true
	select {
	case s.expired <- struct{}{}:
	default: // the previous expiry is still unread
	}
}

func (s *session) failRequests() {
	s.mu.Lock()
	defer s.mu.Unlock()
	close(s.failed)
	s.failed = make(chan struct{})
}

// failure returns a channel that is closed when the Java client would fail a request made now with ConnectionLoss. The library keeps
// such a request until it has a connection.
func (s *session) failure() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.failed
}
