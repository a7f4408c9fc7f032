package journal

import (
	"fmt"
	"strings"
	"sync"
	"testing"
)

func TestACodeLeadsToItsRoomHoweverItIsTyped(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	j := open(t, Config{Dir: dir})
	code, err := j.NewCode(t.Context(), "a")
	if err != nil {
		t.Fatal(err)
	}
	j.Close()
	j = open(t, Config{Dir: dir})
	for _, typed := range []string{code, strings.ToLower(code), " " + code[:3] + "  " + code[3:] + "\n"} {
		if room, err := j.RoomOf(t.Context(), typed); room != "a" || err != nil {
			t.Errorf("%q led to %q, %v", typed, room, err)
		}
	}
	if err := j.DropCode(t.Context(), code); err != nil {
		t.Fatal(err)
	}
	for _, typed := range []string{code, "", "2222222", "a.b", "code.>", strings.Repeat("2", 1000)} {
		if room, err := j.RoomOf(t.Context(), typed); err != ErrNoRoom {
			t.Errorf("%.20q led to %q, %v", typed, room, err)
		}
	}
}

func TestOfManyWhoClaimOneCodeOneGetsIt(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, j *Journal) {
		var racers sync.WaitGroup
		won := make(chan string, 32)
		for i := range cap(won) {
			racers.Go(func() {
				room := fmt.Sprint("room", i)
				free, err := j.claim(t.Context(), "2222222", room)
				if err != nil {
					t.Error(err)
				}
				if free {
					won <- room
				}
			})
		}
		racers.Wait()
		if room, err := j.RoomOf(t.Context(), "2222222"); len(won) != 1 || room != <-won || err != nil {
			t.Errorf("it leads to %q, %v, and %d more believe that it is theirs", room, err, len(won))
		}
	})
}
