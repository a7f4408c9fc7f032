package journal

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"
)

// currentReads are the reads that must reflect every acknowledged write.
func currentReads(j *Journal, code string) map[string]func(context.Context) (string, error) {
	return map[string]func(context.Context) (string, error){
		"a replaced document": func(ctx context.Context) (string, error) {
			text, err := j.Latest(ctx, "a", "replaced")
			return string(text), err
		},
		"a new document": func(ctx context.Context) (string, error) {
			text, _, err := j.Revision(ctx, "a", "added")
			return string(text), err
		},
		"all documents": func(ctx context.Context) (string, error) {
			all, err := j.AllLatest(ctx, "a", "*")
			if fmt.Sprintf("%s", all) == "[{a added new} {a replaced new}]" {
				return "new", err
			}
			return fmt.Sprintf("%s", all), err
		},
		"a new join code": func(ctx context.Context) (string, error) { return j.RoomOf(ctx, code) },
	}
}

func TestAServerThatIsCutOffNeverAnswersFromItsOldState(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("a cluster takes several seconds to elect a leader")
	}
	c := startTrio(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(c.journals[0].Keep(t.Context(), "a", "replaced", []byte("old")))
	must(c.journals[0].Keep(t.Context(), "a", "deleted", []byte("old")))
	leader := c.leader(bucketStream)
	alone, other := c.journals[leader], c.journals[(leader+1)%3]
	unanswered := func(when string, j *Journal, code string) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
		defer cancel()
		var reads sync.WaitGroup
		for what, read := range currentReads(j, code) {
			reads.Go(func() {
				if got, err := read(ctx); !errors.Is(err, ErrAway) {
					t.Errorf("%s, %s: got %q, %v; want ErrAway", when, what, got, err)
				}
			})
		}
		reads.Wait()
	}

	c.gates.Part(leader, true)
	unanswered("before the leader notices", alone, randomCode())
	must(other.Keep(t.Context(), "a", "replaced", []byte("new")))
	must(other.Replace(t.Context(), "a", "added", []byte("new"), 0))
	must(other.Forget(t.Context(), "a", "deleted"))
	code, err := other.NewCode(t.Context(), "new")
	must(err)
	unanswered("after the election", alone, code)

	// A journal has two connections, which can end up at different servers: its barrier succeeds, and the old leader answers the read.
	split := &Journal{Config: other.Config, stream: other.stream, reads: alone.reads}
	split.beside = newBucket(split, bucketName)
	split.beside.kv = other.beside.kv
	unanswered("with a barrier at the majority", split, randomCode())

	c.gates.Part(leader, false)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for i, j := range c.journals {
		for what, read := range currentReads(j, code) {
			if got, err := read(ctx); got != "new" || err != nil {
				t.Errorf("after healing, %s at server %d: got %q, %v", what, i, got, err)
			}
		}
	}

	// Each read follows its own write at another server, while other readers keep barriers in flight.
	var writers sync.WaitGroup
	for w := range 6 {
		writers.Go(func() {
			for k := range 20 {
				name, want := fmt.Sprint("writer", w), fmt.Sprint(k)
				err := c.journals[w%3].Keep(ctx, "b", name, []byte(want))
				got, errRead := c.journals[(w+1)%3].Latest(ctx, "b", name)
				if err := errors.Join(err, errRead); err != nil || string(got) != want {
					t.Errorf("%s wrote %s, and then read %q, %v", name, want, got, err)
				}
			}
		})
	}
	writers.Wait()
}

func TestAFullClusterCanStillBeRead(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("a cluster takes several seconds to elect a leader")
	}
	_, urls := together(t, 2<<20)
	j := open(t, Config{URL: urls, Replicas: 3})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	err := j.Keep(ctx, "a", "work", []byte("safe"))
	for k := 0; err == nil; k++ {
		err = j.Keep(ctx, "b", fmt.Sprint("filler", k), make([]byte, 60_000))
	}
	if !errors.Is(err, ErrStoreFull) {
		t.Fatal(err)
	}
	untilWithin(t, time.Minute, "the store is known to be full", func() bool { return j.Space() != nil })
	for range 3 {
		if text, err := j.Latest(ctx, "a", "work"); string(text) != "safe" || err != nil {
			t.Fatalf("got %q, %v", text, err)
		}
	}
	if n := j.beside.barriers.started.Load(); n != 0 {
		t.Errorf("the reads wrote %d barriers, each of which makes a full leader step down", n)
	}
}
