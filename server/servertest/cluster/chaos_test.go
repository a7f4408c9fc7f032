package cluster_test

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/internal/storage/roomload"
	"quorumlab/server/rooms/guest"
	"quorumlab/server/rooms/wire"
)

var rounds = flag.Int("rounds", 0, "how often to inject every fault; 0 injects the quick ones, once")

const (
	sample   = "cluster mutex nodes=3\nload n1,n2,n3 acquire every=50ms\n"
	authors  = 6
	actEvery = 200 * time.Millisecond // one author
	wellTime = time.Minute            // until everybody is served again, on a slow machine
)

// An author acts without a pause, and remembers what he was told.
type author struct {
	*guest.Guest
	id    int
	view  view
	fates []string     // of act k, at k−1: "saved", "refused", "void" (logged without effect), or "" for unknown
	acked atomic.Int64 // when the last act that he knows to be saved began, on the history's clock
}

func (a *author) act(ctx context.Context, h *history) {
	pace := time.NewTicker(actEvery)
	defer pace.Stop()
	if a.Arrive(ctx) != nil {
		return
	}
	for k := 1; ctx.Err() == nil; k++ {
		var e roomlog.Entry
		var races bool
		_ = a.Wait(ctx, func(r *roomlog.Room) bool { // Do reports an error, too
			e, races = roomload.Entry(r, k), r.Version() >= roomlog.PlayingVersion
			return true
		})
		call := h.now()
		out, err := a.Do(context.WithoutCancel(ctx), e)
		switch {
		case err != nil:
			a.fates = append(a.fates, "")
		case out.N == 0:
			a.fates = append(a.fates, "refused")
		default:
			fate := "saved"
			if races && out.Reason != "" && out.Reason != roomlog.Duplicate {
				fate = "void"
			}
			a.fates = append(a.fates, fate)
			log := a.Log()
			a.view = seen(a.view, log[a.view.n:out.N])
			h.note(a.id, call, log[out.N-1], a.view)
			a.acked.Store(call)
			if races {
				_, _ = a.Last() // keeps the run up with the log, as a page does; ends reports what fails
			}
		}
		<-pace.C
	}
}

// A class is a room with people at all sites who act all the time.
type class struct {
	*lab
	teacher *guest.Guest
	pass    wire.Pass
	authors []*author
	kinds   map[string]int // how many entries of each have taken effect; guarded by the teacher
	history *history
	stop    context.CancelFunc
	acting  sync.WaitGroup
}

func (l *lab) enter(first int, pass wire.Pass, screen bool) *guest.Guest {
	return guest.Enter(l.t.Context(), l.config(first, pass, screen))
}

func (l *lab) config(first int, pass wire.Pass, screen bool) guest.Config {
	return guest.Config{
		Servers: l.addresses(first), Pass: pass, Screen: screen, Protocol: all.Protocol,
		Say: func(text string) { l.t.Logf("who began at site %d: %s", first, text) },
	}
}

// class opens a room with a log of this version.
func (l *lab) class(version int) *class {
	l.t.Helper()
	pass, err := guest.Open(l.t.Context(), l.addresses(0)[0], wire.Opening{Name: "Ana", Scenario: sample, Can: 7, V: version})
	if err != nil {
		l.t.Fatal(err)
	}
	c := &class{lab: l, pass: pass, kinds: map[string]int{}, history: newHistory()}
	config := l.config(0, pass, false)
	config.Entry = func(_ *roomlog.Room, e roomlog.Entry, out roomlog.Outcome) {
		if out.Reason == "" {
			c.kinds[e.Is]++
		}
	}
	c.teacher = guest.Enter(l.t.Context(), config)
	c.must("speed 1/10")
	c.must("play")
	ctx, stop := context.WithCancel(context.Background())
	c.stop = stop
	for i := range authors {
		pass, err := guest.Join(l.t.Context(), l.addresses(i)[0], pass.Code, fmt.Sprint("Student ", i))
		if err != nil {
			l.t.Fatal(err)
		}
		if i == 0 { // only a teacher can switch to another scenario
			grant := roomlog.Entry{Is: "grant", To: roomlog.Participants{2}, Can: roomlog.CanWatch | roomlog.CanTeach}
			if out, err := c.teacher.Do(l.t.Context(), grant); err != nil || out.Reason != "" {
				l.t.Fatalf("%+v, %v", out, err)
			}
		}
		a := &author{Guest: l.enter(i, pass, false), id: i}
		c.authors = append(c.authors, a)
		c.acting.Go(func() { a.act(ctx, c.history) })
	}
	c.well("at first")
	return c
}

// must lets the teacher do something that has to have its effect.
func (c *class) must(line string) roomlog.Outcome {
	c.t.Helper()
	out, err := c.teacher.Type(c.t.Context(), line)
	if err != nil || out.Reason != "" {
		c.t.Fatalf("%s: %+v, %v", line, out, err)
	}
	return out
}

// well waits until each author was told of an act since now that it is saved.
func (c *class) well(when string) {
	c.t.Helper()
	since := c.history.now()
	for _, a := range c.authors {
		for a.acked.Load() < since {
			if c.history.now()-since > int64(wellTime) {
				c.t.Fatalf("%s author %d is served no more: %v", when, a.id, a.Err())
			}
			time.Sleep(5 * time.Millisecond)
		}
	}
}

