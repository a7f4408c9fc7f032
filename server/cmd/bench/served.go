package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"os"
	"os/exec"
	"runtime/debug"
	"strings"
	"syscall"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/all"
	"quorumlab/server/rooms"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/servertest/cluster"
)

// What a server has used so far.
type used struct {
	CPU    int64 // ns
	Memory int64 // bytes that the system counts as the process's own, once what is free was given back
}

// serveForLoad is a process of its own: a server of rooms whose logs are in dir, or, without one, a bare hub.
func serveForLoad(dir string) error {
	go func() { cluster.Orphaned(); os.Exit(1) }()
	mux := http.NewServeMux()
	if dir == "-" {
		mux.Handle("/ws", &hub{all: map[*websocket.Conn]chan *websocket.PreparedMessage{}})
	} else {
		log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
		h := rooms.New(rooms.Config{
			Journal: journal.Config{Dir: dir, Log: log}, Protocol: all.Protocol, Log: log,
			Proxies: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, // each client says where it comes from
		})
		for h.Ready() != nil {
			time.Sleep(time.Millisecond)
		}
		h.Route(mux)
	}
	mux.HandleFunc("/used", func(w http.ResponseWriter, r *http.Request) {
		if r.FormValue("memory") != "" {
			debug.FreeOSMemory()
		}
		_ = json.NewEncoder(w).Encode(usedNow())
	})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	fmt.Println("at", l.Addr())
	return http.Serve(l, mux)
}

func usedNow() (u used) {
	var r syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &r)
	u.CPU = r.Utime.Nano() + r.Stime.Nano()
	u.Memory = residentBytes("self")
	return u
}

// A served is such a process, as the one that loads it sees it.
type served struct {
	*cluster.Process
	addr string
}

func startServed(dir string) (served, error) {
	self, err := os.Executable()
	if err != nil {
		return served{}, err
	}
	cmd := exec.Command(self, "-serve", dir)
	cmd.Stderr = os.Stderr
	p, err := cluster.Start(cmd, "at ")
	if err != nil {
		return served{}, err
	}
	return served{p, strings.TrimSpace(strings.TrimPrefix(p.Said, "at "))}, nil
}

func (s served) used(memory string) (u used, err error) {
	r, err := http.Get("http://" + s.addr + "/used?memory=" + memory)
	if err != nil {
		return u, err
	}
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	if err != nil {
		return u, err
	}
	return u, json.Unmarshal(text, &u)
}
