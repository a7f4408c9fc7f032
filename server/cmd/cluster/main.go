// Command cluster starts three Quorumlab servers that share a local PostgreSQL, and says how to try them. Ctrl-C ends them all.
package main

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"

	"quorumlab/server/internal/storage/localpg"
	"quorumlab/server/servertest/cluster"
)

func main() {
	binary := flag.String("binary", "bin/quorumlab", "the quorumlab binary to run")
	port := flag.Int("port", 8080, "the port of the first server; the others use the next two")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, *binary, *port); err != nil {
		fmt.Fprintln(os.Stderr, "cluster:", err)
		os.Exit(1)
	}
}

const restartTime = 10 * time.Second

// A server is PostgreSQL or one of the Quorumlab servers.
type server struct {
	name, url string
	start     func() (process, error)
}

// A process is one run of a server.
type process struct {
	pid   int
	ended <-chan struct{}
	stop  func()
}

// postgres is the database, which is already running.
func postgres(db *localpg.Server) (server, process) {
	running := func() process { return process{db.PID(), db.Exited(), func() {}} } // run closes it after its clients
	return server{"postgres", db.Addr, func() (process, error) {
		if err := db.Start(); err != nil {
			return process{}, err
		}
		return running(), nil
	}}, running()
}

func quorumlab(binary, name string, port int, db *localpg.Server) server {
	addr := fmt.Sprint("localhost:", port)
	return server{name, "http://" + addr, func() (process, error) {
		path := filepath.Join(db.Dir(), name+".log")
		log, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
		if err != nil {
			return process{}, err
		}
		defer log.Close()                              // the process has its own
		url, password := db.URLAndPassword("postgres") // other users can read a command line
		cmd := exec.Command(binary, "serve", "--addr", addr, "--admin-addr", "", "--database", url)
		cmd.Env, cmd.Stderr = append(os.Environ(), "PGPASSWORD="+password), log
		p, err := cluster.Start(cmd, "Quorumlab is at")
		if err != nil {
			output, _ := os.ReadFile(path) // it only adds detail
			return process{}, fmt.Errorf("%w\n%s", err, output)
		}
		return process{p.Process.Pid, p.Ended(), p.Stop}, nil
	}}
}

// keep lets a server run until ctx ends, and restarts it whenever it exits.
func (s server) keep(ctx context.Context, p process) {
	for {
		select {
		case <-ctx.Done():
			p.stop()
			return
		case <-p.ended:
		}
		fmt.Printf("%s exited. Restarting it in %v.\n", s.name, restartTime)
		for p = (process{}); p.ended == nil; {
			select {
			case <-ctx.Done():
				return
			case <-time.After(restartTime):
			}
			var err error
			if p, err = s.start(); err != nil {
				fmt.Printf("%s failed to start: %v\n", s.name, err)
			}
		}
		fmt.Printf("%s restarted with PID %d.\n", s.name, p.pid)
	}
}

func run(ctx context.Context, binary string, port int) error {
	db, err := localpg.New()
	if err != nil {
		return err
	}
	defer db.Close()
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	keep := func(s server, p process) {
		running.Go(func() { s.keep(ctx, p) })
		fmt.Printf("  %-10s  %-21s  PID %d\n", s.name, s.url, p.pid)
	}
	keep(postgres(db))
	var urls []string
	for i := range 3 {
		s := quorumlab(binary, fmt.Sprint("quorumlab", i+1), port+i, db)
		p, err := s.start()
		if err != nil {
			return fmt.Errorf("%s failed to start (if its port is in use, try PORT=9000): %w", s.name, err)
		}
		keep(s, p)
		urls = append(urls, s.url)
	}
	if until(ctx, urls[len(urls)-1]+"/readyz") {
		explain(binary, db.Dir(), urls)
	}
	<-ctx.Done()
	fmt.Println()
	return nil
}

// until waits for an address to answer that all is well. It returns false when ctx has ended before.
func until(ctx context.Context, address string) bool {
	for ctx.Err() == nil {
		if r, err := http.Get(address); err == nil {
			r.Body.Close()
			if r.StatusCode == http.StatusOK {
				return true
			}
		}
		time.Sleep(100 * time.Millisecond)
	}
	return false
}

func explain(binary, dir string, urls []string) {
	anywhere := strings.Join(urls, ",")
	fmt.Printf(`
Ready. All 3 servers share the same rooms and classes. Open a room, then join it through a different server:

  %[1]s room open raft/leader-crash --as Ana --can act --do play --server %[2]s
  %[1]s room join CODE --as Ben --do 'crash n2' --server %[3]s

Now kill a Quorumlab server (kill -9) or pause it (kill -STOP, then kill -CONT): the room continues on the others. Kill PostgreSQL
(kill -QUIT): the room waits for it. No acknowledged action is lost, and a killed process restarts after %[4]v.
Logs are in %[5]s. Press Ctrl-C to stop the cluster and delete its data.
`, binary, anywhere, strings.Join(append(urls[1:], urls[0]), ","), restartTime, dir)
}
