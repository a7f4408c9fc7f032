// Command cluster shows what several servers of the same rooms are good for: it starts three NATS servers, which keep the rooms'
// logs together, and three of quorumlab, each in a process of its own on this machine, and says how to look. Ctrl-C ends them all.
package main

import (
	"context"
	"encoding/json"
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

	"quorumlab/server/servertest/cluster"
)

func main() {
	binary := flag.String("binary", "bin/quorumlab", "the quorumlab binary to run")
	port := flag.Int("port", 8080, "the port of the first server; the others use the next two")
	member := flag.String("member", "", "run a single NATS server with this JSON configuration")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	var err error
	if *member != "" {
		err = cluster.Run(ctx, *member)
	} else {
		err = run(ctx, *binary, *port)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "cluster:", err)
		os.Exit(1)
	}
}

// A server is one of those that are started.
type server struct {
	name, url string
	ready     string // how the line begins by which it says that it listens
	log       string // the file for its standard error
	command   []string
}

func (s server) start() (*cluster.Process, error) {
	log, err := os.OpenFile(s.log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	defer log.Close() // the process has its own
	cmd := exec.Command(s.command[0], s.command[1:]...)
	cmd.Stderr = log
	return cluster.Start(cmd, s.ready)
}

// keep lets a server run until ctx ends, and starts it again when somebody has ended it.
func (s server) keep(ctx context.Context, p *cluster.Process) {
	for {
		select {
		case <-ctx.Done():
			p.Stop()
			return
		case <-p.Ended():
		}
		fmt.Printf("%s exited. Restarting it in %v.\n", s.name, restartTime)
		for p = nil; p == nil; {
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
		fmt.Printf("%s restarted with PID %d.\n", s.name, p.Process.Pid)
	}
}

const restartTime = 10 * time.Second

func run(ctx context.Context, binary string, port int) error {
	dir, err := os.MkdirTemp("", "quorumlab-cluster-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	all, err := servers(dir, binary, port)
	if err != nil {
		return err
	}
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for _, s := range all {
		p, err := s.start()
		if err != nil {
			return fmt.Errorf("%s failed to start (if its port is in use, try PORT=9000): %w", s.name, err)
		}
		running.Go(func() { s.keep(ctx, p) })
		fmt.Printf("  %-10s  %-27s  PID %d\n", s.name, s.url, p.Process.Pid)
	}
	fmt.Println("\nWaiting for the NATS servers to elect a leader…")
	if until(ctx, all[len(all)-1].url+"/readyz") {
		explain(binary, dir, all[3:])
	}
	<-ctx.Done()
	fmt.Println()
	return nil
}

// servers are three that keep the logs, and then three that serve the rooms.
func servers(dir, binary string, port int) (all []server, err error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	members, err := cluster.Members(3, dir)
	if err != nil {
		return nil, err
	}
	var logs []string
	for _, m := range members {
		text, err := json.Marshal(m)
		if err != nil {
			return nil, err
		}
		logs = append(logs, m.URL())
		all = append(all, server{m.Name, m.URL(), "ready", m.Dir + ".log", []string{self, "-member", string(text)}})
	}
	for i := range 3 {
		addr := fmt.Sprintf("localhost:%d", port+i)
		name := fmt.Sprint("quorumlab", i+1)
		all = append(all, server{name, "http://" + addr, "Quorumlab is at", filepath.Join(dir, name+".log"), []string{
			binary, "serve", "--addr", addr, "--admin-addr", "", "--nats", strings.Join(logs, ","), "--replicas", "3",
		}})
	}
	return all, nil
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

func explain(binary, dir string, sites []server) {
	var urls []string
	for _, s := range sites {
		urls = append(urls, s.url)
	}
	anywhere := strings.Join(urls, ",")
	fmt.Printf(`Ready. All 3 servers share the same rooms. Open a room, then join it through a different server:

  %[1]s room open raft/leader-crash --as Ana --can act --do play --server %[2]s
  %[1]s room join CODE --as Ben --do 'crash n2' --server %[3]s

Now kill one of the processes above (kill -9) or pause it (kill -STOP, then kill -CONT). The room continues, and no acknowledged
action is lost. A killed process restarts after %[4]v. Logs are in %[5]s. Press Ctrl-C to stop the cluster.
`, binary, anywhere, strings.Join(append(urls[1:], urls[0]), ","), restartTime, dir)
}
