// Command interleave runs random interleavings of transactions on a scratch PostgreSQL 15 server, and records every response. It shares
// no code with the transactions engine. Package protocols/models/transactions/internal/recorded describes the format, and replays it.
//
// # Method
//
// Two fifths of the runs are serializable. A fifth each use read committed, repeatable read and mixed levels. The comparison includes
// row order and whole error messages. It omits a deadlock's DETAIL, an xmax that is a MultiXact ID, and transaction IDs after a crash.
//
// The model's rules were fitted to tuning.txt.gz and the batches from the seeds 5000000 and 5100000, among others, so don't measure its
// agreement on those.
//
//   - Blocking. The recorder sends the next statement only when each busy backend has reported that its deadlock check found no cycle,
//     and pg_locks shows that it still waits for that lock.
//   - Timeouts. A 5 ms lock_timeout expires before the next statement. A 600 ms one may stay pending while other sessions go on, and
//     expires when the recorder sleeps. If it expires at any other time, the run is recorded again.
//   - Races. Backends that are released together race in PostgreSQL, so the replay accepts any order of their wake-ups and timers.
//   - Overlap. The model runs released statements one at a time, and PostgreSQL can overlap them, or overlap one with the end of the
//     commit that released it. The recorder therefore makes a server's backends take turns on one CPU; -overlap turns that off. The
//     basic and outbox batches were recorded with overlap. With it, expect up to about one run in 1,500 to differ.
//   - Query plans. SSI's false positives depend on the plan. The recorder's planner settings make = or IN on the whole key use the index,
//     and any other statement scan the table, as the model does. For the same reason, it adds + 0 to a key column in a range, in a
//     condition on part of the key, and in an ORDER BY without a condition on the key.
//
// # Workloads
//
//	basic          one table of six keys, with IN, conditions, aggregates and FOR UPDATE
//	outbox         basic, with LIMIT, SKIP LOCKED, ON CONFLICT and RETURNING
//	tables         created tables with various keys, INSERT … SELECT, GROUP BY, NULLs and constraints
//	key-updates    tables, with primary key updates and row locks
//	xmin-xmax      tables, with xmin, xmax and txid_current()
//	row-locks      basic, with all four lock modes, NOWAIT and SKIP LOCKED
//	savepoints     basic, with lock modes and nested savepoints
//	lock-timeout   basic, with lock modes and timeouts below and above deadlock_timeout
//	prepared       basic, with lock modes, PREPARE TRANSACTION and crashes
//	mixed          tables and the previous four together, with xmin in the runs that can't crash
//
// # Known differences
//
//   - Seed 6400859: a doomed transaction goes on after ROLLBACK TO, and reads a deleted key. In PostgreSQL an earlier
//     scan has marked the index entry as dead, so the read succeeds. The model visits the dead version, and fails with
//     40001.
//   - Seed 6600728: a recovered prepared transaction commits, which makes a read-only transaction's snapshot safe. The
//     model has no safe snapshots, and fails a later read with 40001.
//   - Seed 6601344: a serializable FOR UPDATE wakes second, and waits for the row's next version before it can fail
//     with 40001. In the model it fails at once, as if it had woken first.
//   - Seed 6601821: three waiters queue for one row's tuple lock, which puts one more of them in a deadlock. In the
//     model, exclusive waiters wait directly for the row's locker, so there are two victims, not three.
package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"quorumlab/protocols/realtest/internal/drivers/postgresql"
	"quorumlab/protocols/realtest/internal/tools"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "interleave:", err)
		os.Exit(1)
	}
}

func run() error {
	seed := flag.Uint64("seed", uint64(time.Now().Unix())*100_000, "seed of the first run; the default comes from the clock")
	runs := flag.Int("runs", 5000, "interleavings to record")
	name := flag.String("workload", "basic", "the SQL to use: "+strings.Join(sortedKeys(workloads), ", "))
	script := flag.String("script", "", "record the statements in this file instead, with PostgreSQL's default planner settings")
	servers := flag.Int("servers", 1, "servers that record at the same time")
	overlap := flag.Bool("overlap", false, "let a server's backends run on all CPUs, instead of taking turns on one")
	output := flag.String("o", "", "file to write, compressed with gzip")
	toolsDir := flag.String("tools", filepath.Join("..", "..", "build", "real", "tools"), "directory in which to install PostgreSQL")
	flag.Parse()
	f, known := workloads[*name]
	if *output == "" || *runs < 1 || *servers < 1 || !known || flag.NArg() > 0 {
		return fmt.Errorf("usage: interleave -o FILE.txt.gz [-seed N] [-runs N] [-servers N] [-overlap] [-script FILE | -workload %s], with at least one run and server",
			strings.Join(sortedKeys(workloads), "|"))
	}
	j := job{runs: *runs, settings: planSettings,
		prepare: func(ctx context.Context, r *recorder) error { return r.prepareFor(ctx, f) },
		record:  func(ctx context.Context, r *recorder, i int) error { return r.recordRandom(ctx, *seed+uint64(i), f) },
	}
	source := fmt.Sprintf("the %s workload, from seed %d", *name, *seed)
	if *script != "" {
		text, err := os.ReadFile(*script)
		if err != nil {
			return err
		}
		scripts := splitScript(string(text))
		j, source = job{runs: len(scripts), record: func(ctx context.Context, r *recorder, i int) error { return r.recordScript(ctx, scripts[i]) }}, *script
	}
	j.overlap = *overlap
	dir, err := filepath.Abs(*toolsDir)
	if err != nil {
		return err
	}
	installation, err := postgresql.Install15(tools.Dir(dir))
	if err != nil {
		return err
	}
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer cancel()
	texts, err := j.run(ctx, installation.Path, *servers)
	if err != nil {
		return err
	}
	fmt.Printf("Recorded %d runs of %s, on %s.\n", j.runs, source, installation.Program)
	return writeCompressed(*output, []byte("# "+installation.Program+"\n"+strings.Join(texts, "")))
}

func writeCompressed(name string, text []byte) error {
	var file bytes.Buffer
	w, _ := gzip.NewWriterLevel(&file, gzip.BestCompression) // the level is valid
	_, err := w.Write(text)
	if err := errors.Join(err, w.Close()); err != nil {
		return err
	}
	return os.WriteFile(name, file.Bytes(), 0o644)
}
