package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"golang.org/x/sys/unix"
)

// settings keep the server small and idle. log_lock_waits makes a backend tell its client when its deadlock check has found no cycle.
const settings = `listen_addresses = ''
shared_buffers = 4MB
dynamic_shared_memory_type = mmap
fsync = off
autovacuum = off
jit = off
max_prepared_transactions = 10
deadlock_timeout = 25ms
log_lock_waits = on
client_min_messages = log
log_min_messages = fatal
`

// A server is a PostgreSQL cluster in a temporary directory. It listens only on a Unix socket in that directory.
type server struct {
	bin     string
	dir     string
	turns   bool // see takeTurns
	process *exec.Cmd
	exited  chan struct{}
}

// command prepares a program that ends with this one. PostgreSQL refuses to run as root, so root gets another ID in a user namespace.
func command(program string, args ...string) *exec.Cmd {
	c := exec.Command(program, args...)
	c.Stderr, c.SysProcAttr = os.Stderr, &syscall.SysProcAttr{Pdeathsig: syscall.SIGQUIT}
	if os.Getuid() == 0 {
		c.SysProcAttr.Cloneflags = syscall.CLONE_NEWUSER
		c.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{ContainerID: 1000, HostID: 0, Size: 1}}
		c.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{ContainerID: 1000, HostID: os.Getgid(), Size: 1}}
	}
	return c
}

// takeTurns puts the postmaster, and so its future backends, on one CPU, where a process that wakes does not preempt the running one.
// Backends that are released together then rarely overlap, however busy the machine is.
func takeTurns(pid int) error {
	var allowed, one unix.CPUSet
	if err := unix.SchedGetaffinity(pid, &allowed); err != nil {
		return err
	}
	for cpu, skip := 0, rand.IntN(allowed.Count()); one.Count() == 0; cpu++ {
		if allowed.IsSet(cpu) {
			if skip--; skip < 0 {
				one.Set(cpu)
			}
		}
	}
	policy, err := unix.SchedGetAttr(pid, 0)
	if err != nil {
		return err
	}
	policy.Policy = unix.SCHED_BATCH
	return errors.Join(unix.SchedSetaffinity(pid, &one), unix.SchedSetAttr(pid, policy, 0))
}

func startServer(ctx context.Context, bin, extraSettings string, turns bool) (*server, error) {
	dir, err := os.MkdirTemp("", "interleave")
	if err != nil {
		return nil, err
	}
	s := &server{bin: bin, dir: dir, turns: turns}
	if err := s.create(ctx, extraSettings); err != nil {
		s.stop()
		return nil, fmt.Errorf("starting PostgreSQL: %w", err)
	}
	return s, nil
}

func (s *server) create(ctx context.Context, extraSettings string) error {
	data := filepath.Join(s.dir, "data")
	if err := command(filepath.Join(s.bin, "initdb"), "--no-sync", "--auth=trust", "--username=quorumlab", "--locale=C", data).Run(); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(data, "postgresql.conf"), []byte(settings+extraSettings), 0o600); err != nil {
		return err
	}
	return s.start(ctx)
}

func (s *server) start(ctx context.Context) error {
	process := command(filepath.Join(s.bin, "postgres"), "-D", filepath.Join(s.dir, "data"), "-k", s.dir, "-p", "5432")
	process.Stderr = nil // it would repeat each lock wait
	if err := process.Start(); err != nil {
		return err
	}
	s.process, s.exited = process, make(chan struct{})
	go func() {
		_ = process.Wait() // it ends by a signal
		close(s.exited)
	}()
	if s.turns {
		if err := takeTurns(process.Process.Pid); err != nil {
			return err
		}
	}
	for {
		conn, err := s.connect(ctx, nil)
		if err == nil {
			return conn.Close(ctx)
		}
		select {
		case <-time.After(50 * time.Millisecond):
		case <-s.exited:
			return errors.New(process.ProcessState.String())
		case <-ctx.Done():
			return err
		}
	}
}

func (s *server) connect(ctx context.Context, onNotice pgconn.NoticeHandler) (*pgconn.PgConn, error) {
	config, err := pgconn.ParseConfig("dbname=postgres user=quorumlab port=5432 host='" + s.dir + "'")
	if err != nil {
		return nil, err
	}
	config.OnNotice = onNotice
	return pgconn.ConnectConfig(ctx, config)
}

// crash is an immediate shutdown: every process exits without aborting its transaction, and the next start recovers from the WAL.
func (s *server) crash() {
	if s.process != nil {
		_ = s.process.Process.Signal(syscall.SIGQUIT) // it may have exited already
		<-s.exited
	}
}

func (s *server) stop() {
	s.crash()
	_ = os.RemoveAll(s.dir) // it is temporary anyway
}
