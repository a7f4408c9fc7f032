// Package localpg runs an installed PostgreSQL for `make cluster` and for tests.
//
// A server has a temporary directory and a random password, and listens only on the loopback interface. It ends, and its directory is
// removed, when the program that started it ends in any way.
package localpg

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"quorumlab/server/internal/storage/disk"
	"quorumlab/server/servertest/cluster"
)

// baseSettings keep a server small. They leave every durability setting at its default.
const baseSettings = `listen_addresses = '127.0.0.1'
unix_socket_directories = ''
dynamic_shared_memory_type = mmap
shared_buffers = 32MB
max_connections = 400
jit = off
log_checkpoints = off
wal_keep_size = 128MB
wal_retrieve_retry_interval = 100ms
`

const (
	superuser = "quorumlab"
	startTime = time.Minute
)

// A Server is one PostgreSQL instance. Addr, URL, Exec and Set are safe for concurrent use; its other methods are not.
type Server struct {
	Addr string // host:port, the same after a restart

	bin      string // the folder of PostgreSQL's programs
	dir      string
	password string
	janitor  *janitor
	process  *os.Process // nil while the server is down
	exited   chan struct{}
	frozen   []int
}

// New creates a server and starts it. Each setting is a line of postgresql.conf.
func New(settings ...string) (*Server, error) {
	return create(rand.Text(), func(s *Server) error {
		file := filepath.Join(s.dir, "password")
		if err := s.WriteFile(file, []byte(s.password)); err != nil {
			return err
		}
		err := s.run("initdb", "--no-sync", "--auth=scram-sha-256", "--username="+superuser, "--pwfile="+file,
			"--locale=C", "--encoding=UTF8", "--wal-segsize=1", s.data())
		if err != nil {
			return err
		}
		return s.WriteFile(filepath.Join(s.data(), "postgresql.conf"), []byte(baseSettings+strings.Join(settings, "\n")))
	})
}

// Standby starts a streaming replica of s, with the same settings. It is synchronous if synchronous_standby_names matches "standby".
func (s *Server) Standby() (*Server, error) {
	return create(s.password, func(standby *Server) error { return standby.copyFrom(s) })
}

// Rejoin replaces the data of a former primary with that of the new one, and starts it as a standby.
func (s *Server) Rejoin(primary *Server) error {
	s.Kill()
	if err := os.RemoveAll(s.data()); err != nil {
		return err
	}
	if err := s.copyFrom(primary); err != nil {
		return err
	}
	return s.Start()
}

func (s *Server) copyFrom(primary *Server) error {
	return s.run("pg_basebackup", "--no-sync", "--checkpoint=fast", "--write-recovery-conf", "--pgdata="+s.data(),
		"--dbname=postgres://"+superuser+"@"+primary.Addr+"/postgres?sslmode=disable&application_name=standby")
}

// create starts a server on the data directory that fill makes.
func create(password string, fill func(*Server) error) (_ *Server, err error) {
	bin, err := Find()
	if err != nil {
		return nil, err
	}
	addrs, err := cluster.Free(1)
	if err != nil {
		return nil, err
	}
	s := &Server{Addr: addrs[0], bin: bin, password: password}
	if s.dir, err = os.MkdirTemp(tempDir(), "quorumlab-postgres-"); err != nil {
		return nil, err
	}
	if s.janitor, err = startJanitor(s.dir); err != nil {
		return nil, errors.Join(err, os.Remove(s.dir))
	}
	defer func() {
		if err != nil {
			s.Close()
		}
	}()
	if err := handOver(s.dir); err != nil {
		return nil, err
	}
	if err := fill(s); err != nil {
		return nil, err
	}
	return s, s.Start()
}

// tempDir prefers Linux's file system in memory, where syncs cost nothing, unless it is small or TMPDIR is set.
func tempDir() string {
	const memory = "/dev/shm"
	if free, _ := disk.Free(memory); free > 4<<30 && os.Getenv("TMPDIR") == "" {
		return memory
	}
	return os.TempDir()
}

// Dir is the server's temporary directory. The data directory is its folder "data".
func (s *Server) Dir() string { return s.dir }

// Log is the file with the server's output.
func (s *Server) Log() string { return filepath.Join(s.dir, "postgres.log") }

func (s *Server) data() string { return filepath.Join(s.dir, "data") }

// WriteFile writes a file that only the server's user can read.
func (s *Server) WriteFile(path string, content []byte) error {
	if err := os.WriteFile(path, content, 0o600); err != nil {
		return err
	}
	return handOver(path)
}

// Mkdir makes a directory that belongs to the server's user.
func (s *Server) Mkdir(path string) error {
	if err := os.Mkdir(path, 0o700); err != nil {
		return err
	}
	return handOver(path)
}

