// Package memberlist runs the scenarios of the swim engine on HashiCorp's memberlist library, one process per member.
package memberlist

import (
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"github.com/hashicorp/memberlist"

	"quorumlab/protocols/models/swim"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/realtest/internal/tools"
)

// port is where a member serves HTTP.
const port = 8000

// System returns the description of the program.
func System() *runner.System {
	return &runner.System{
		Name: "memberlist", Protocol: "swim", Scale: 1,
		Settings: []string{
			"probe-interval", "probe-timeout", "indirect-checks", "suspicion-mult", "suspicion-max",
			"gossip-interval", "gossip-nodes", "retransmit-mult", "gossip-to-dead", "push-pull-interval",
		},
		Install: install,
		New:     func(r *runner.Run) runner.Driver { return &driver{run: r} },
	}
}

func install(dir tools.Dir) (runner.Installation, error) {
	version, err := tools.ModuleVersion("github.com/hashicorp/memberlist")
	if err != nil {
		return runner.Installation{}, err
	}
	path, err := dir.Go("member", "quorumlab/protocols/realtest/internal/drivers/memberlist/member")
	return runner.Installation{Program: "memberlist " + version, Path: path}, err
}

// A view is the state of each member that one member knows, by host name.
type view map[string]memberlist.NodeStateType

type driver struct {
	run      *runner.Run
	observer *http.Client
}

func (d *driver) Start(n *runner.Node) error {
	p, wall := d.run.Params().(swim.Params), d.run.Wall
	config, err := json.Marshal(map[string]any{
		"Name": n.Host.Name, "BindAddr": n.Host.IP,
		"ProbeInterval": wall(p.ProbeInterval), "ProbeTimeout": wall(p.ProbeTimeout), "IndirectChecks": p.IndirectChecks,
		"SuspicionMult": p.SuspicionMult, "SuspicionMaxTimeoutMult": p.SuspicionMax,
		"GossipInterval": wall(p.GossipInterval), "GossipNodes": p.GossipNodes, "RetransmitMult": p.RetransmitMult,
		"GossipToTheDeadTime": wall(p.GossipToDead), "PushPullInterval": wall(p.PushPullInterval),
	})
	if err != nil {
		return err
	}
	args := []string{string(config)}
	for _, seed := range d.run.Nodes(runner.Server) {
		if seed != n && seed.Up() {
			args = append(args, seed.Host.IP)
		}
	}
	return n.Start(nil, d.run.Installation.Path, args...)
}

func (d *driver) viewOf(n *runner.Node) (v view, err error) {
	if d.observer == nil {
		d.observer = d.run.Observer.HTTP(time.Second)
	}
	response, err := d.observer.Get("http://" + n.Addr(port) + "/members")
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	err = json.NewDecoder(response.Body).Decode(&v)
	return v, err
}

func (d *driver) Up(n *runner.Node) error {
	_, err := d.viewOf(n)
	return err
}

func (d *driver) Ready() error {
	members := d.run.Nodes(runner.Server)
	for _, n := range members {
		v, err := d.viewOf(n)
		if err != nil {
			return err
		}
		if len(v) < len(members) {
			return fmt.Errorf("%v knows only %d members", n.ID(), len(v))
		}
	}
	return nil
}

func (d *driver) Do(n *runner.Node, command any, done func(any)) {
	with := d.run.Node(command.(swim.Join).With)
	response, err := d.run.Observer.HTTP(0).Post("http://"+n.Addr(port)+"/join?addr="+with.Host.IP, "", nil)
	if err != nil {
		done(nil)
		return
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusOK {
		done(swim.Joined{})
	} else {
		done(swim.Unreachable{})
	}
}

// stateOf returns a member's state in a view. A dead member is eventually removed from the list.
func (v view) stateOf(n *runner.Node) memberlist.NodeStateType {
	if state, listed := v[n.Host.Name]; listed {
		return state
	}
	return memberlist.StateDead
}

func (d *driver) Observe(g runner.Goal) (count int64, err error) {
	want, known := map[string]memberlist.NodeStateType{
		"alive": memberlist.StateAlive, "suspected": memberlist.StateSuspect, "dead": memberlist.StateDead, "false-deaths": memberlist.StateDead,
	}[g.Name]
	if !known {
		return 0, runner.ErrUnobserved
	}
	members, views := d.run.Nodes(runner.Server), map[*runner.Node]view{}
	for _, n := range members {
		if n.Running() && runner.Selects(g.Key("to"), n) { // a paused member can't be asked
			if views[n], err = d.viewOf(n); err != nil {
				return 0, err
			}
		}
	}
	for _, subject := range members {
		var agreeing int64
		for n, v := range views {
			agreeing += runner.Bool(n != subject && v.stateOf(subject) == want)
		}
		if g.Name == "false-deaths" {
			count += runner.Bool(subject.Up() && agreeing > 0)
		} else if runner.Selects(g.Arg(0), subject) {
			count += agreeing
		}
	}
	return count, nil
}
