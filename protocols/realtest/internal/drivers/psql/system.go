// Package psql runs the scenarios of the transactions engine on one PostgreSQL 15 server, with one connection per client.
//
// The server keeps its default planner settings. The table is new and is never analyzed, so a condition on the key uses the index.
//
// Clients mirror the engine's variables, \if blocks and retries, but send each statement as it is written. Every result comes from the
// server, and so do the lock waits. The dependency graph exists only in the simulator, so the goal anomaly is unobserved.
package psql

import (
	"errors"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/models/transactions"
	"quorumlab/protocols/realtest/internal/drivers/postgresql"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// System returns the description of the program.
func System() *runner.System {
	return &runner.System{
		Name: "postgresql", Protocol: "transactions", Scale: 3,
		Settings: []string{"control", "default-transaction-isolation", "table", "rows", "deadlock", "deadlock-timeout", "max-pred-locks-per-page", "retries",
			"lock-timeout", "statement-timeout", "max-prepared-transactions"},
		Refuse:  refuse,
		Install: postgresql.Install15,
		New:     func(r *runner.Run) runner.Driver { return &driver{run: r, clients: map[*runner.Node]*client{}} },
	}
}

func refuse(plan *conformance.Plan) error {
	if p := plan.Start.Params().(transactions.Params); p.Control != "mvcc" || p.Deadlock != "detect" {
		return errors.New("PostgreSQL has only control=mvcc and deadlock=detect")
	}
	if runner.RestartsWiped(plan) {
		return errors.New("the driver does not restart a server that has lost its disk")
	}
	for _, step := range plan.Steps {
		act, _ := step.Do.(scenario.Act)
		switch a := act.Action.(type) {
		case sim.Load:
			return errors.New("the driver does not support a load")
		case sim.Command:
			switch a.Event.(type) {
			case transactions.SQL, transactions.Script, transactions.Next:
			default:
				return errors.New("the driver takes statements only as SQL: use the commands sql, script and next")
			}
		}
	}
	return nil
}
