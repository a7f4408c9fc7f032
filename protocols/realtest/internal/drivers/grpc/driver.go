package grpc

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"sync"

	"google.golang.org/grpc/codes"

	"quorumlab/protocols/models/rpc"
	"quorumlab/protocols/realtest/internal/drivers/grpc/control"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/sim"
)

type driver struct {
	run      *runner.Run
	connect  sync.Once
	observer *http.Client
}

func (d *driver) Start(n *runner.Node) error {
	p := d.run.Params().(rpc.Params)
	policy, err := serviceConfig(p, d.run.Wall)
	if err != nil {
		return err
	}
	config := control.Config{IP: n.Host.IP, ServiceConfig: policy, Workers: p.Workers, Takes: p.Takes.String(), Scale: int(d.run.Wall(1).Microseconds())}
	services := d.run.Nodes(runner.Server)
	if next := slices.Index(services, n) + 1; next < len(services) { // a client is not in the list, and calls the first
		config.Next = services[next].Addr(control.GRPCPort)
	}
	argument, err := json.Marshal(config)
	if err != nil {
		return err
	}
	return n.Start(nil, d.run.Installation.Path, string(argument))
}

// request sends a control request to a peer, and decodes the response into result unless that is nil.
func (d *driver) request(n *runner.Node, method, path string, body, result any) error {
	d.connect.Do(func() { d.observer = d.run.Observer.HTTP(0) })
	data, err := json.Marshal(body)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(n.Context(), method, "http://"+n.Addr(control.HTTPPort)+path, bytes.NewReader(data))
	if err != nil {
		return err
	}
	response, err := d.observer.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s on %v: %s", path, n.ID(), response.Status)
	}
	if result == nil {
		return nil
	}
	return json.NewDecoder(response.Body).Decode(result)
}

func (d *driver) stats(n *runner.Node) (stats control.Stats, err error) {
	err = d.request(n, http.MethodGet, "/stats", nil, &stats)
	return stats, err
}

func (d *driver) Up(n *runner.Node) error {
	_, err := d.stats(n)
	return err
}

func (d *driver) Ready() error { return d.connected(runner.Server) }

func (d *driver) Settled() error { return d.connected(runner.Client) }

func (d *driver) connected(letter byte) error {
	for _, n := range d.run.Nodes(letter) {
		if stats, err := d.stats(n); err != nil {
			return err
		} else if !stats.Connected {
			return fmt.Errorf("%v is not connected", n.ID())
		}
	}
	return nil
}

func (d *driver) Do(n *runner.Node, command any, done func(any)) {
	if fail, ok := command.(rpc.Fail); ok {
		done(d.fail(n, fail))
		return
	}
	go func() { done(d.get(n)) }()
}

func (d *driver) fail(n *runner.Node, f rpc.Fail) any {
	var code codes.Code
	err := code.UnmarshalJSON([]byte(strconv.Quote(cmp.Or(f.As, "UNAVAILABLE"))))
	if err == nil {
		err = d.request(n, http.MethodPost, "/fail", control.Failure{Share: fraction(f.Share), Code: uint32(code), Pushback: d.run.Wall(f.Pushback)}, nil)
	}
	if err != nil {
		d.run.Fail(err)
		return nil
	}
	return rpc.OK{}
}

// An otherStatus is a status that the engine never returns.
type otherStatus struct{ Code string }

// Unsure keeps the call from counting as acknowledged.
func (otherStatus) Unsure() {}

func (d *driver) get(n *runner.Node) any {
	var code codes.Code
	if err := d.request(n, http.MethodPost, "/get", nil, &code); err != nil {
		d.run.Logf("%v: %v", n.ID(), err) // the client crashed, or the run is over
		return nil
	}
	switch code {
	case codes.OK:
		return rpc.OK{}
	case codes.DeadlineExceeded:
		return rpc.DeadlineExceeded{}
	case codes.Unavailable:
		return rpc.Unavailable{}
	case codes.ResourceExhausted:
		return rpc.ResourceExhausted{}
	case codes.Aborted:
		return rpc.Aborted{}
	}
	return otherStatus{code.String()}
}

// Act carries out slow, the only action that refuse leaves to it.
func (d *driver) Act(action sim.Action) error {
	slow, ok := action.(sim.Slow)
	if !ok {
		return fmt.Errorf("unsupported action: %s", sim.Line(action))
	}
	return d.request(d.run.Node(slow.Node), http.MethodPost, "/speed", fraction(slow.Speed), nil)
}
