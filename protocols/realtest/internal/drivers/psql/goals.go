package psql

import (
	"fmt"
	"slices"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/realtest/internal/runner"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

const (
	blockedSQL = "SELECT count(*) FROM pg_stat_activity WHERE pg_blocking_pids(pid) <> '{}' AND '%s' IN ('', application_name)"
	// deadlockedSQL counts the backends that wait for themselves, in the transitive closure of the waits-for graph.
	deadlockedSQL = `WITH RECURSIVE waits(waiter, holder) AS (
		SELECT pid, unnest(pg_blocking_pids(pid)) FROM pg_stat_activity
		UNION SELECT waiter, unnest(pg_blocking_pids(holder)) FROM waits
	) SELECT count(*) FROM waits WHERE waiter = holder`
)

func (d *driver) Observe(g runner.Goal) (int64, error) {
	params := d.params()
	table := params.Schema()
	switch g.Name {
	case "value":
		return d.ask(fmt.Sprintf("SELECT sum(%s::integer) FROM %s WHERE %s = %s", table.Value, table.Name, table.Key, table.KeyLiteral(g.Arg(0))))
	case "sum":
		return d.ask(fmt.Sprintf("SELECT sum(%s::integer) FROM %s", table.Value, table.Name))
	case "count":
		if value := g.Key("value"); value != "" {
			return d.ask(fmt.Sprintf("SELECT count(*) FROM %s WHERE %s::integer = %d", table.Name, table.Value, number(value)))
		}
		return d.ask("SELECT count(*) FROM " + table.Name)
	case "blocked":
		n, err := d.ask(fmt.Sprintf(blockedSQL, g.Arg(0)))
		return min(n, 1), err
	case "prepared":
		return d.ask("SELECT count(*) FROM pg_prepared_xacts")
	case "deadlocked":
		n, err := d.ask(deadlockedSQL)
		return min(n, 1), err
	case "commits":
		return d.commits.Load(), nil
	case "aborts":
		if !slices.ContainsFunc(d.run.Plan.Steps, isCrash) { // no client is told of an abort that a crash causes
			return d.aborts.Load(), nil
		}
	case "read":
		return d.sum(g.Arg(0), func(c *client) int64 { return c.variables[g.Arg(1)] }), nil
	case "error":
		code := g.Key("code")
		return min(1, d.sum(g.Arg(0), func(c *client) int64 { return runner.Bool(c.lastError != "" && (code == "" || code == c.lastError)) })), nil
	}
	return 0, runner.ErrUnobserved
}

func isCrash(step conformance.Step) bool {
	act, _ := step.Do.(scenario.Act)
	_, crash := act.Action.(sim.Crash)
	return crash
}

// ask returns the single value of a query. It is unobserved while the server is down or paused.
func (d *driver) ask(sql string) (int64, error) {
	if !d.server().Running() {
		return 0, runner.ErrUnobserved
	}
	rows, err := d.look(sql)
	if err != nil {
		return 0, err
	}
	return number(string(rows[0][0])), nil
}

// sum adds up a value of the named client, or of every client, that is up.
func (d *driver) sum(name string, value func(*client) int64) (sum int64) {
	for _, n := range d.run.Nodes(runner.Client) {
		if c := d.client(n); n.Up() && runner.Selects(name, n) {
			c.mu.Lock()
			sum += value(c)
			c.mu.Unlock()
		}
	}
	return sum
}
