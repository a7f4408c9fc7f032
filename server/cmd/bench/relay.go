package main

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"
)

// What the relay is measured with.
const (
	people  = 500 // in one room
	writers = 40  // of them, who act
	bursts  = 7   // of each server, in turns
	idle    = 2000
)

// relayBenchmarks measures the relay of shared rooms against a bare hub, in turns: the two processes are there all the time, and only one
// of them has something to do.
func relayBenchmarks(dir string) ([]benchmark, error) {
	http.DefaultTransport.(*http.Transport).MaxIdleConnsPerHost = 16
	http.DefaultClient.Transport = fromAnywhere{http.DefaultTransport}
	var files syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &files); err != nil || files.Cur < 10_000 {
		return nil, errFew
	}
	fmt.Printf("Rate limits are at their defaults; each client uses its own address. Open file limit: %d.\n", files.Cur)
	inNewDir := func(measure func(dir string) ([]result, error)) func() ([]result, error) {
		return func() ([]result, error) {
			logs, err := os.MkdirTemp(dir, "logs-")
			if err != nil {
				return nil, err
			}
			return measure(logs)
		}
	}
	return []benchmark{{"busy-room", inNewDir(together)}, {"idle-rooms", inNewDir(apart)}}, tellDisk(dir)
}

// tellDisk prints how long the disk takes to sync a little, alone: a room does so before anybody hears of an action, a hub does not.
func tellDisk(dir string) error {
	f, err := os.Create(filepath.Join(dir, "sync"))
	if err != nil {
		return err
	}
	defer f.Close()
	var took []time.Duration
	for range 200 {
		if _, err := f.Write(make([]byte, 300)); err != nil {
			return err
		}
		began := time.Now()
		if err := f.Sync(); err != nil {
			return err
		}
		took = append(took, time.Since(began))
		time.Sleep(5 * time.Millisecond)
	}
	slices.Sort(took)
	fmt.Printf("fsync of 300 bytes: p50 %.2f ms, p99 %.2f ms (set TMPDIR to use another disk).\n", ms(took[100]), ms(took[198]))
	return nil
}

// together measures one room with many people.
func together(dir string) ([]result, error) {
	bare, err := gather("-", people)
	defer bare.close()
	if err != nil {
		return nil, err
	}
	relay, err := gather(dir, people)
	defer relay.close()
	if err != nil {
		return nil, err
	}
	slow, err := inTurns(bare, relay, 20, 4*time.Second)
	if err != nil {
		return nil, err
	}
	fast, err := inTurns(bare, relay, 200, 2*time.Second)
	if err != nil {
		return nil, err
	}
	p99 := func(b burst) time.Duration { return b.p99 }
	cpu := func(b burst) time.Duration { return b.cpu }
	return []result{
		{name: "500 connections at 20 actions/s: p99 delivery latency", value: ms(median(slow.relay, p99)), unit: "ms", goal: 50},
		{name: "That latency, room ÷ bare hub", value: slow.ratio(p99)},
		{name: "500 connections at 20 actions/s: CPU per delivery, room ÷ bare hub", value: slow.ratio(cpu),
			goal: 1.25, gate: noisyGate},
		{name: "500 connections at 200 actions/s: CPU per delivery, bare hub ÷ room", value: 1 / fast.ratio(cpu),
			goal: 2, higherIsBetter: true, gate: noisyGate},
	}, nil
}

// A match is what two servers have taken for the same.
type match struct{ bare, relay []burst }

func inTurns(bare, relay *crowd, often int, during time.Duration) (m match, err error) {
	for i := range bursts + 1 { // the first warms up
		var got [2]burst
		for turn := range 2 {
			who := (i + turn) % 2
			if got[who], err = []*crowd{bare, relay}[who].act(writers, often, during, rand.New(rand.NewPCG(uint64(i), 1))); err != nil {
				return m, err
			}
		}
		if i > 0 {
			m.bare, m.relay = append(m.bare, got[0]), append(m.relay, got[1])
		}
	}
	fmt.Printf("%d sockets, %d writers, %d actions/s (median of %d alternating bursts)\n", people, writers, often, bursts)
	for _, of := range []struct {
		name string
		all  []burst
	}{{"bare hub", m.bare}, {"relay", m.relay}} {
		fmt.Printf("  %-9s p50 %6.2f ms   p99 %6.2f ms   CPU %5.2f µs/delivery\n", of.name,
			ms(median(of.all, func(b burst) time.Duration { return b.p50 })), ms(median(of.all, func(b burst) time.Duration { return b.p99 })),
			1000*ms(median(of.all, func(b burst) time.Duration { return b.cpu })))
	}
	return m, nil
}

// ratio is the relay's median of a value, divided by the hub's.
func (m match) ratio(value func(burst) time.Duration) float64 {
	return float64(median(m.relay, value)) / float64(median(m.bare, value))
}

func median[T any, V cmp.Ordered](all []T, value func(T) V) V {
	var vs []V
	for _, a := range all {
		vs = append(vs, value(a))
	}
	slices.Sort(vs)
	return vs[len(vs)/2]
}

func ms(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// apart measures many rooms of two in which nobody does anything.
func apart(dir string) ([]result, error) {
	s, err := startServed(dir)
	if err != nil {
		return nil, err
	}
	c := &crowd{served: s}
	defer c.close()
	var mu sync.Mutex
	var joins []time.Duration
	var failed error
	var work sync.WaitGroup
	rooms := make(chan int)
	for range 4 {
		work.Go(func() {
			for range rooms {
				took, err := c.pair()
				mu.Lock()
				joins, failed = append(joins, took), cmp.Or(failed, err)
				mu.Unlock()
			}
		})
	}
	for i := range idle {
		rooms <- i
	}
	close(rooms)
	work.Wait()
	if failed != nil {
		return nil, failed
	}
	time.Sleep(10 * time.Second) // what their coming has left behind goes
	var looks []int64            // the log store tidies up now and then, which takes memory for a moment
	for range 7 {
		time.Sleep(time.Second)
		u, err := c.used("now")
		if err != nil {
			return nil, err
		}
		looks = append(looks, u.Memory)
	}
	join := median(joins, func(d time.Duration) time.Duration { return d })
	return []result{
		{name: "2,000 idle rooms of 2 people: memory", value: float64(median(looks, func(m int64) int64 { return m })) / 1e6,
			unit: "MB", goal: 400, gate: memoryGate},
		{name: "Join one of those rooms", value: ms(join), unit: "ms", goal: 50},
	}, nil
}

// pair opens a room and lets somebody join it. That is timed from his code to his welcome.
func (c *crowd) pair() (took time.Duration, err error) {
	teacher, err := c.pass(0, nil)
	if err != nil {
		return 0, err
	}
	first, err := c.dial(&teacher)
	if err != nil {
		return 0, err
	}
	go drain(first)
	began := time.Now()
	student, err := c.pass(1, &teacher)
	if err != nil {
		return 0, err
	}
	second, err := c.dial(&student)
	took = time.Since(began)
	if err == nil {
		go drain(second)
	}
	return took, err
}
