package world

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func record(t *testing.T, seed uint64, test func(*World)) *recording.Recording {
	var text strings.Builder
	recorder := NewRecorder(&text, recording.Header{Consistency: history.Linearizability})
	func() {
		defer func() {
			if value := recover(); value != nil && !strings.Contains(fmt.Sprint(value), "blocked goroutines remain") {
				panic(value)
			}
		}()
		synctest.Test(t, func(*testing.T) {
			w := New(Config{Plan: Plan{Seed: seed}, Recorder: recorder, Settle: synctest.Wait, Failed: t.Failed})
			w.Run(func() { test(w) })
		})
	}()
	return must(recording.Parse(text.String()))
}

// simulate is record for a run that must reach its end.
func simulate(t *testing.T, seed uint64, test func(*World)) *recording.Recording {
	t.Helper()
	r := record(t, seed, test)
	if e := r.Failure(); e != nil {
		t.Fatalf("seed %d: %s\n%s", seed, e.Name, e.Text)
	}
	return r
}

func do(w *World, lines ...string) {
	for _, line := range lines {
		must(0, w.Do(line))
	}
}

func start(w *World, name string) *Process {
	started := make(chan *Process, 10)
	must(0, w.AddHost(recording.Host{Name: name}, func(p *Process) { started <- p }))
	return <-started
}

func connect(from, to *Process) (dialed, accepted net.Conn) {
	l := must(to.Listen(0))
	return must(from.Dial(context.Background(), "tcp", l.Addr().(*net.TCPAddr).String())), must(l.Accept())
}

func TestConnectionErrorsFollowLinux(t *testing.T) {
	dial := func(a *Process, _ net.Conn) error { _, err := a.Dial(a.Context(), "tcp", "b:80"); return err }
	read := func(_ *Process, c net.Conn) error { _, err := c.Read(make([]byte, 1)); return err }
	ask := func(a *Process, c net.Conn) error { must(c.Write([]byte("?"))); return read(a, c) }
	for name, c := range map[string]struct {
		faults []string
		act    func(*Process, net.Conn) error
		want   error
		after  time.Duration
	}{
		"no listener":              {nil, dial, syscall.ECONNREFUSED, 0},
		"process down":             {[]string{"crash b"}, dial, syscall.ECONNREFUSED, 0},
		"machine down":             {[]string{"crash b silent=true"}, dial, syscall.ETIMEDOUT, 127 * time.Second},
		"connect across a cut":     {[]string{"cut a b"}, dial, syscall.ECONNREFUSED, 7 * time.Second},
		"peer exits":               {[]string{"crash b"}, read, io.EOF, 0},
		"peer exits while cut off": {[]string{"isolate b", "crash b"}, read, io.EOF, 6200 * time.Millisecond},
		"idle peer has rebooted":   {[]string{"crash b silent=true", "restart b"}, read, syscall.ECONNRESET, 15 * time.Second},
		"idle peer stays down":     {[]string{"crash b silent=true"}, read, syscall.ETIMEDOUT, 150 * time.Second},
		"idle link loses all":      {[]string{"link b a loss=100%"}, read, syscall.ETIMEDOUT, 150 * time.Second},
		"peer has rebooted":        {[]string{"crash b silent=true", "restart b"}, ask, syscall.ECONNRESET, 0},
		"nothing arrives":          {[]string{"link a b loss=100%"}, ask, syscall.ETIMEDOUT, 924600 * time.Millisecond},
		"slow link":                {[]string{"link a b latency=1s both=true"}, dial, syscall.ECONNREFUSED, 2 * time.Second},
		"own crash":                {[]string{"crash a"}, read, net.ErrClosed, 0},
	} {
		simulate(t, 1, func(w *World) {
			a := start(w, "a")
			conn, _ := connect(a, start(w, "b"))
			do(w, c.faults...)
			time.AfterFunc(5*time.Second, func() { do(w, "heal") })
			began := time.Now()
			if err := c.act(a, conn); !errors.Is(err, c.want) || !about(time.Since(began), c.after) {
				t.Errorf("%s: got %v after %v, want %v after %v", name, err, time.Since(began), c.want, c.after)
			}
		})
	}
}

