package rooms

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/internal/storage/roomload"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
	"quorumlab/server/servertest/cluster/clustertest"
)

var kills = flag.Int("kills", 3, "how often the server is killed while people act")

// victimDir and victimAddr make the test binary a victim: a server of the rooms in that directory, until it is killed.
const (
	victimDir  = "QUORUMLAB_ROOMS_VICTIM"
	victimAddr = "QUORUMLAB_ROOMS_ADDRESS"
)

func TestMain(m *testing.M) {
	if dir := os.Getenv(victimDir); dir != "" {
		suffer(dir, os.Getenv(victimAddr))
	}
	if role := os.Getenv(courseRole); role != "" {
		serveCourse(role)
	}
	os.Exit(m.Run())
}

func suffer(dir, addr string) {
	log := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	h := New(Config{Journal: journal.Config{Dir: dir, Log: log}, Protocol: all.Protocol, Log: log})
	for h.Ready() != nil {
		time.Sleep(time.Millisecond)
	}
	l, err := net.Listen("tcp", addr)
	if err != nil {
		panic(err)
	}
	mux := http.NewServeMux()
	h.Route(mux)
	h.RouteAssignments(mux, echoLab)
	mux.HandleFunc("POST /victim/{room}/gone/{p}", h.backdate)
	fmt.Println("listening")
	panic(http.Serve(l, mux))
}

// start runs a victim until the function that it returns kills it.
func start(t *testing.T, dir, addr string) (kill func()) {
	t.Helper()
	victim := exec.Command(os.Args[0])
	victim.Env = append(os.Environ(), victimDir+"="+dir, victimAddr+"="+addr)
	victim.Stderr = t.Output()
	out, err := victim.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := victim.Start(); err != nil {
		t.Fatal(err)
	}
	if _, err := bufio.NewReader(out).ReadString('\n'); err != nil {
		t.Fatalf("the server ended before it listened: %v", err)
	}
	return sync.OnceFunc(func() { _ = victim.Process.Kill(); _ = victim.Wait() })
}

func TestKilledAtAnyMomentNoActThatSomebodySawIsLostAndNoneCountsTwice(t *testing.T) {
	t.Parallel()
	dir, addr := t.TempDir(), clustertest.FreeAddress(t)
	kill := start(t, dir, addr)
	s := &site{t: t, url: "http://" + addr}
	stop, work := make(chan bool), sync.WaitGroup{}
	classes := map[wire.Pass][]*author{}
	for _, version := range []int{roomlog.LatestVersion, roomlog.PlayingVersion} {
		pass, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Can: 7, V: version})
		if status != 200 {
			t.Fatal(no)
		}
		for i := range 6 {
			p := pass
			if i > 0 {
				p = s.joined(pass.Code, fmt.Sprint("Student ", i))
			}
			a := newAuthor("ws://"+addr+"/ws", p)
			classes[pass] = append(classes[pass], a)
			work.Go(func() { a.act(stop) })
		}
	}
	for range *kills {
		time.Sleep(rand.N(400 * time.Millisecond))
		kill()
		kill = start(t, dir, addr)
	}
	close(stop)
	work.Wait()

	defer kill()
	for pass, authors := range classes {
		whole := s.enter(pass)
		whole.has(whole.welcome.N)
		for _, a := range authors { // each catches up once more
			a.act(stop)
		}
		judge(t, whole.log, authors)
	}
}

// judge holds what the authors have seen against the log as it is at the end.
func judge(t *testing.T, log []json.RawMessage, authors []*author) {
	room, counted, kinds := roomlog.New(all.Protocol), map[[2]int64]int{}, map[string]int{}
	for _, text := range log {
		e, err := roomlog.ParseEntry(text)
		if err != nil {
			t.Fatal(err)
		}
		if room.Apply(e).Reason == "" {
			counted[[2]int64{int64(e.By), e.K}]++
			kinds[e.Is]++
		}
	}
	if missing := roomload.Missing(room, kinds); len(missing) > 0 {
		t.Errorf("no entry of these kinds has taken effect: %v", missing)
	}
	fresh, err := room.Run(room.Branch())
	if err != nil {
		t.Fatal(err)
	}
	end := sim.Position{At: room.Stands(room.Branch()).At + engine.Time(engine.Second), Place: roomlog.All}
	want := hashAt(t, fresh, end)
	saved := 0
	for _, a := range authors {
		if a.wrong != "" {
			t.Errorf("participant %d: %s", a.p, a.wrong)
		}
		if len(a.log) < len(log) || !slices.EqualFunc(a.log[:len(log)], log, func(a, b json.RawMessage) bool { return string(a) == string(b) }) {
			t.Errorf("participant %d saw another log", a.p)
		}
		if got := hashAt(t, a.run, end); got != want {
			t.Errorf("participant %d has the hash %x, and a new reader %x", a.p, got, want)
		}
		for k := int64(1); k <= a.k; k++ {
			times := counted[[2]int64{int64(a.p), k}]
			if a.fate[k] == "" || a.fate[k] == "saved" && times != 1 || a.fate[k] != "saved" && times != 0 {
				t.Errorf("participant %d, act %d: he knows %q, and it counts %d times", a.p, k, a.fate[k], times)
			}
			saved += times
		}
	}
	t.Logf("version %d: %d kills, %d entries, %d of the authors' saved: %v", room.Version(), *kills, len(log), saved, kinds)
}

