package journal

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"
)

func TestAllFollowersGetTheSameWhileManyAppend(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		const authors, each = 16, 50
		var work, readers sync.WaitGroup
		logs := make([][]Entry, 6)
		for i := range logs {
			readers.Go(func() {
				for i > 0 && len(follow(t, j, "a", i*100)) == 0 { // each begins at another moment
				}
				logs[i] = follow(t, j, "a", authors*each)
			})
		}
		for a := range authors {
			work.Go(func() {
				for k := range each {
					mustAppend(t, j, "a", entry("%d.%d", a, k))
					mustAppend(t, j, fmt.Sprint("other", a), entry("noise"))
				}
			})
		}
		work.Wait()
		readers.Wait()
		late := follow(t, j, "a", authors*each)
		for _, log := range logs {
			same(t, log, late)
		}

		next := [authors]int{}
		for i, e := range late {
			var a, k int
			fmt.Sscanf(string(e.Body), `{"say":"%d.%d"}`, &a, &k)
			if e.Index != i+1 || k != next[a] {
				t.Fatalf("entry %d has index %d and is %s: expected number %d of its author", i+1, e.Index, e.Body, next[a])
			}
			next[a]++
		}
	})
}

func TestALateFollowerGetsAllPagesOfHistoryAndIsToldWhereItEnds(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		const n = pageMessages + 20
		for i := range n {
			mustAppend(t, j, "a", entry("%d", i))
		}
		for _, from := range []int{1, n - 5, n + 1} {
			want, more := from, true
			for b, err := range j.Follow(t.Context(), "a", from) {
				if err != nil {
					t.Fatal(err)
				}
				for _, e := range b.Entries {
					if e.Index != want || string(e.Body) != string(entry("%d", want-1)) {
						t.Fatalf("from %d: got entry %d, %s, expected %d", from, e.Index, e.Body, want)
					}
					want++
				}
				if more = b.More; !more {
					break
				}
			}
			if more || want != n+1 {
				t.Errorf("from %d: history ended before %d", from, want)
			}
		}
	})
}

func TestALostLiveMessageIsFetchedBeforeTheNext(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	mustAppend(t, j, "a", entry("0"))
	n := 0
	for b, err := range j.Follow(t.Context(), "a", 1) {
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range b.Entries {
			if string(e.Body) != string(entry("%d", n)) {
				t.Fatalf("entry %d is %s", n, e.Body)
			}
			n++
		}
		if n == 1 && !b.More {
			deaf(j, func() { mustAppend(t, j, "a", entry("1")); mustAppend(t, j, "a", entry("2")) })
			mustAppend(t, j, "a", entry("3"))
		}
		if n == 4 {
			return
		}
	}
}

func TestALostLastMessageIsFoundInTheStore(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	mustAppend(t, j, "a", entry("0"))
	for b, err := range j.Follow(t.Context(), "a", 1) {
		if err != nil {
			t.Fatal(err)
		}
		if len(b.Entries) > 0 && b.Entries[0].Index == 2 {
			return
		}
		if !b.More {
			deaf(j, func() { mustAppend(t, j, "a", entry("1")) })
		}
	}
}

// deaf loses all live messages of what do appends to room a.
func deaf(j *Journal, do func()) {
	j.mu.Lock()
	r := j.rooms["a"]
	followers := r.followers
	r.followers = map[*follower]bool{}
	j.mu.Unlock()
	do()
	j.mu.Lock()
	defer j.mu.Unlock()
	r.followers, j.rooms["a"] = followers, r
}

func TestAFollowerThatDoesNotKeepUpIsToldSoAndHoldsUpNobody(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	large := entry("%s", strings.Repeat("x", EntryMax-20))
	appended := 0
	var last error
	for b, err := range j.Follow(t.Context(), "a", 1) {
		if last = err; err != nil || b.More {
			continue
		}
		for ; appended <= backlogMax/len(large)+1; appended++ {
			mustAppend(t, j, "a", large)
		}
	}
	if last != ErrSlow {
		t.Errorf("it got %v", last)
	}
	if all := follow(t, j, "a", appended); len(all) != appended {
		t.Errorf("beginning again it got %d entries of %d", len(all), appended)
	}
}

func TestPurgingARoomEndsItsFollowersAndLeavesOtherRooms(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		mustAppend(t, j, "a", entry("gone"))
		mustAppend(t, j, "b", entry("stays"))
		var last error
		for b, err := range j.Follow(t.Context(), "a", 1) {
			if last = err; err == nil && !b.More {
				if err := j.Purge(t.Context(), "a"); err != nil {
					t.Fatal(err)
				}
			}
		}
		if last != ErrPurged {
			t.Errorf("the follower got %v", last)
		}
		follow(t, j, "b", 1)
		for b, err := range j.Follow(t.Context(), "a", 1) {
			if err != nil || len(b.Entries) > 0 || b.More {
				t.Errorf("the purged room has %v, %v", b, err)
			}
			break
		}
	})
}

func TestNothingIsStampedBeforeAHorizonThatWasGivenOut(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	ctx, stop := context.WithTimeout(t.Context(), time.Minute)
	defer stop()
	var authors sync.WaitGroup
	for a := range 8 {
		authors.Go(func() {
			for ctx.Err() == nil {
				mustAppend(t, j, "a", entry("%d", a))
			}
		})
	}
	horizon, entries := int64(0), 0
	for b, err := range j.Follow(ctx, "a", 1) {
		if err != nil {
			t.Errorf("after %d entries: %v", entries, err)
			break
		}
		if entries >= 500 {
			break
		}
		for _, e := range b.Entries {
			if entries++; e.Stamp <= horizon {
				t.Fatalf("entry %d is stamped %d µs before the horizon", e.Index, horizon-e.Stamp)
			}
		}
		if !b.More {
			if entries%10 == 0 {
				mustAppend(t, j, "a", entry("saved, and not yet followed"))
			}
			horizon = j.Horizon("a")
		}
	}
	stop()
	authors.Wait()
	if now := time.Now().UnixMicro(); j.Horizon("a") < now-1 {
		t.Error("the horizon of a room at rest stands still")
	}
}
