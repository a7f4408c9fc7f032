package journal

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"quorumlab/server/internal/storage/pgtest"
)

func TestEntriesThatArriveWhileOneIsSavedShareAMessage(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	var authors sync.WaitGroup
	for i := range 200 {
		authors.Go(func() { mustAppend(t, j, "a", entry("%d", i)) })
	}
	authors.Wait()
	messages := map[uint64]int{}
	for _, e := range follow(t, j, "a", 200) {
		messages[e.Seq]++
	}
	if len(messages) > 100 {
		t.Errorf("200 entries at once took %d messages", len(messages))
	}
	for seq, entries := range messages {
		if entries > messageEntries {
			t.Errorf("message %d has %d entries", seq, entries)
		}
	}
}

func TestEntriesWithADeadlineWaitToShareAMessage(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	send := func(t *testing.T, room string, within time.Duration, i int) {
		t.Helper()
		if err := j.SendBy(room, time.Now().Add(within), func(uint64, error) {}, entry("%d", i)); err != nil {
			t.Fatal(err)
		}
	}
	for room, c := range map[string]struct {
		entries int
		last    time.Duration // the others have an hour
	}{
		"urgent-entry":     {3, 0},
		"earlier-deadline": {3, 20 * time.Millisecond},
		"full-message":     {messageEntries, time.Hour},
	} {
		t.Run(room, func(t *testing.T) {
			send(t, room, time.Hour, 0)
			until(t, "the first entry waits", func() bool {
				j.mu.Lock()
				defer j.mu.Unlock()
				return j.rooms[room] != nil && j.rooms[room].gathering != nil
			})
			for i := 1; i < c.entries-1; i++ {
				send(t, room, time.Hour, i)
			}
			send(t, room, c.last, c.entries-1)
			all := follow(t, j, room, c.entries)
			for i, e := range all {
				if string(e.Body) != string(entry("%d", i)) || e.Seq != all[0].Seq {
					t.Errorf("entry %d is %s in message %d; the first is in message %d", i, e.Body, e.Seq, all[0].Seq)
				}
			}
		})
	}
	t.Run("alone", func(t *testing.T) {
		send(t, "alone", 50*time.Millisecond, 0)
		follow(t, j, "alone", 1)
	})
}

func TestClosingAnswersEntriesThatWaitForTheirDeadline(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	var answer error
	if err := j.SendBy("a", time.Now().Add(time.Hour), func(_ uint64, err error) { answer = err }, entry("waits")); err != nil {
		t.Fatal(err)
	}
	j.Close()
	if !errors.Is(answer, ErrUnknown) {
		t.Errorf("got %v, want %v", answer, ErrUnknown)
	}
}

func TestEntriesOfOneAppendStayTogetherUnderTheSequenceItReturned(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		var authors sync.WaitGroup
		var seqs [50]uint64
		for i := range seqs {
			authors.Go(func() { seqs[i] = mustAppend(t, j, "a", entry("%d", i), entry("%d again", i)) })
		}
		authors.Wait()
		all := follow(t, j, "a", 2*len(seqs))
		for n := 0; n < len(all); n += 2 {
			var i int
			fmt.Sscanf(string(all[n].Body), `{"say":"%d"}`, &i)
			if string(all[n+1].Body) != string(entry("%d again", i)) || all[n].Seq != seqs[i] || all[n+1].Seq != seqs[i] {
				t.Errorf("append returned %d; the log has %v, %v", seqs[i], all[n], all[n+1])
			}
		}
	})
}

// nearlyFill leaves one place in a room's log.
func nearlyFill(t *testing.T, j *Journal, room string) {
	t.Helper()
	must(t, j.transact(t.Context(), writing, func(tx *transaction) error {
		return tx.put(Record{Bucket: LogBucket, Owner: room, Name: MessageName(MessagesMax - 1), Body: []byte(`[{}]`)})
	}))
}

func TestAFullLogRefusesEntriesAndKeepsTheOldest(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	mustAppend(t, j, "a", entry("0"))
	nearlyFill(t, j, "a")
	mustAppend(t, j, "a", entry("last"))
	if _, err := j.Append(t.Context(), "a", entry("3")); err != ErrFull {
		t.Errorf("a full log answered %v", err)
	}
	mustAppend(t, j, "b", entry("another room has room"))
	if first := follow(t, j, "a", 1)[0]; string(first.Body) != string(entry("0")) {
		t.Errorf("the first entry is now %s", first.Body)
	}
}

func TestOfTwoWhoWantTheLastPlaceInALogOneGetsIt(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	journals := [2]*Journal{open(t, Config{URL: url}), open(t, Config{URL: url})}
	for i := range 20 {
		name := fmt.Sprint("room", i)
		nearlyFill(t, journals[0], name)
		answers := make(chan error, len(journals))
		for _, j := range journals {
			go func() { _, err := j.Append(t.Context(), name, entry("last")); answers <- err }()
		}
		if a, b := <-answers, <-answers; (a == nil) == (b == nil) || errors.Join(a, b).Error() != ErrFull.Error() {
			t.Errorf("%s: the answers are %v and %v", name, a, b)
		}
	}
}

func TestWithoutAnswerEntriesWaitUpToALimitAndAreSavedOnceLater(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	mustAppend(t, j, "earlier", entry("first"))
	resume := stall(j)

	ctx, giveUp := context.WithCancel(t.Context())
	var authors sync.WaitGroup
	var unknown, busy atomic.Int32
	for range waitingMax/messageEntries + 10 {
		authors.Go(func() {
			entries := make([]json.RawMessage, messageEntries)
			for i := range entries {
				entries[i] = entry("later")
			}
			switch _, err := j.Append(ctx, "a", entries...); {
			case errors.Is(err, ErrUnknown) && errors.Is(err, context.Canceled):
				unknown.Add(1)
			case errors.Is(err, ErrBusy):
				busy.Add(1)
			default:
				t.Errorf("without a log store: %v", err)
			}
		})
	}
	for busy.Load() == 0 {
		time.Sleep(time.Millisecond)
	}
	giveUp()
	authors.Wait()
	resume()
	n := int(unknown.Load()) * messageEntries
	follow(t, j, "a", n)
	mustAppend(t, j, "a", entry("last"))
	if all := follow(t, j, "a", n+1); len(all) != n+1 || string(all[n].Body) != string(entry("last")) {
		t.Errorf("%d entries were waiting; with the last the log has %d", n, len(all))
	}
}

// stall keeps SQLite's writer busy, as a disk that doesn't respond would.
func stall(j *Journal) (resume func()) {
	resumed := make(chan struct{})
	j.db.(*sqlite).jobs <- func() { <-resumed }
	return func() { close(resumed) }
}
