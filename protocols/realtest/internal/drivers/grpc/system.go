// Package grpc runs the scenarios of the rpc engine on grpc-go, with one process for each client and each service.
//
// It checks what gRPC itself does: deadlines and their propagation, retries, pushback, retry throttling, status codes and connection
// backoff. The handler's service time, workers and injected errors are only the workload. Everything else that the engine models is
// application code, which would here be this package's own, and is refused: HTTP, queue limits and disciplines, client-side throttling,
// fan-out, charges, updates and resumed streams. So is hedging, which grpc-go does not implement.
//
// gRPC's connection backoff keeps its defaults, so scenarios in which a service crashes need a scale of 1.
package grpc

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/rpc"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/realtest/internal/tools"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// System returns the description of the program.
func System() *runner.System {
	return &runner.System{
		Name: "grpc", Protocol: "rpc", Scale: 1,
		Settings: []string{"deadline", "tries", "backoff", "max-tokens", "token-ratio", "takes", "workers"},
		Refuse:   refuse,
		Install:  install,
		New:      func(r *runner.Run) runner.Driver { return &driver{run: r} },
	}
}

func install(dir tools.Dir) (runner.Installation, error) {
	version, err := tools.ModuleVersion("google.golang.org/grpc")
	if err != nil {
		return runner.Installation{}, err
	}
	path, err := dir.Go("grpc-peer", "quorumlab/protocols/realtest/internal/drivers/grpc/peer")
	return runner.Installation{Program: "grpc-go " + version, Path: path}, err
}

func refuse(plan *conformance.Plan) error {
	for _, step := range plan.Steps {
		act, _ := step.Do.(scenario.Act)
		var command any
		switch a := act.Action.(type) {
		case sim.Command:
			command = a.Event
		case sim.Load:
			command = a.Event
		case sim.Set:
			if step.Before != step.After && a.Name != "latency" && a.Name != "loss" {
				return fmt.Errorf("%s: a running process keeps its settings", step.Line)
			}
		case sim.Add, sim.Remove:
			return fmt.Errorf("%s: the set of processes is fixed", step.Line)
		}
		switch command.(type) {
		case rpc.Charge, rpc.Update, rpc.Subscribe:
			return errors.New("charges, updates and resumed streams are application code, not part of gRPC")
		}
	}
	return nil
}

// serviceConfig returns the parameters as a gRPC service config.
func serviceConfig(p rpc.Params, wall func(engine.Duration) time.Duration) (string, error) {
	type object = map[string]any
	seconds := func(d engine.Duration) string { return fmt.Sprintf("%.6fs", wall(d).Seconds()) }
	method := object{"name": []object{{}}} // the empty name matches every method
	if p.Deadline > 0 {
		method["timeout"] = seconds(p.Deadline)
	}
	if p.Tries > 1 {
		method["retryPolicy"] = object{
			"maxAttempts": p.Tries, "initialBackoff": seconds(p.Backoff.First), "maxBackoff": seconds(p.Backoff.Most), "backoffMultiplier": 2,
			"retryableStatusCodes": []string{"UNAVAILABLE", "RESOURCE_EXHAUSTED"},
		}
	}
	config := object{"methodConfig": []object{method}}
	if p.MaxTokens > 0 {
		config["retryThrottling"] = object{"maxTokens": p.MaxTokens, "tokenRatio": fraction(p.TokenRatio)}
	}
	text, err := json.Marshal(config)
	return string(text), err
}

func fraction(share engine.PerMillion) float64 { return float64(share) / 1e6 }