// URL connects to a database as the superuser. Any addrs replace the server's own, as for a proxy or a list of hosts.
func (s *Server) URL(database string, addrs ...string) string {
	if len(addrs) == 0 {
		addrs = []string{s.Addr}
	}
	return fmt.Sprintf("postgres://%s:%s@%s/%s?sslmode=disable", superuser, s.password, strings.Join(addrs, ","), database)
}

// URLAndPassword is like [Server.URL], but keeps the password out of the URL.
func (s *Server) URLAndPassword(database string) (url, password string) {
	return strings.Replace(s.URL(database), ":"+s.password, "", 1), s.password
}

// Exec runs SQL in one of the server's databases, as the function [Exec] does.
func (s *Server) Exec(ctx context.Context, database, sql string) (string, error) {
	return Exec(ctx, s.URL(database), sql)
}

// Exec runs SQL on a new connection, and returns the first value of the last result, or "" if that has no rows.
func Exec(ctx context.Context, url, sql string) (string, error) {
	conn, err := pgconn.Connect(ctx, url)
	if err != nil {
		return "", err
	}
	defer conn.Close(ctx)
	results, err := conn.Exec(ctx, sql).ReadAll()
	if err != nil || len(results) == 0 || len(results[len(results)-1].Rows) == 0 {
		return "", err
	}
	return string(results[len(results)-1].Rows[0][0]), nil
}

func (s *Server) command(program string, args ...string) (*exec.Cmd, error) {
	cmd := exec.Command(filepath.Join(s.bin, program), args...)
	// The caller's PGPORT, PGOPTIONS and the like are meant for another server. On macOS, PostgreSQL needs a locale.
	cmd.Dir, cmd.Env = s.dir, []string{"PATH=" + os.Getenv("PATH"), "LC_ALL=C", "PGPASSWORD=" + s.password}
	return cmd, unprivileged(cmd)
}

func (s *Server) run(program string, args ...string) error {
	cmd, err := s.command(program, args...)
	if err != nil {
		return err
	}
	out, err := cmd.CombinedOutput()
	if errors.Is(err, os.ErrPermission) {
		return fmt.Errorf("%w; under root, PostgreSQL runs as the user nobody, who needs access to %s and %s", err, s.bin, s.dir)
	} else if err != nil {
		return fmt.Errorf("%s: %w\n%s", program, err, out)
	}
	return nil
}

// Start starts a server that is down, and waits until it accepts connections.
func (s *Server) Start() error {
	_, port, _ := net.SplitHostPort(s.Addr) // Free returns valid addresses
	cmd, err := s.command("postgres", "-D", s.data(), "-p", port)
	if err != nil {
		return err
	}
	log, err := os.OpenFile(s.Log(), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer log.Close() // the process has its own
	cmd.Stderr = log
	if err := cmd.Start(); err != nil {
		return err
	}
	exited := make(chan struct{})
	s.process, s.exited = cmd.Process, exited
	s.janitor.watch(cmd.Process.Pid)
	go func() {
		_ = cmd.Wait() // it usually ends by a signal
		close(exited)
	}()
	ctx, cancel := context.WithTimeout(context.Background(), startTime)
	defer cancel()
	for {
		_, err := s.Exec(ctx, "postgres", "SELECT 1")
		if err == nil {
			return nil
		}
		select {
		case <-time.After(20 * time.Millisecond):
			continue
		case <-exited:
		case <-ctx.Done():
		}
		s.Kill()
		output, _ := os.ReadFile(s.Log()) // it only adds detail
		return fmt.Errorf("PostgreSQL did not start: %w\n%s", err, output[max(0, len(output)-2000):])
	}
}

// PID is the process ID of a running server.
func (s *Server) PID() int { return s.process.Pid }

// Exited is closed when the process that Start last started is gone.
func (s *Server) Exited() <-chan struct{} { return s.exited }

// Promote makes a standby the primary, and waits until it accepts writes.
func (s *Server) Promote() error { return s.run("pg_ctl", "promote", "--wait", "--pgdata="+s.data()) }

// Set changes a setting, and returns once new connections have it. The value is as SHOW prints it.
func (s *Server) Set(ctx context.Context, name, value string) error {
	if _, err := s.Exec(ctx, "postgres", fmt.Sprintf("ALTER SYSTEM SET %s = '%s'", name, value)); err != nil {
		return err
	}
	for {
		got, err := s.Exec(ctx, "postgres", "SELECT pg_reload_conf(); SHOW "+name)
		if got == value || err != nil {
			return err
		}
	}
}

// Close kills the server and removes its directory.
func (s *Server) Close() {
	s.Kill()
	s.janitor.finish()
}
