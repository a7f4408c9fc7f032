package cluster_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/storage/localpg"
	"quorumlab/server/internal/storage/pgtest"
	"quorumlab/server/rooms"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/servertest/cluster"
	"quorumlab/server/servertest/cluster/clustertest"
)

// siteRole, in the environment, makes the test binary a site instead.
const siteRole = "QUORUMLAB_CLUSTER_SITE"

func TestMain(m *testing.M) {
	if text := os.Getenv(siteRole); text != "" {
		go func() { cluster.Orphaned(); os.Exit(1) }()
		var s site
		if err := json.Unmarshal([]byte(text), &s); err != nil {
			panic(err)
		}
		s.serve()
	}
	flag.Parse()
	os.Exit(m.Run())
}

// A site is a server of rooms.
type site struct {
	Addr     string
	Dir, URL string // where the logs are kept: one of them
}

func (s site) serve() {
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	h := rooms.New(rooms.Config{
		Journal: journal.Config{Dir: s.Dir, URL: s.URL, Log: log}, Protocol: all.Protocol, Log: log,
	})
	l, err := net.Listen("tcp", s.Addr)
	if err != nil {
		panic(err)
	}
	mux := http.NewServeMux()
	h.Route(mux)
	h.RouteAssignments(mux, func(work string) (assignments.Material, bool) { return assignments.Material{Work: work}, true })
	go func() { panic(http.Serve(l, mux)) }()
	for h.Ready() != nil {
		time.Sleep(time.Millisecond)
	}
	fmt.Println("ready")
	select {}
}

// start runs the test binary as a site.
func (s site) start(t *testing.T) *cluster.Process {
	t.Helper()
	text, err := json.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), siteRole+"="+string(text))
	cmd.Stderr = t.Output()
	p, err := cluster.Start(cmd, "ready")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Kill)
	return p
}

// A lab is three sites, and a PostgreSQL primary with a synchronous standby. Each site's URL lists both, through gates of its own.
type lab struct {
	t                *testing.T
	primary, standby *localpg.Server
	sites            []site
	servers          []*cluster.Process
	gates            [][]*cluster.Gate // by site
}

func newLab(t *testing.T) *lab {
	l := &lab{t: t, primary: pgtest.Server(t, pgtest.Synchronous)}
	l.standby = pgtest.Standby(t, l.primary)
	t.Cleanup(l.explain)
	for i := range 3 {
		var gates []*cluster.Gate
		var hosts []string
		for _, to := range []string{l.primary.Addr, l.standby.Addr} {
			gate, err := cluster.NewGate(to)
			l.check(err)
			t.Cleanup(func() { gate.Close() })
			gates, hosts = append(gates, gate), append(hosts, gate.Addr().String())
		}
		l.gates = append(l.gates, gates)
		l.sites = append(l.sites, site{Addr: clustertest.FreeAddress(t), URL: l.primary.URL("postgres", hosts...)})
		l.servers = append(l.servers, l.sites[i].start(t))
	}
	return l
}

func (l *lab) check(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

// explain shows the end of PostgreSQL's logs when a test has failed.
func (l *lab) explain() {
	if !l.t.Failed() {
		return
	}
	for _, server := range []*localpg.Server{l.primary, l.standby} {
		text, err := os.ReadFile(server.Log())
		lines := strings.SplitAfter(string(text), "\n")
		l.t.Logf("PostgreSQL at %s: %v\n%s", server.Addr, err, strings.Join(lines[max(0, len(lines)-40):], ""))
	}
}

// addresses are those of all sites, beginning with one.
func (l *lab) addresses(first int) (all []string) {
	for i := range l.sites {
		all = append(all, "http://"+l.sites[(first+i)%len(l.sites)].Addr)
	}
	return all
}