// about allows for latency and, from 15 s on, for the tick of the keepalive timer.
func about(got, want time.Duration) bool {
	if want == 15*time.Second || want == 150*time.Second {
		return got >= want-100*time.Millisecond && got < want+1100*time.Millisecond
	}
	return got.Round(100*time.Millisecond) == want
}

func TestAnAbandonedRequestStillArrives(t *testing.T) {
	r := simulate(t, 1, func(w *World) {
		client, server := connect(start(w, "a"), start(w, "b"))
		do(w, "partition a | b")
		client.Write([]byte("charge"))
		client.Close()
		time.Sleep(time.Second)
		do(w, "heal")
		if got := must(io.ReadAll(server)); string(got) != "charge" {
			t.Errorf("got %q", got)
		}
		server.Write([]byte("too late"))
		time.Sleep(time.Second)
	})
	if response := r.Messages[len(r.Messages)-2]; r.Steps[response.Landed].Reason != recording.Closed {
		t.Errorf("the client is said to receive the response:\n%s", r)
	}
	var times []string
	for _, m := range r.Messages {
		if m.Original == 3 {
			times = append(times, (r.Steps[m.Sent].At - r.Steps[r.Messages[2].Sent].At + 500).String()[:3])
		}
	}
	if !slices.Equal(times, []string{"200", "600", "140"}) {
		t.Errorf("want retransmissions after 200, 600 and 1400 ms:\n%s", r)
	}
}

// Every host streams random bytes through echo servers. Whatever the faults, what comes back is a prefix. At EOF it is whole,
// unless the server has crashed.
func TestStreamsHaveNoGapsUnderRandomFaults(t *testing.T) {
	var whole, broken atomic.Int64
	names := []string{"a", "b", "c"}
	stream := func(p *Process, r *rand.Rand) {
		ctx, cancel := context.WithTimeout(p.Context(), 1100*time.Millisecond)
		defer cancel()
		c, err := p.Dial(ctx, "tcp", names[r.IntN(3)]+":7")
		if err != nil {
			return
		}
		defer c.Close()
		var sent []byte
		for range 5 {
			chunk := fmt.Append(nil, r.Int())
			sent = append(sent, chunk...)
			c.Write(chunk)
			time.Sleep(time.Duration(r.IntN(50)) * time.Millisecond)
		}
		if r.IntN(4) == 0 {
			return
		}
		c.(*conn).CloseWrite()
		got, err := io.ReadAll(c)
		cutShort := len(got) < len(sent)
		switch {
		case !bytes.HasPrefix(sent, got) || err == nil && cutShort && !p.w.HasCrashed(c.(*conn).peer.process.id):
			t.Errorf("sent %s, but got %s, %v", sent, got, err)
		case !cutShort:
			whole.Add(1)
		default:
			broken.Add(1)
		}
	}
	for seed := range uint64(40) {
		var open atomic.Int64
		simulate(t, seed, func(w *World) {
			end := time.Now().Add(8 * time.Second)
			for _, name := range names {
				w.AddHost(recording.Host{Name: name}, func(p *Process) {
					go echo(must(p.Listen(7)))
					for ; p.Context().Err() == nil && time.Now().Before(end); time.Sleep(300 * time.Millisecond) {
						open.Add(1)
						go func() { defer open.Add(-1); stream(p, rand.New(p)) }()
					}
				})
			}
			do(w, "set loss=10%")
			must(0, w.RandomFaults(8*time.Second))
			do(w, "set loss=0%")
			time.Sleep(time.Minute)
		})
		if open.Load() != 0 {
			t.Errorf("seed %d: %d streams hang on a healthy network", seed, open.Load())
		}
	}
	if whole.Load() < 500 || broken.Load() < 10 {
		t.Errorf("only %d whole and %d broken streams", whole.Load(), broken.Load())
	}
}

