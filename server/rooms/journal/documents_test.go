package journal

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// The model is a map. Each step is a transaction of a few writes, which sometimes fails at its end.
func TestDocumentsAgreeWithAModelThroughRandomTransactions(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		random, b := rand.New(rand.NewPCG(1, 2)), j.Coursework()
		pick := func(from ...string) string { return from[random.IntN(len(from))] }
		names := []string{"a", "A", "a_", "a.b", "a.c", "a.b.c", "a.c.c", "ab.b", "b.b.c.d"}
		patterns := append([]string{">", "*", "a.>", "a.*", "*.b", "a.*.c", "*.*.c.>"}, names...)
		matches := func(pattern, name string) bool {
			return regexp.MustCompile("^" + strings.NewReplacer(".", `\.`, "*", `[^.]+`, ">", ".+").Replace(pattern) + "$").MatchString(name)
		}
		const marker = "marker"
		models := map[string]map[string]string{"x": {}, "y": {}}
		errUndo := errors.New("undo")
		for step := range 150 {
			owner := pick("x", "y")
			model := maps.Clone(models[owner])
			forget := func(pattern string) {
				maps.DeleteFunc(model, func(name, _ string) bool { return matches(pattern, name) })
			}
			before, _ := b.Version(t.Context(), owner)
			err := b.Update(t.Context(), owner, func(ctx context.Context) error {
				for range 3 {
					name, pattern := pick(names...), pick(patterns...)
					switch random.IntN(6) {
					case 0:
						forget(pattern)
						must(t, b.Forget(ctx, owner, pattern))
					case 1:
						forget(pattern)
						model[name] = marker
						must(t, b.Delete(ctx, owner, name, pattern))
					default:
						model[name] = strings.Repeat("x", random.IntN(9))
						must(t, b.Put(ctx, owner, name, []byte(model[name])))
					}
				}
				if step%5 == 0 {
					return errUndo
				}
				return nil
			})
			changed := err == nil && !maps.Equal(model, models[owner])
			if err == nil {
				models[owner] = model
			} else if err != errUndo {
				t.Fatal(err)
			}
			if after, _ := b.Version(t.Context(), owner); changed && after == before || err != nil && after != before {
				t.Fatalf("step %d: the version went from %d to %d, with the result %v", step, before, after, err)
			}

			pattern, bytes := pick(patterns...), 0
			var wantNames []string
			var wantAll []Document
			for _, name := range slices.Sorted(maps.Keys(models[owner])) {
				want := models[owner][name]
				text, err := b.Get(t.Context(), owner, name)
				if want == marker && err != ErrDeleted || want != marker && (string(text) != want || err != nil) {
					t.Fatalf("step %d: %s is %q, %v, want %q", step, name, text, err, want)
				}
				if bytes += len(text); matches(pattern, name) {
					wantNames = append(wantNames, name)
				}
				if matches(pattern, name) && want != marker {
					wantAll = append(wantAll, Document{name, []byte(want)})
				}
			}
			gotNames, errNames := b.Names(t.Context(), owner, pattern)
			gotAll, errAll := b.All(t.Context(), owner, pattern)
			sizes, errSizes := j.Sizes(t.Context())
			owners, errOwners := b.Owners(t.Context())
			must(t, errors.Join(errNames, errAll, errSizes, errOwners))
			if !slices.Equal(gotNames, wantNames) || fmt.Sprint(gotAll) != fmt.Sprint(wantAll) {
				t.Fatalf("step %d: %s matches %v and %v, want %v and %v", step, pattern, gotNames, gotAll, wantNames, wantAll)
			}
			if sizes[owner] != int64(bytes) || slices.Contains(owners, owner) != (len(models[owner]) > 0) {
				t.Fatalf("step %d: the sizes are %v and the owners %v, but %s has %v", step, sizes, owners, owner, models[owner])
			}
		}
	})
}

func TestConcurrentTransactionsLoseNoUpdateAndAViewSeesEachWhole(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		b := j.Coursework()
		var all sync.WaitGroup
		for range 40 {
			all.Go(func() {
				err := b.Update(t.Context(), "x", func(ctx context.Context) error {
					text, _ := b.Get(ctx, "x", "count")
					text = append(text, '|')
					return errors.Join(b.Put(ctx, "x", "count", text), j.Rooms().Put(ctx, "y", "copy", text))
				})
				err = errors.Join(err, b.View(t.Context(), func(ctx context.Context) error {
					count, _ := b.Get(ctx, "x", "count")
					if copied, _ := j.Rooms().Get(ctx, "y", "copy"); len(copied) != len(count) {
						return fmt.Errorf("the count is %d, and its copy %d", len(count), len(copied))
					}
					return nil
				}))
				if err != nil {
					t.Error(err)
				}
			})
		}
		all.Wait()
		if text, err := b.Get(t.Context(), "x", "count"); len(text) != 40 {
			t.Errorf("40 updates counted to %d, %v", len(text), err)
		}
	})
}

