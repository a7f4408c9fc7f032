package journal

import (
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestOfADocumentTheLastStateIsKeptAndItGoesWithItsRoom(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	keep := func(room, name, text string) {
		t.Helper()
		if err := j.Keep(t.Context(), room, name, []byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	all := func(room, names string) (found string) {
		t.Helper()
		for d, err := range j.AllKept(t.Context(), room, names) {
			if err != nil {
				t.Fatal(err)
			}
			found += d.Room + "/" + d.Name + "=" + string(d.Text) + " "
		}
		return found
	}
	keep("a", "try.1.2", "old")
	keep("a", "try.1.2", "new")
	keep("a", "record", "of a")
	keep("b", "record", "of b")
	if text, err := j.Kept(t.Context(), "a", "try.1.2"); string(text) != "new" || err != nil {
		t.Errorf("got %q, %v", text, err)
	}
	if got := all("*", "record"); got != "a/record=of a b/record=of b " {
		t.Errorf("got %q", got)
	}
	if got := all("a", "try.*.*"); got != "a/try.1.2=new " {
		t.Errorf("got %q", got)
	}
	if err := j.Purge(t.Context(), "a"); err != nil {
		t.Fatal(err)
	}
	if _, err := j.Kept(t.Context(), "a", "record"); err != ErrNothing {
		t.Errorf("after the purge: %v", err)
	}
	if got := all("*", "record"); got != "b/record=of b " {
		t.Errorf("got %q", got)
	}
	for _, name := range []string{"", "a b", "*", "a.>", "a..b"} {
		if err := j.Keep(t.Context(), "a", name, nil); err == nil || !strings.Contains(err.Error(), "expected") {
			t.Errorf("%q: %v", name, err)
		}
	}
}

func TestACodeForOnceIsGoodForOneOfManyWhoAskAtOnce(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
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
}

func TestOfEachVoterTheLastAnswerBeforeTheClosingCounts(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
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
