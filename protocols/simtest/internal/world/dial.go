package world

import (
	"context"
	"fmt"
	"net"
	"os"
	"strconv"
	"strings"
	"syscall"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/simtest/internal/label"
)

// Dial connects to a port of a host, given by its name or IP address. An address that can never work also ends the run.
func (p *Process) Dial(ctx context.Context, network, address string) (net.Conn, error) {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	if p.crashed() {
		p.checkStaleUse()
		p.slowDown(&p.dials)
		return nil, &net.OpError{Op: "dial", Net: network, Err: p.crashError()}
	}
	to, port, err := p.resolve(network, address)
	if err != nil {
		return nil, err
	}
	c := p.adopt(&conn{
		w: p.w, host: p.host, peerHost: to, local: p.host.addr(p.freePort()), remote: to.addr(port), dialed: true, labels: &label.Conn{},
	})
	if ctx.Err() == nil {
		c.enqueue(&segment{kind: syn})
	}
	defer context.AfterFunc(ctx, c.notify)()
	for !c.established && c.err == nil && ctx.Err() == nil {
		c.changed.Wait()
	}
	p.freeze()
	if c.established {
		return c, nil
	}
	if c.err == nil {
		c.fail(ctx.Err())
	}
	err = c.err
	if errno, ok := err.(syscall.Errno); ok {
		err = os.NewSyscallError("connect", errno)
	}
	return nil, &net.OpError{Op: "dial", Net: network, Addr: c.remote, Err: err}
}

// CheckAddress fails as Dial would for an address that can never work.
func (p *Process) CheckAddress(address string) error {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	_, _, err := p.resolve("tcp", address)
	return err
}

func (p *Process) resolve(network, address string) (*host, int, error) {
	h, port, err := p.lookUp(network, address)
	if err != nil {
		err = fmt.Errorf("%s cannot dial %q: %w", p.host.Name, address, err)
		p.record(Misuse(err))
	}
	return h, port, err
}

func (p *Process) lookUp(network, address string) (*host, int, error) {
	if network != "tcp" && network != "tcp4" {
		return nil, 0, fmt.Errorf("the network %q is not supported; simtest simulates only tcp and tcp4", network)
	}
	name, digits, splitErr := net.SplitHostPort(address)
	port, err := strconv.ParseUint(digits, 10, 16)
	if splitErr != nil || err != nil {
		return nil, 0, fmt.Errorf("expected a host and a port number, such as %s:80", p.w.hosts[0].Name)
	}
	if isLoopback(name) {
		return p.host, int(port), nil
	}
	ip := net.ParseIP(name)
	for _, h := range p.w.hosts {
		if strings.EqualFold(h.Name, name) || h.addr(0).IP.Equal(ip) {
			return h, int(port), nil
		}
	}
	_, err = recording.FindHost(p.w.names, name)
	return nil, 0, err
}

func isLoopback(name string) bool {
	ip := net.ParseIP(name)
	return name == "" || strings.EqualFold(name, "localhost") || ip.IsLoopback() || ip.IsUnspecified()
}

// freePort returns the next port of Linux's ephemeral range that has no listener.
func (p *Process) freePort() int {
	const first, last = 32768, 60999
	for h := p.host; ; {
		if h.lastPort++; h.lastPort < first || h.lastPort > last {
			h.lastPort = first
		}
		if p.listeners[h.lastPort] == nil {
			return h.lastPort
		}
	}
}
