package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/build/devserver"
	"quorumlab/wasm/modules"
)

// serveOptions are the flags that go with -serve.
type serveOptions struct {
	addr    string
	built   bool // dist is up to date
	standIn bool // web/standin has addr
}

// serve implements `make run`. It passes args to `quorumlab serve`, and returns when it is interrupted or the server stops.
func serve(o options, s serveOptions, args []string) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	work, err := filepath.Abs(filepath.Dir(o.cache))
	if err != nil {
		return err
	}
	if err := os.MkdirAll(work, 0o755); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(work, "run-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	builder, err := newDraftBuilder(o, work, dir)
	if err != nil {
		return err
	}
	script, err := reloadScript(o.web)
	if err != nil {
		return err
	}
	first, later := moduleOrder()
	c := devserver.Config{
		Builder: builder, Root: ".", Dir: dir,
		FirstModules: first, LaterModules: later, FirstReady: "The home page, Raft, two-phase commit and sagas",
		Addr: s.addr, Listen: s.listen, ServerArgs: args, Script: script, Out: os.Stdout,
	}
	if s.built {
		c.Built = o.dist
	}
	return devserver.Run(ctx, c)
}

// moduleOrder returns the modules that the site opens with, and then the others, core protocols first.
func moduleOrder() (first, later []string) {
	first = modules.Starters()
	for _, name := range append([]string{moduleOfProtocol("paxos"), moduleOfProtocol("raft"), moduleOfProtocol(catalog.Hero)}, moduleNames()...) {
		if !slices.Contains(first, name) && !slices.Contains(later, name) {
			later = append(later, name)
		}
	}
	return first, later
}

func reloadScript(web string) ([]byte, error) {
	web, err := filepath.Abs(web)
	if err != nil {
		return nil, err
	}
	script, _, err := inlined(web, ".js", api.BuildOptions{EntryPoints: []string{"src/entry/reload.ts"}, Format: api.FormatIIFE})
	return []byte(script), err
}

// The stand-in closes its listener as soon as it reads a line from this descriptor.
const (
	standInDescriptor = 3
	handoverLimit     = 10 * time.Second
	handoverPoll      = 2 * time.Millisecond
)

// listen takes the site's address, from the stand-in if that has it.
func (s serveOptions) listen() (net.Listener, error) {
	if !s.standIn {
		return net.Listen("tcp", s.addr)
	}
	standIn := os.NewFile(standInDescriptor, "the pipe to the stand-in")
	defer standIn.Close()
	if _, err := fmt.Fprintln(standIn, "release"); err != nil {
		return nil, err
	}
	for deadline := time.Now().Add(handoverLimit); ; time.Sleep(handoverPoll) {
		listener, err := net.Listen("tcp", s.addr)
		if !errors.Is(err, syscall.EADDRINUSE) || time.Now().After(deadline) {
			return listener, err
		}
	}
}