// ends ends the class, and holds what its authors know against the log.
func (c *class) ends() {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), wellTime)
	defer cancel()
	var missing []string
	if err := c.teacher.Wait(ctx, func(r *roomlog.Room) bool { missing = roomload.Missing(r, c.kinds); return len(missing) == 0 }); err != nil {
		c.t.Errorf("no entry of these kinds has taken effect: %v (%v)", missing, err)
	}
	c.stop()
	c.acting.Wait()
	last := c.must("pause")
	guests := []*guest.Guest{c.teacher}
	for _, a := range c.authors {
		guests = append(guests, a.Guest)
	}
	for i := range c.sites { // who comes new to each site
		guests = append(guests, c.enter(i, c.pass, true))
	}
	var log []json.RawMessage
	var moment guest.Moment
	for i, g := range guests {
		if err := g.Wait(c.t.Context(), func(r *roomlog.Room) bool { return r.Len() >= last.N }); err != nil {
			c.t.Fatal(err)
		}
		got := g.Log()[:last.N]
		m, err := g.Compute(last.Branch, sim.Position{At: last.At.At + engine.Time(engine.Second), Place: roomlog.All})
		if err != nil {
			c.t.Fatal(err)
		}
		if i == 0 {
			log, moment = got, m
		}
		if !slices.EqualFunc(log, got, func(a, b json.RawMessage) bool { return string(a) == string(b) }) {
			c.t.Errorf("guest %d has another log", i)
		}
		if m != moment {
			c.t.Errorf("guest %d computes %+v, the first %+v", i, m, moment)
		}
		g.Leave()
	}
	c.judge(log)
	c.history.check(c.t, log)
}

// judge compares what each author was told with what counts.
func (c *class) judge(log []json.RawMessage) {
	c.t.Helper()
	room, counted := roomlog.New(all.Protocol), map[[2]int64]int{}
	for _, text := range log {
		e, err := roomlog.ParseEntry(text)
		if err != nil {
			c.t.Fatal(err)
		}
		if room.Apply(e).Reason == "" {
			counted[[2]int64{int64(e.By), e.K}]++
		}
	}
	told := map[string]int{}
	for _, a := range c.authors {
		p := slices.IndexFunc(room.Participants(), func(p roomlog.Participant) bool { return p.Name == fmt.Sprint("Student ", a.id) }) + 1
		for i, fate := range a.fates {
			told[fate]++
			times := counted[[2]int64{int64(p), int64(i) + 1}]
			if times > 1 || fate == "saved" && times == 0 || (fate == "refused" || fate == "void") && times > 0 {
				c.t.Errorf("author %d, act %d: he was told %q, and it counts %d times", a.id, i+1, fate, times)
			}
		}
	}
	c.t.Logf("version %d: %d entries; of the authors' %d are saved, %d void, %d refused and %d unknown; in effect: %v",
		room.Version(), len(log), told["saved"], told["void"], told["refused"], told[""], c.kinds)
}

func TestRoomsAndAClassOutliveFaultsOfServersAndOfPostgreSQL(t *testing.T) {
	if testing.Short() {
		t.Skip("it starts five servers")
	}
	t.Parallel()
	l := newLab(t)
	for round := range max(*rounds, 1) {
		classes := []*class{l.class(roomlog.LatestVersion), l.class(roomlog.PlayingVersion)}
		well := func(when string) {
			for _, c := range classes {
				c.well(when)
			}
		}
		term := l.newCourse()
		var checks []func()
		for _, f := range l.faults(round % len(l.sites)) {
			if f.slow && *rounds == 0 {
				continue
			}
			var began, injected time.Time
			var finish func()
			undo, check := l.duringHandIn(func() func() {
				finish = term.startWeek()
				began = time.Now()
				defer func() { injected = time.Now() }()
				return f.inject()
			})
			well(f.name + ":")
			t.Logf("%s: that took %v, and %v later everybody was served", f.name,
				injected.Sub(began).Round(time.Millisecond), time.Since(injected).Round(time.Millisecond))
			undo()
			well(f.name + ", afterward:")
			finish()
			term.verify()
			check()
			checks = append(checks, check)
		}
		for _, c := range classes {
			c.ends()
		}
		l.failOver(l.primary.Kill)() // what the last standby replayed must not bring back deleted students either
		term.verify()
		for _, check := range checks {
			check()
		}
	}
}

// duringHandIn causes a fault while a class hands in at all sites. check waits for the class, and then looks up every receipt.
func (l *lab) duringHandIn(fault func() (undo func())) (undo, check func()) {
	var sites []string
	for _, s := range l.sites {
		sites = append(sites, "http://"+s.Addr)
	}
	students, err := classload.Assign(l.t.Context(), sites, 30)
	if err != nil {
		l.t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- students.HandIn(l.t.Context()); close(done) }()
	students.Await(1)
	return fault(), func() {
		if err := cmp.Or(<-done, students.Check(l.t.Context())); err != nil {
			l.t.Error(err)
		}
	}
}
