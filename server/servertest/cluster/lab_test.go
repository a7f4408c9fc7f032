package cluster

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"quorumlab/protocols/all"
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms"
	"quorumlab/server/rooms/journal"
)

// memberRole and siteRole, in the environment, make the test binary one of the servers instead.
const (
	memberRole = "QUORUMLAB_CLUSTER_MEMBER"
	siteRole   = "QUORUMLAB_CLUSTER_SITE"
)

func TestMain(m *testing.M) {
	if text := os.Getenv(memberRole); text != "" {
		log.Fatalln("a NATS server has ended:", Run(context.Background(), text))
	}
	if text := os.Getenv(siteRole); text != "" {
		go func() { Orphaned(); os.Exit(1) }()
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
	Replicas int
}

func (s site) serve() {
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	h := rooms.New(rooms.Config{
		Journal: journal.Config{Dir: s.Dir, URL: s.URL, Replicas: s.Replicas, Log: log}, Protocol: all.Protocol, Log: log,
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

// role runs the test binary as one of the servers.
func role(t *testing.T, name string, what any) *Process {
	t.Helper()
	text, err := json.Marshal(what)
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), name+"="+string(text))
	cmd.Stderr = t.Output()
	p, err := Start(cmd, "ready")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Kill)
	return p
}

// A lab is three NATS servers, whose ways to each other have gates, and three sites.
type lab struct {
	t       *testing.T
	members []Member
	nats    []*Process
	gates   Gates
	sites   []site
	servers []*Process
}

func newLab(t *testing.T) *lab {
	members, err := Members(3, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	gates, err := Between(members)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(gates.Close)
	l := &lab{t: t, members: members, gates: gates}
	t.Cleanup(l.explain)
	var urls []string
	for _, m := range members {
		l.nats = append(l.nats, role(t, memberRole, m))
		urls = append(urls, m.URL())
	}
	addrs, err := Free(3)
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range addrs {
		l.sites = append(l.sites, site{Addr: a, URL: strings.Join(urls, ","), Replicas: 3})
		l.servers = append(l.servers, role(t, siteRole, l.sites[len(l.sites)-1]))
	}
	return l
}

// explain shows what the NATS servers have said last, when a test has failed.
func (l *lab) explain() {
	for i := 0; l.t.Failed() && i < len(l.members); i++ {
		text, err := os.ReadFile(l.members[i].Dir + ".log")
		lines := strings.SplitAfter(string(text), "\n")
		l.t.Logf("%s at %s, %s for the others: %v\n%s", l.members[i].Name, l.members[i].Addr, l.members[i].Peers, err, strings.Join(lines[max(0, len(lines)-60):], ""))
	}
}

// addresses are those of all sites, beginning with one.
func (l *lab) addresses(first int) (all []string) {
	for i := range l.sites {
		all = append(all, "http://"+l.sites[(first+i)%len(l.sites)].Addr)
	}
	return all
}

// leader is the NATS server that leads the logs' stream.
func (l *lab) leader() int {
	var urls []string
	for _, m := range l.members {
		urls = append(urls, m.URL())
	}
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		c, err := nats.Connect(strings.Join(urls, ","))
		if err != nil {
			continue
		}
		name := leading(c)
		c.Close()
		for i, m := range l.members {
			if m.Name == name {
				return i
			}
		}
	}
	l.t.Fatal("nobody has led the logs' stream for a minute")
	return 0
}

func leading(c *nats.Conn) string {
	js, err := jetstream.New(c)
	if err != nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	s, err := js.Stream(ctx, "QL")
	if err != nil || s.CachedInfo().Cluster == nil {
		return ""
	}
	return s.CachedInfo().Cluster.Leader
}

// What can happen. Each does it to a server, and returns how it is undone.

func (l *lab) killSite(i int) (undo func()) {
	l.servers[i].Kill()
	return func() { l.servers[i] = role(l.t, siteRole, l.sites[i]) }
}

func (l *lab) killMember(i int) (undo func()) {
	l.nats[i].Kill()
	return func() { l.nats[i] = role(l.t, memberRole, l.members[i]) }
}

func (l *lab) freezeMember(i int) (undo func()) {
	_ = l.nats[i].Process.Signal(syscall.SIGSTOP)
	return func() { _ = l.nats[i].Process.Signal(syscall.SIGCONT) }
}

// cutOff parts a NATS server from the others. Its clients still reach it.
func (l *lab) cutOff(i int) (undo func()) {
	l.gates.Part(i, true)
	return func() { l.gates.Part(i, false) }
}
