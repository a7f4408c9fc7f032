package runner

import (
	"errors"
	"fmt"
	"slices"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// runSettings are the keys of a cluster line that only describe or limit the simulated run.
var runSettings = []string{"nodes", "seed", "trace", "limit", "bytes", "time", "nodes-max"}

// Check returns the reason why real servers can't run a plan, or nil. It starts nothing.
func (s *System) Check(plan *conformance.Plan) error {
	for _, given := range plan.Cluster.Given {
		if err := s.checkSetting(plan.Cluster.Protocol, given.Name); err != nil {
			return err
		}
	}
	if len(plan.Cluster.Options.Presets) > 0 {
		return errors.New("a real server's disk can't be preloaded")
	}
	for _, step := range plan.Steps {
		if act, ok := step.Do.(scenario.Act); ok && !sim.AtStart(act.Action) {
			if err := s.checkAction(plan.Cluster.Protocol, act.Action); err != nil {
				return fmt.Errorf("%s: %w", step.Line, err)
			}
		}
	}
	if s.Refuse != nil {
		return s.Refuse(plan)
	}
	return nil
}

func (s *System) checkSetting(p *engine.Protocol, name string) error {
	isRole := slices.ContainsFunc(p.Roles, func(r engine.Role) bool { return r.Name == name })
	if isRole || slices.Contains(slices.Concat(runSettings, networkSettings, s.Settings), name) {
		return nil
	}
	return fmt.Errorf("the setting %s has no counterpart on real servers", name)
}

func (s *System) checkAction(p *engine.Protocol, action sim.Action) error {
	regional, isRegional := action.(sim.Regional)
	if isRegional {
		action = regional.Like()
	}
	switch a := action.(type) {
	case sim.Set:
		return s.checkSetting(p, a.Name)
	case sim.Crash:
		if a.Disk == "lost" || a.Disk == "torn" {
			return errors.New("killing a real process loses nothing that it has written")
		}
	case sim.Link:
		if a.Kind != "" || a.Dup > 0 || a.Order != "" {
			return errors.New("the switch sees packets, not messages")
		}
	case sim.Command, sim.Load, sim.Lose, sim.Restart, sim.Pause, sim.Resume, sim.Partition, sim.Cut, sim.Isolate, sim.Heal, sim.Add, sim.Remove, sim.Slow:
	default:
		return errors.New("this action exists only in the simulator")
	}
	return nil
}

// RestartsWiped reports whether a plan restarts a node that has lost its disk. Some programs can't start in an empty directory.
func RestartsWiped(plan *conformance.Plan) bool {
	wiped := map[engine.NodeID]bool{}
	for _, step := range plan.Steps {
		act, _ := step.Do.(scenario.Act)
		switch a := act.Action.(type) {
		case sim.Lose:
			wiped[a.Node] = true
		case sim.Restart:
			if wiped[a.Node] {
				return true
			}
		}
	}
	return false
}