// An author acts without a pause, and comes back whenever his connection ends, as wire's page tells a client to.
type author struct {
	url  string
	pass wire.Pass

	p     int
	k     int64
	log   []json.RawMessage
	fate  map[int64]string // of each act: "saved", or why not
	wrong string           // what the server should not have done

	frames map[int64][]byte // by counter, to send again
	logged map[int64]bool
	room   *roomlog.Room
	kinds  map[string]int // how many entries of each have taken effect
	run    *roomlog.Run   // of the branch shown, computed as the entries arrive
	branch int
	giveUp time.Time // on waiting for every kind of entry to take effect
}

func newAuthor(url string, pass wire.Pass) *author {
	return &author{url: url, pass: pass, fate: map[int64]string{}, frames: map[int64][]byte{}, logged: map[int64]bool{},
		room: roomlog.New(all.Protocol), kinds: map[string]int{}}
}

// finished reports whether the author has been told to stop, and has seen every kind of entry take effect.
func (a *author) finished(stop chan bool) bool {
	select {
	case <-stop:
	default:
		return false
	}
	if a.giveUp.IsZero() {
		a.giveUp = time.Now().Add(time.Minute)
	}
	return len(roomload.Missing(a.room, a.kinds)) == 0 || time.Now().After(a.giveUp)
}

func (a *author) act(stop chan bool) {
	for {
		if c, _, err := websocket.DefaultDialer.Dial(a.url, nil); err == nil {
			done := a.session(c, stop)
			c.Close()
			if done {
				return
			}
		}
		time.Sleep(5 * time.Millisecond)
	}
}

// session acts over one connection. It returns true when there is nothing left to do.
func (a *author) session(c *websocket.Conn, stop chan bool) (done bool) {
	h := hello(a.pass)
	h.N = len(a.log)
	if c.WriteJSON(h) != nil {
		return false
	}
	var w wire.Welcome
	if c.ReadJSON(&w) != nil || w.M != "welcome" {
		return false
	}
	a.p = w.P
	for len(a.log) < w.N {
		if !a.read(c) {
			return false
		}
	}
	for k := int64(1); k <= a.k; k++ { // what is neither in the log nor refused
		if a.fate[k] == "" && !a.send(c, k) {
			return false
		}
	}
	for {
		stopped := a.finished(stop)
		if !stopped {
			a.k++
			if !a.send(c, a.k) {
				return false
			}
		}
		for most := 8; a.open() > most || stopped && a.open() > 0; {
			if !a.read(c) {
				return false
			}
		}
		if stopped {
			return true
		}
	}
}

func (a *author) send(c *websocket.Conn, k int64) bool {
	if a.frames[k] == nil {
		e := roomload.Entry(a.room, int(k))
		e.K = k
		a.frames[k] = append([]byte(`{"m":"do",`), e.Append(nil)[1:]...)
	}
	return c.WriteMessage(websocket.TextMessage, a.frames[k]) == nil
}

// open is how many acts nobody knows the fate of.
func (a *author) open() (n int) {
	for k := a.k; k > 0 && k > a.k-50; k-- {
		if a.fate[k] == "" {
			n++
		}
	}
	return n
}

func (a *author) read(c *websocket.Conn) bool {
	var f reply
	if c.ReadJSON(&f) != nil {
		return false
	}
	if f.M == "no" && a.fate[f.K] == "" {
		a.fate[f.K] = fmt.Sprint(f.Code)
	}
	if f.M != "log" {
		return true
	}
	if f.N != len(a.log)+1 {
		a.wrong = fmt.Sprintf("after entry %d came %d", len(a.log), f.N)
		return false
	}
	for _, text := range f.E {
		a.log = append(a.log, text)
		a.fold(text)
	}
	a.compute()
	return true
}

// fold takes in an entry, and notes the fate of one of the author's own.
func (a *author) fold(text json.RawMessage) {
	e, err := roomlog.ParseEntry(text)
	if err != nil {
		a.wrong = err.Error()
	}
	out := a.room.Apply(e)
	if out.Reason == "" {
		a.kinds[e.Is]++
	}
	if e.By != a.p || a.logged[e.K] {
		return
	}
	a.logged[e.K], a.fate[e.K] = true, "saved"
	if out.Reason != "" && out.Reason != roomlog.Duplicate && a.room.Version() >= roomlog.PlayingVersion { // it lost a race, or needs a teacher
		a.fate[e.K] = string(out.Reason)
	}
}

// compute runs ahead of the room's clock, as a page does, so that new acts rewind the run.
func (a *author) compute() {
	var err error
	if b := a.room.Branch(); a.run == nil || a.branch != b {
		a.branch = b
		a.run, err = a.room.Run(b)
	} else {
		err = a.run.Sync()
	}
	if err != nil {
		a.wrong = err.Error()
		return
	}
	for a.run.Step(sim.Position{At: a.room.Stands(a.branch).At + engine.Time(250*engine.Millisecond), Place: roomlog.All}) {
	}
}
