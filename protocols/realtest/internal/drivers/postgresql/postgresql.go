// Package postgresql runs the scenarios of the replication engine on PostgreSQL with streaming replication and hot standbys.
//
// # Settings
//
// mode and acks become synchronous_standby_names = 'ANY n (…)'. apply becomes recovery_min_apply_delay, which is a fixed delay and not a
// cost per record, so it is accepted only with a single write. PostgreSQL's own timeouts keep their defaults, multiplied by the scale.
// The exception is wal_retrieve_retry_interval, which is 100 ms and not 5 s. A standby that is promoted while it streams first sleeps until
// that long after its last failure to get WAL, and in a cluster that has just started, that failure was a moment ago.
//
// # Failover
//
// PostgreSQL has no failover manager, and this driver does not stand in for one. A promote command is what an operator does by hand:
// pg_promote, and a new primary_conninfo on each standby. No server copies missing WAL first, an old primary is never demoted, and
// pg_rewind never runs. The monitor, leases, session tokens and a semi-sync fallback timeout are refused.
//
// # Clients
//
// Clients mirror the engine's retry policy, which pgconn does not have: a request goes to the next server after 1 s without success, and a
// request ID deduplicates writes. They follow no redirects, because a standby's error does not name the primary.
package postgresql

import (
	"errors"
	"strings"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/models/replication"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/realtest/internal/tools"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// System returns the description of the program.
func System() *runner.System {
	return &runner.System{
		Name: "postgresql", Protocol: "replication", Scale: 3,
		Settings: []string{"mode", "acks", "fallback", "apply", "timeout"},
		Refuse:   refuse,
		Install:  install,
		New:      newDriver,
	}
}

func install(dir tools.Dir) (runner.Installation, error) {
	return installFrom(dir, "postgresql", "postgresql=18.6")
}

// Install15 installs the release that the transactions engine follows.
func Install15(dir tools.Dir) (runner.Installation, error) {
	return installFrom(dir, "postgresql15", "postgresql=15.18")
}

func installFrom(dir tools.Dir, name, condaPackage string) (runner.Installation, error) {
	prefix, err := dir.Conda(name, condaPackage)
	if err != nil {
		return runner.Installation{}, err
	}
	banner, err := tools.Output("", prefix+"/bin/postgres", "--version")
	if err != nil {
		return runner.Installation{}, err
	}
	client, err := tools.ModuleVersion("github.com/jackc/pgx/v5")
	version := strings.TrimPrefix(banner, "postgres (PostgreSQL) ")
	return runner.Installation{Program: "PostgreSQL " + version, Client: "pgconn from pgx " + client, Path: prefix + "/bin"}, err
}

var errNoData = errors.New("a PostgreSQL server without data needs a base backup from an operator")

// refuse rejects plans that need something PostgreSQL lacks. The default fallback passes, so that a record can show the difference.
func refuse(plan *conformance.Plan) error {
	params := plan.Start.Params().(replication.Params)
	for _, id := range plan.Start.Global().IDs {
		if id.Letter() != runner.Server && id.Letter() != runner.Client {
			return errors.New("PostgreSQL has no failover monitor")
		}
	}
	if params.Fallback != 0 && params.Fallback != replication.Protocol.Params.(replication.Params).Fallback {
		return errors.New("PostgreSQL never falls back to asynchronous replication")
	}
	if runner.RestartsWiped(plan) {
		return errNoData
	}
	writes := 0
	for _, step := range plan.Steps {
		act, _ := step.Do.(scenario.Act)
		switch a := act.Action.(type) {
		case sim.Add:
			return errNoData
		case sim.Load:
			writes += 2
		case sim.Command:
			if _, put := a.Event.(replication.Put); put {
				writes++
			}
		}
	}
	if !params.Apply.IsZero() && writes > 1 {
		return errors.New("recovery_min_apply_delay is a fixed delay, so it matches apply only for a single write")
	}
	return nil
}
