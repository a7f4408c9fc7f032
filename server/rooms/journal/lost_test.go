package journal

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
)

func TestAMessageWhoseAcknowledgementWasLostIsInTheLogOnce(t *testing.T) {
	t.Parallel()
	s := serve(t, outer(t))
	way := between(t, s.Addr().String())
	j := open(t, Config{URL: "nats://" + way.Addr().String()})
	mustAppend(t, j, "a", entry("0"))
	for i := range 2 {
		way.deaf.Store(true)
		mustAppend(t, j, "a", entry("%d", i+1))
	}
	mustAppend(t, j, "a", entry("3"))
	for i, e := range follow(t, j, "a", 4) {
		if string(e.Body) != string(entry("%d", i)) {
			t.Errorf("entry %d is %s", i, e.Body)
		}
	}
}

func TestAServerThatAcknowledgesNothingAnymoreIsLeft(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("it is given some seconds")
	}
	way := between(t, serve(t, outer(t)).Addr().String())
	j := open(t, Config{URL: "nats://" + way.Addr().String()})
	mustAppend(t, j, "a", entry("0"))
	way.silent.Store(way.opened.Load())
	mustAppend(t, j, "a", entry("1"))
	mustAppend(t, j, "a", entry("2"))
	for i, e := range follow(t, j, "a", 3) {
		if string(e.Body) != string(entry("%d", i)) {
			t.Errorf("entry %d is %s", i, e.Body)
		}
	}
}

func TestWhatIsLiveDoesNotWaitForAStoreThatDoesNotAnswer(t *testing.T) {
	t.Parallel()
	s := serve(t, outer(t))
	way := between(t, s.Addr().String())
	j := open(t, Config{URL: s.ClientURL()})
	j.reads.Close()
	var err error
	if j.reads, err = nats.Connect("nats://" + way.Addr().String()); err != nil {
		t.Fatal(err)
	}
	mustAppend(t, j, "a", entry("0"))
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	for b, err := range j.Follow(ctx, "a", 1) {
		if err != nil {
			t.Fatal(err)
		}
		if len(b.Entries) > 0 && b.Entries[0].Index == 2 {
			return
		}
		if !b.More {
			way.silent.Store(way.opened.Load())
			asked := j.reads.Stats().OutMsgs
			go func() {
				until(t, "the follower looks into the store", func() bool { return j.reads.Stats().OutMsgs > asked })
				mustAppend(t, j, "a", entry("1"))
			}()
		}
	}
}

func TestAServerThatHasLostItsPeersIsNotAskedForLong(t *testing.T) {
	t.Parallel()
	s, alone := serve(t, outer(t)), serve(t, outer(t))
	open(t, Config{URL: alone.ClientURL()}) // so it has the stream, and nothing in it
	j := open(t, Config{URL: s.ClientURL()})
	j.reads.Close()
	var err error
	if j.reads, err = nats.Connect(alone.ClientURL()+","+s.ClientURL(), nats.DontRandomize()); err != nil {
		t.Fatal(err)
	}
	mustAppend(t, j, "a", entry("0"))
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	n := 0
	for b, err := range j.Follow(ctx, "a", 1) {
		if err != nil {
			t.Fatal(err)
		}
		if n == 0 && len(b.Entries) == 0 {
			mustAppend(t, j, "a", entry("1"))
		}
		for _, e := range b.Entries {
			if string(e.Body) != string(entry("%d", n)) {
				t.Errorf("entry %d is %s", n, e.Body)
			}
			n++
		}
		if n == 2 {
			return
		}
	}
}

// Each message is synced before the next is taken: what a disk needs for that all rooms wait for.
func BenchmarkTwentyBusyRoomsOnASlowDisk(b *testing.B) {
	way := between(b, serve(b, outer(b)).Addr().String())
	j := open(b, Config{URL: "nats://" + way.Addr().String()})
	way.sync.Store(int64(5 * time.Millisecond))
	const rooms, each = 20, 50
	var work sync.WaitGroup
	took := make(chan time.Duration, rooms*each)
	for r := range rooms {
		work.Go(func() {
			for range each { // 25 a second, whoever still waits
				work.Go(func() {
					began := time.Now()
					if _, err := j.Append(b.Context(), fmt.Sprint("room", r), entry("x")); err != nil {
						b.Error(err)
					}
					took <- time.Since(began)
				})
				time.Sleep(time.Second / 25)
			}
		})
	}
	work.Wait()
	close(took)
	all := slices.Sorted(func(yield func(time.Duration) bool) {
		for d := range took {
			yield(d)
		}
	})
	b.ReportMetric(all[len(all)/2].Seconds()*1000, "p50-ms")
	b.ReportMetric(all[len(all)*95/100].Seconds()*1000, "p95-ms")
}

func TestEntriesThatArriveDuringASyncShareTheNext(t *testing.T) {
	t.Parallel()
	way := between(t, serve(t, outer(t)).Addr().String())
	j := open(t, Config{URL: "nats://" + way.Addr().String()})
	const rooms, each = 20, 50
	saved := make(chan uint64, rooms*each)
	way.held.Lock()
	for i := range rooms * each {
		then := func(seq uint64, err error) {
			if err != nil {
				t.Error(err)
			}
			saved <- seq
		}
		if err := j.Send(fmt.Sprint("room", i%rooms), then, entry("x")); err != nil {
			then(0, err)
		}
	}
	way.held.Unlock()
	messages := map[uint64]bool{}
	for range rooms * each {
		messages[<-saved] = true
	}
	if len(messages) > 2*rooms {
		t.Errorf("got %d messages, expected at most 2 for each of %d rooms: one in flight, and one with the rest", len(messages), rooms)
	}
}

// A wire passes on connections to a server, and loses answers as a test wants.
type wire struct {
	net.Listener
	opened atomic.Int32 // connections
	silent atomic.Int32 // as many of them, the oldest, bring no more answers and stay open
	deaf   atomic.Bool  // the next answer cuts its connection instead of arriving
	sync   atomic.Int64 // ns that each message to a log takes
	held   sync.RWMutex // while it is locked, nothing reaches the server
}

func between(t testing.TB, server string) *wire {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	w := &wire{Listener: l}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", server)
			if err != nil {
				client.Close()
				continue
			}
			answers := hearing{server, w, w.opened.Add(1)}
			go func() { io.Copy(server, asking{client, w}); server.Close() }()
			go func() { io.Copy(client, answers); client.Close(); server.Close() }()
		}
	}()
	return w
}

// asking reads what a client sends.
type asking struct {
	net.Conn
	w *wire
}

func (a asking) Read(p []byte) (int, error) {
	n, err := a.Conn.Read(p)
	a.w.held.RLock()
	defer a.w.held.RUnlock()
	time.Sleep(time.Duration(a.w.sync.Load()) * time.Duration(bytes.Count(p[:n], []byte("HPUB "+logSubject("")))))
	return n, err
}

// hearing reads what arrives of a server's answers.
type hearing struct {
	net.Conn
	w      *wire
	number int32 // of the connection, from 1
}

func (h hearing) Read(p []byte) (int, error) {
	n, err := h.Conn.Read(p)
	if h.w.deaf.CompareAndSwap(true, false) {
		return 0, io.EOF
	}
	for err == nil && h.number <= h.w.silent.Load() {
		n, err = h.Conn.Read(p)
	}
	return n, err
}
