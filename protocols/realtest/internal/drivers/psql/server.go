package psql

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/protocols/realtest/internal/runner"
)

const user = "quorumlab"

// configuration keeps a server small and idle. Its data is in memory, so fsync would change nothing.
const configuration = `listen_addresses = '*'
unix_socket_directories = ''
shared_buffers = 4MB
dynamic_shared_memory_type = mmap
fsync = off
autovacuum = off
default_transaction_isolation = '%s'
deadlock_timeout = %dms
max_pred_locks_per_page = %d
lock_timeout = %dms
statement_timeout = %dms
max_prepared_transactions = %d
`

func (d *driver) program(name string) string { return filepath.Join(d.run.Installation.Path, name) }

func (d *driver) startServer(n *runner.Node) error {
	data := n.Dir("data")
	if _, err := os.Stat(data); errors.Is(err, fs.ErrNotExist) {
		if err := d.createData(n, data); err != nil {
			return err
		}
	}
	if err := os.RemoveAll(filepath.Join(data, "postmaster.pid")); err != nil { // the killed process may not have been reaped yet
		return err
	}
	return n.Start(nil, d.program("postgres"), "-D", data)
}

// createData copies an empty cluster, which the runs in one sandbox share, and configures it.
func (d *driver) createData(n *runner.Node, data string) error {
	empty := n.Dir("..", "psql-empty")
	if _, err := os.Stat(empty); err != nil {
		err := n.Exec(nil, d.program("initdb"), "--no-sync", "--auth=trust", "--username="+user, "--locale=C", "--encoding=UTF8", "--wal-segsize=1", data)
		if err != nil {
			return err
		}
		if err := os.Rename(data, empty); err != nil {
			return err
		}
	}
	if err := n.Exec(nil, "cp", "-a", empty, data); err != nil {
		return err
	}
	p := d.params()
	settings := fmt.Sprintf(configuration, strings.ReplaceAll(p.DefaultTransactionIsolation, "-", " "), d.run.Wall(p.DeadlockTimeout).Milliseconds(),
		p.MaxPredLocksPerPage, d.run.Wall(p.LockTimeout).Milliseconds(), d.run.Wall(p.StatementTimeout).Milliseconds(), p.MaxPreparedTransactions)
	return errors.Join(
		os.WriteFile(filepath.Join(data, "postgresql.conf"), []byte(settings), 0o600),
		os.WriteFile(filepath.Join(data, "pg_hba.conf"), []byte("host all all samenet trust\n"), 0o600))
}

// loadSQL creates the table with its first rows.
func (d *driver) loadSQL() string {
	p := d.params()
	table := p.Schema()
	rows, _ := p.FirstRows() // the engine skips the rejected ones too
	sql := table.Create()
	for _, r := range rows {
		sql += fmt.Sprintf("; INSERT INTO %s VALUES (%s, %s)", table.Name, table.KeyLiteral(r.Key), table.Literal(r.Value, r.Text))
	}
	return sql
}
