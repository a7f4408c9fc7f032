package consul

import (
	"context"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"strconv"
	"sync"
	"time"

	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/realtest/internal/drivers/registry"
	"quorumlab/protocols/realtest/internal/runner"
)

const (
	service    = "service-b"
	healthPort = 8081
	// hangs is the health of an instance that responds to nothing. Any other is an HTTP status code.
	hangs = "hangs"
)

// An instance is one incarnation of the service on a node. Its agent outlives it if it stops gracefully.
type instance struct {
	node  *runner.Node
	local agent
	alive context.Context
	exit  context.CancelFunc

	mu     sync.Mutex
	health string
	locks  map[string]bool // those that it believes it holds
}

// serviceDefinition returns the service in an agent's configuration.
func (d *driver) serviceDefinition(n *runner.Node) map[string]any {
	p, wall := d.params(), d.run.Wall
	check := map[string]string{"status": p.Status, "deregister_critical_service_after": wall(p.DeregisterCriticalServiceAfter).String()}
	if p.Check == "ttl" {
		check["ttl"] = wall(p.TTL).String()
	} else {
		check["http"], check["interval"], check["timeout"] = "http://"+n.Addr(healthPort)+"/health", wall(p.Interval).String(), wall(p.Timeout).String()
	}
	return map[string]any{"name": service, "port": registry.Port, "check": check}
}

func (d *driver) instance(n *runner.Node) *instance {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.instances[n]
}

func (d *driver) startInstance(n *runner.Node) error {
	i := &instance{node: n, local: localAgent(n), health: "200", locks: map[string]bool{}}
	i.alive, i.exit = context.WithCancel(n.Context())
	d.mu.Lock()
	d.instances[n] = i
	d.mu.Unlock()
	if p := d.params(); p.Check == "ttl" {
		go i.renew(d.run.Wall(p.TTL) / 2)
	} else if err := i.listen(healthPort, i.serveHealth); err != nil {
		return err
	}
	return i.listen(registry.Port, i.serveCalls)
}

// listen serves a port until the instance exits.
func (i *instance) listen(port int, serve func(net.Listener)) error {
	listener, err := i.node.Listen(port)
	if err != nil {
		return err
	}
	context.AfterFunc(i.alive, func() { _ = listener.Close() }) // a crash closes it too
	go serve(listener)
	return nil
}

func (i *instance) setHealth(health string) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.health = health
}

// status returns the HTTP status of /health, or false if the instance hangs. It blocks while the node is paused.
func (i *instance) status() (code int, responds bool) {
	i.node.AwaitResume()
	i.mu.Lock()
	defer i.mu.Unlock()
	code, _ = strconv.Atoi(i.health) // the scenario's parser has checked it
	return code, i.health != hangs
}

// serveCalls is like registry.Fleet.Serve, except that a hung instance leaves the caller waiting.
func (i *instance) serveCalls(listener net.Listener) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		go func() {
			defer conn.Close()
			defer context.AfterFunc(i.alive, func() { _ = conn.Close() })()
			if _, responds := i.status(); responds {
				_, _ = conn.Write([]byte{0}) // the caller counts a failure
			} else {
				_, _ = io.Copy(io.Discard, conn) // until the caller gives up
			}
		}()
	}
}

func (i *instance) serveHealth(listener net.Listener) {
	_ = http.Serve(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { // until the listener is closed
		if code, responds := i.status(); responds {
			w.WriteHeader(code)
		} else {
			<-r.Context().Done()
		}
	}))
}

// renew reports the instance's health to its TTL check, beginning at a random point of the interval.
func (i *instance) renew(interval time.Duration) {
	for wait := rand.N(interval); runner.Sleep(i.alive, wait); wait = interval {
		code, responds := i.status()
		if !responds {
			continue
		}
		verb := "fail"
		switch code {
		case http.StatusOK:
			verb = "pass"
		case http.StatusTooManyRequests:
			verb = "warn"
		}
		_ = i.local.put("agent/check/"+verb+"/service:"+service, nil, nil) // a missed renewal shows in the check's status
	}
}

// stop deregisters the instance from its agent and exits, whatever the response.
func (i *instance) stop(done func(any)) {
	ctx, cancel := context.WithTimeout(i.alive, time.Duration(fleet.GoodbyeTimeout)*time.Microsecond)
	defer cancel()
	local := i.local
	local.ctx = ctx
	_ = local.put("agent/service/deregister/"+service, nil, nil) // a failure shows in the catalog
	i.exit()
	if i.local.ctx.Err() != nil {
		done(nil)
		return
	}
	done(fleet.Stopped{})
}