func TestATransactionThatPanicsIsUndoneAndHoldsUpNobody(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		func() {
			defer func() { _ = recover() }()
			_ = j.Rooms().Update(t.Context(), "a", func(ctx context.Context) error { panic(j.Rooms().Put(ctx, "a", "half", nil)) })
		}()
		must(t, j.Rooms().Put(t.Context(), "a", "whole", nil))
		if names, err := j.Rooms().Names(t.Context(), "a", ">"); !slices.Equal(names, []string{"whole"}) {
			t.Errorf("got %v, %v", names, err)
		}
	})
}

func TestARoomsDocumentsAndVotesGoWithIt(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		for _, room := range []string{"a", "b"} {
			mustAppend(t, j, room, entry("first"))
			must(t, errors.Join(j.Rooms().Put(t.Context(), room, "try.1.2", nil), j.Vote(t.Context(), room, 1, 2, "yes")))
		}
		must(t, j.Purge(t.Context(), "a"))
		if ids, err := j.RoomIDs(t.Context()); !slices.Equal(ids, []string{"b"}) {
			t.Errorf("got %v, %v", ids, err)
		}
		for _, name := range []string{"", "a b", "*", "a.>", "a..b"} {
			if err := j.Rooms().Put(t.Context(), "a", name, nil); err == nil || !strings.Contains(err.Error(), "expected") {
				t.Errorf("%q: %v", name, err)
			}
		}
	})
}

func TestOnlyOldOneTimeCodesAreDropped(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		code, err := j.OnceCode(t.Context(), "the text")
		must(t, errors.Join(err, j.DropOnceCodes(t.Context(), time.Hour)))
		if _, err := j.Promised(t.Context(), code, time.Hour); err != nil {
			t.Errorf("a new code: %v", err)
		}
		must(t, j.DropOnceCodes(t.Context(), 0))
		if _, err := j.Promised(t.Context(), code, time.Hour); err != ErrNoRoom {
			t.Errorf("an old code: %v", err)
		}
	})
}

func TestACodeForOnceIsGoodForOneOfManyWhoAskAtOnce(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		code, err := j.OnceCode(t.Context(), "the text")
		if err != nil {
			t.Fatal(err)
		}
		var got atomic.Int32
		var all sync.WaitGroup
		for range 16 {
			all.Go(func() {
				switch text, err := j.Redeem(t.Context(), strings.ToLower(code), time.Minute); {
				case err == nil && text == "the text":
					got.Add(1)
				case !errors.Is(err, ErrNoRoom):
					t.Errorf("%q, %v", text, err)
				}
			})
		}
		all.Wait()
		if got.Load() != 1 {
			t.Errorf("%d have redeemed it", got.Load())
		}
		if code, err = j.OnceCode(t.Context(), "old"); err != nil {
			t.Fatal(err)
		}
		if _, err := j.Redeem(t.Context(), code, 0); err != ErrNoRoom {
			t.Errorf("one that is too old: %v", err)
		}
	})
}

func TestOfEachVoterTheLastAnswerBeforeTheClosingCounts(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		vote := func(question, voter int, answer string) {
			t.Helper()
			if err := j.Vote(t.Context(), "a", question, voter, answer); err != nil {
				t.Fatal(err)
			}
		}
		mustAppend(t, j, "a", entry("asked"))
		vote(1, 7, "n1")
		vote(1, 7, "n2")
		vote(1, 8, "n1")
		vote(2, 7, "another question")
		closed := mustAppend(t, j, "a", entry("closed"))
		vote(1, 7, "too late")
		vote(1, 9, "too late")
		mustAppend(t, j, "a", entry("more"))
		got, err := j.Votes(t.Context(), "a", 1, closed)
		if err != nil || len(got) != 2 || got[7] != "n2" || got[8] != "n1" {
			t.Errorf("got %v, %v", got, err)
		}
		if got, err = j.Votes(t.Context(), "a", 1, 0); err != nil || len(got) != 3 {
			t.Errorf("up to now: %v, %v", got, err)
		}
	})
}

func TestTwoProcessesDoNotShareADirectory(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	if _, err := Open(t.Context(), Config{Dir: j.Dir, Log: j.Log}); err == nil || !strings.Contains(err.Error(), "another process") {
		t.Errorf("got %v", err)
	}
	j.Close()
	open(t, Config{Dir: j.Dir})
}