func echo(l net.Listener) {
	for {
		c := must(l.Accept())
		go func() { io.Copy(c, c); c.Close() }()
	}
}

func TestClosingWithUnreadDataResetsTheConnection(t *testing.T) {
	simulate(t, 1, func(w *World) {
		client, server := connect(start(w, "a"), start(w, "b"))
		client.Write([]byte("unread"))
		time.Sleep(time.Second)
		server.Close()
		if _, err := io.ReadAll(client); !errors.Is(err, syscall.ECONNRESET) {
			t.Errorf("got %v", err)
		}
	})
}

func TestARecordingIsValidWhereverItsSizeLimitFalls(t *testing.T) {
	for room := int64(0); room < 800; room += 10 {
		r := record(t, 1, func(w *World) {
			client, _ := connect(start(w, "a"), start(w, "b"))
			w.Recorder.written.Store(recording.BytesMax - reserve - room)
			do(w, "cut a b")
			client.Write([]byte("lost"))
			time.Sleep(time.Second)
			do(w, "crash b", "heal")
			time.Sleep(time.Minute)
		})
		if v := r.Check(); !strings.Contains(v.Text, "16 MiB") {
			t.Errorf("got %+v", v)
		}
	}
}

func TestSomeReadsAreShort(t *testing.T) {
	simulate(t, 1, func(w *World) {
		client, server := connect(start(w, "a"), start(w, "b"))
		client.Write(make([]byte, 10_000))
		short := 0
		for range 1000 {
			if must(server.Read(make([]byte, 10))) < 10 {
				short++
			}
		}
		if short < 20 || short > 200 {
			t.Errorf("%d of 1000 reads were short", short)
		}
	})
}

func TestACrashedProcessHasNoEffect(t *testing.T) {
	r := simulate(t, 1, func(w *World) {
		var found []string
		w.AddHost(recording.Host{Name: "a"}, func(p *Process) {
			found = append(found, string(p.Load("k")))
			p.Save("k", []byte("before"))
			l := must(p.Listen(80))
			c, _ := connect(p, p)
			<-p.Context().Done()
			p.Save("k", []byte("after"))
			p.Record(Failure(recording.Fail, "after"))
			l.Close()
			for _, call := range []func(){
				func() { l.Accept() }, func() { c.Write([]byte("after")) }, func() { p.Dial(context.Background(), "tcp", "a:80") },
			} {
				go func() {
					for {
						call()
					}
				}()
			}
			panic("after")
		})
		time.Sleep(time.Second)
		do(w, "crash a", "restart a")
		if time.Sleep(time.Second); !slices.Equal(found, []string{"", "before"}) {
			t.Errorf("the starts found %q", found)
		}
	})
	if strings.Contains(r.String(), "after") {
		t.Error(r)
	}
}

func TestARunThatReachesALimitSaysWhich(t *testing.T) {
	logs := func(text string, pause time.Duration) func(*World) {
		return func(w *World) {
			for p := start(w, "a"); !w.Recorder.hasEnded(); time.Sleep(pause) {
				p.Record(recording.Event{Kind: recording.Log, Text: text})
			}
		}
	}
	for want, test := range map[string]func(*World){
		"one simulated hour":    func(*World) { select {} },
		"events in one instant": logs("", 0),
		"16 MiB":                logs(strings.Repeat("x", 2*recording.TextMax), time.Millisecond),
		"100000 messages": func(w *World) {
			for c, _ := connect(start(w, "a"), start(w, "b")); ; time.Sleep(time.Millisecond) {
				c.Write([]byte{0})
			}
		},
	} {
		if v := record(t, 1, test).Check(); v.Outcome != history.NotChecked || !strings.Contains(v.Text, want) {
			t.Errorf("got %+v, want %s", v, want)
		}
	}
}
