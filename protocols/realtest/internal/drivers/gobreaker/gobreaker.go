// Package gobreaker runs the scenarios of the hystrix engine that have rules=gobreaker on github.com/sony/gobreaker.
//
// It checks only the circuit: when it opens, how long it stays open, which call is the probe, and which results count. It says nothing
// about Hystrix itself, whose rules are refused. The HTTP calls, their timeout and the shard are only the workload. gobreaker has no
// thread pool or fallback, so their settings are refused and their goals are unobserved.
//
// All nodes are goroutines of the runner, and call each other over HTTP through its switch.
package gobreaker

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"sync/atomic"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/hystrix"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/realtest/internal/tools"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

const (
	port        = 8000
	shardLetter = 's'
)

// System returns the description of the program.
func System() *runner.System {
	return &runner.System{
		Name: "gobreaker", Protocol: "hystrix", Scale: 1,
		Settings: []string{"rules", "sleep-window", "timeout", "takes"},
		Refuse:   refuse,
		Install: func(tools.Dir) (runner.Installation, error) {
			version, err := tools.ModuleVersion("github.com/sony/gobreaker/v2")
			return runner.Installation{Program: "gobreaker " + version}, err
		},
		New: func(r *runner.Run) runner.Driver { return &driver{run: r} },
	}
}

func refuse(plan *conformance.Plan) error {
	for _, id := range plan.Start.Global().IDs {
		if id.Letter() != runner.Client && id.Index() > 1 {
			return errors.New("the driver runs one caller and one shard")
		}
	}
	for _, step := range plan.Steps {
		if step.After.Params().(hystrix.Params).Rules != "gobreaker" {
			return errors.New("only rules=gobreaker describes gobreaker")
		}
		act, _ := step.Do.(scenario.Act)
		switch act.Action.(type) {
		case sim.Set, sim.Slow, sim.Add, sim.Remove:
			if step.Before != step.After {
				return fmt.Errorf("%s: the driver does not support this action", step.Line)
			}
		}
	}
	return nil
}

type driver struct {
	run     *runner.Run
	caller  atomic.Pointer[caller]
	shard   atomic.Pointer[shard]
	clients sync.Map // an *http.Client for each client's *runner.Node
}

func (d *driver) Start(n *runner.Node) error {
	p := d.run.Params().(hystrix.Params)
	switch n.ID().Letter() {
	case runner.Server:
		d.caller.Store(newCaller(d.run, n, p))
		return serve(n, d.caller.Load())
	case shardLetter:
		d.shard.Store(&shard{run: d.run, takes: p.Takes})
		return serve(n, d.shard.Load())
	}
	d.clients.Store(n, n.HTTP(d.run.Wall(p.Patience)))
	return nil
}

// serve handles HTTP requests on a node, except while it is paused, until it crashes.
func serve(n *runner.Node, handler http.Handler) error {
	listener, err := n.Listen(port)
	if err != nil {
		return err
	}
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n.AwaitResume()
		handler.ServeHTTP(w, r)
		n.AwaitResume() // the response is sent when this function returns
	})}
	go func() {
		_ = server.Serve(listener) // a crash closes the listener
		_ = server.Close()
	}()
	return nil
}

// get returns the body of a node's response.
func get(client *http.Client, n *runner.Node) (string, error) {
	response, err := client.Get("http://" + n.Addr(port))
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = errors.New(response.Status)
	}
	return string(body), err
}

func (d *driver) Ready() error { return nil }

func (d *driver) Do(n *runner.Node, command any, done func(any)) {
	switch command := command.(type) {
	case hystrix.Fail:
		d.shard.Load().fails.Store(int64(command.Share))
		done(hystrix.Told{})
	case hystrix.Recover:
		d.shard.Load().fails.Store(0)
		done(hystrix.Told{})
	case hystrix.Get:
		go func() { done(d.request(n)) }()
	}
}

// request sends a client's request to the caller. As with fallback=cache, any outcome but success is served by the fallback.
func (d *driver) request(n *runner.Node) any {
	client, _ := d.clients.Load(n)
	outcome, err := get(client.(*http.Client), d.run.Node(engine.ID(runner.Server, 1)))
	switch event := hystrix.Event(outcome); {
	case err != nil:
		return hystrix.GaveUp{}
	case event != hystrix.Success:
		return hystrix.FellBack{Event: event}
	}
	return hystrix.Answered{}
}

func (d *driver) Observe(g runner.Goal) (int64, error) {
	if !d.run.Node(engine.ID(runner.Server, 1)).Up() {
		return 0, runner.ErrUnobserved
	}
	switch c := d.caller.Load(); g.Name {
	case "tripped":
		if g.Arg(0) == "" {
			return runner.Bool(c.tripped()), nil
		}
	case "probes":
		return c.probes.Load(), nil
	case "short-circuited":
		return c.shortCircuited.Load(), nil
	}
	return 0, runner.ErrUnobserved
}
