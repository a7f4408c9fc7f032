package rooms

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms/journal"
)

// courseRole holds a courseConfig as JSON, and makes the test binary that server.
const courseRole = "QUORUMLAB_COURSE_SERVER"

const adminSecret = "the secret"

type courseConfig struct {
	Dir, Addr string
	KeepWork  time.Duration
	Now       time.Time
}

// A tick sets a course server's clock and adds to its uptime. Both stand still in between.
type tick struct {
	Now    time.Time
	Uptime time.Duration
}

func serveCourse(role string) {
	var c courseConfig
	if err := json.Unmarshal([]byte(role), &c); err != nil {
		panic(err)
	}
	interrupted := make(chan os.Signal, 1)
	signal.Notify(interrupted, os.Interrupt)
	var now, running atomic.Int64
	now.Store(c.Now.UnixNano())
	log := slog.New(slog.NewTextHandler(os.Stderr, nil))
	h := newWithClocks(
		Config{Journal: journal.Config{Dir: c.Dir, Log: log}, Protocol: all.Protocol, Log: log, KeepWork: c.KeepWork, AdminSecret: adminSecret},
		func() time.Time { return time.Unix(0, now.Load()) }, func() time.Duration { return time.Duration(running.Load()) })
	mux := http.NewServeMux()
	h.Route(mux)
	h.RouteAssignments(mux, echoLab)
	mux.Handle("/admin/", h.AdminHandler())
	mux.HandleFunc("POST /open", func(w http.ResponseWriter, _ *http.Request) {
		<-h.tried
		fmt.Fprint(w, strconv.FormatBool(h.open() == nil))
	})
	mux.HandleFunc("POST /tick", func(w http.ResponseWriter, r *http.Request) {
		var t tick
		if err := json.NewDecoder(r.Body).Decode(&t); err != nil {
			panic(err)
		}
		h.sweeping.Lock()
		now.Store(t.Now.UnixNano())
		running.Add(int64(t.Uptime))
		h.sweeping.Unlock()
		if err := h.sweepAll(); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	go func() { panic(http.ListenAndServe(c.Addr, mux)) }()
	<-interrupted
	h.Close()
	os.Exit(0)
}

// A courseServer is a process that serves one data directory.
type courseServer struct {
	courseConfig
	t       *testing.T
	wrapper []string  // a command that runs the server
	process *exec.Cmd // nil while stopped
	log     *logBuffer
	client  *http.Client
}

func (s *courseServer) launch() {
	s.log, s.client = new(logBuffer), &http.Client{Transport: &http.Transport{}, Timeout: 2 * time.Minute}
	command := append(s.wrapper, os.Args[0])
	s.process = exec.Command(command[0], command[1:]...)
	s.process.Env = append(os.Environ(), courseRole+"="+jsonOf(s.courseConfig), "GORACE=atexit_sleep_ms=0 halt_on_error=1")
	s.process.Stderr = s.log
	s.must(s.process.Start())
}

// start reports whether the store opens.
func (s *courseServer) start() (opened bool) {
	s.launch()
	(&site{t: s.t}).until("the server answers", func() bool {
		status, _ := s.post("/open", nil, &opened)
		return status == http.StatusOK
	})
	return opened
}

func (s *courseServer) stop(how os.Signal) {
	if s.process == nil {
		return
	}
	s.must(s.process.Process.Signal(how))
	err := s.process.Wait()
	s.process = nil
	if how != os.Kill {
		s.must(err)
	}
}

func (s *courseServer) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// post returns the status 0 if there is no answer. It decodes a successful answer, unless into is nil.
func (s *courseServer) post(path string, request, into any) (status int, body string) {
	response, err := s.client.Post("http://"+s.Addr+path, "application/json", bytes.NewBufferString(jsonOf(request)))
	if err != nil {
		return 0, err.Error()
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err == nil && into != nil && response.StatusCode == http.StatusOK {
		err = json.Unmarshal(text, into)
	}
	if err != nil {
		return 0, err.Error()
	}
	return response.StatusCode, string(text)
}

func (s *courseServer) expect(want int, path string, request, into any) string {
	s.t.Helper()
	status, body := s.post(path, request, into)
	if status != want {
		s.t.Fatalf("%s %.200s: got %d %.300s, want %d", path, jsonOf(request), status, body, want)
	}
	return body
}

func (s *courseServer) access() admin.Access {
	return admin.Access{Address: s.Addr, Secret: adminSecret}
}

func (s *courseServer) administer(verb string, r admin.Request) admin.Item {
	s.t.Helper()
	item, err := admin.Call[admin.Item](s.t.Context(), s.access(), verb, r)
	s.must(err)
	return item
}
