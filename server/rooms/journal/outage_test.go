package journal

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

func TestRequestsDuringAnOutageAreRetriedWhenTheServerIsBack(t *testing.T) {
	t.Parallel()
	o := outer(t)
	s := serve(t, o)
	j := open(t, Config{URL: s.ClientURL()})
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Error(err)
		}
	}
	must(j.Keep(t.Context(), "a", "note", []byte("1")))
	must(j.Keep(t.Context(), "old", "note", []byte("1")))
	must(j.KeepBuild(t.Context(), "old", []byte("engines")))
	get := func(code string, err error) string { t.Helper(); must(err); return code }
	code, dropped := get(j.NewCode(t.Context(), "a")), get(j.NewCode(t.Context(), "a"))
	redeemed, promised := get(j.OnceCode(t.Context(), "text")), get(j.OnceCode(t.Context(), "text"))
	s.Shutdown()
	s.WaitForShutdown()
	until(t, "the connection is lost", func() bool { return !j.conn.IsConnected() && !j.reads.IsConnected() })

	ctx, cancel := context.WithTimeout(t.Context(), 15*time.Second)
	defer cancel()
	asked := map[string]func() error{
		"Keep":     func() error { return j.Keep(ctx, "a", "note", make([]byte, 100_000)) },
		"Kept":     func() error { _, err := j.Kept(ctx, "a", "note"); return err },
		"Latest":   func() error { _, err := j.Latest(ctx, "a", "note"); return err },
		"RoomOf":   func() error { _, err := j.RoomOf(ctx, code); return err },
		"NewCode":  func() error { _, err := j.NewCode(ctx, "b"); return err },
		"OnceCode": func() error { _, err := j.OnceCode(ctx, "b"); return err },
		"DropCode": func() error { return j.DropCode(ctx, dropped) },
		"Redeem": func() error {
			text, err := j.Redeem(ctx, redeemed, time.Minute)
			if err == nil && text != "text" {
				err = errors.New("got " + text)
			}
			return err
		},
		"Promised":  func() error { _, err := j.Promised(ctx, promised, time.Minute); return err },
		"Append":    func() error { _, err := j.Append(ctx, "a", entry("x")); return err },
		"Vote":      func() error { return j.Vote(ctx, "a", 1, 1, "x") },
		"Votes":     func() error { _, err := j.Votes(ctx, "a", 1, 0); return err },
		"Purge":     func() error { return j.Purge(ctx, "old") },
		"KeepBuild": func() error { return j.KeepBuild(ctx, "new", make([]byte, 1<<20)) },
		"Build":     func() error { _, err := j.Build(ctx, "old"); return err },
		"Builds":    func() error { _, err := j.Builds(ctx); return err },
		"DropBuild": func() error { return j.DropBuild(ctx, "none") },
		"AllKept": func() error {
			for _, err := range j.AllKept(ctx, "a", "note") {
				return err
			}
			return errors.New("no documents returned")
		},
		"Follow": func() error {
			for _, err := range j.Follow(ctx, "a", 1) {
				return err
			}
			return nil
		},
	}
	var began, ended sync.WaitGroup
	var back atomic.Bool
	for what, ask := range asked {
		began.Add(1)
		ended.Go(func() {
			began.Done()
			if err := ask(); err != nil || !back.Load() {
				t.Errorf("%s: %v, and the server was back: %v", what, err, back.Load())
			}
		})
	}
	began.Wait()
	back.Store(true)
	serve(t, o)
	ended.Wait()
}

func TestAOneTimeCodeIsRedeemedEvenIfTheResponseIsLost(t *testing.T) {
	t.Parallel()
	way := between(t, serve(t, outer(t)).Addr().String())
	j := open(t, Config{URL: "nats://" + way.Addr().String()})
	code, err := j.OnceCode(t.Context(), "text")
	if err != nil {
		t.Fatal(err)
	}
	found, err := j.get(t.Context(), onceKey(code))
	if err != nil {
		t.Fatal(err)
	}
	way.deaf.Store(true)
	if err := j.take(t.Context(), onceKey(code), found.revision); err != nil {
		t.Errorf("first redemption: got %v", err)
	}
	if err := j.take(t.Context(), onceKey(code), found.revision); !errors.Is(err, jetstream.ErrKeyNotFound) {
		t.Errorf("second redemption: got %v", err)
	}
}

func TestHealthDetectsAnOutageWhileIdle(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("detecting an outage takes 10 s")
	}
	o := outer(t)
	s := serve(t, o)
	j := open(t, Config{URL: s.ClientURL()})
	s.Shutdown()
	s.WaitForShutdown()
	until(t, "Health reports the outage", func() bool { return errors.Is(j.Health(), ErrAway) })
	serve(t, o)
	until(t, "Health reports recovery", func() bool { return j.Health() == nil })
}

func TestAfterLosingItsDiskAServerAcceptsWritesAndFollowersSeeTheLoss(t *testing.T) {
	t.Parallel()
	o := outer(t)
	s := serve(t, o)
	journals := []*Journal{open(t, Config{URL: s.ClientURL()}), open(t, Config{URL: s.ClientURL()})}
	for i := range 3 {
		mustAppend(t, journals[0], "a", entry("%d", i))
	}
	ended := make(chan error, len(journals))
	ctx, cancel := context.WithTimeout(t.Context(), 15*time.Second)
	defer cancel()
	for _, j := range journals {
		follows := make(chan bool)
		go func() {
			var last error
			for b, err := range j.Follow(ctx, "a", 1) {
				if last = err; err == nil && !b.More {
					close(follows)
				}
			}
			ended <- last
		}()
		<-follows
	}
	s.Shutdown()
	s.WaitForShutdown()
	o.StoreDir = t.TempDir()
	serve(t, o)
	for range journals {
		if err := <-ended; !errors.Is(err, ErrPurged) {
			t.Errorf("a follower got %v", err)
		}
	}
	for i, j := range journals {
		if _, err := j.Append(ctx, "b", entry("%d", i)); err != nil {
			t.Error(err)
		}
		if err := j.Keep(ctx, "b", "note", []byte("new")); err != nil {
			t.Error(err)
		}
	}
	same(t, follow(t, journals[0], "b", 2), follow(t, journals[1], "b", 2))
}
