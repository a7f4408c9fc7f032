package roomtest

import (
	"encoding/json"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestAPageDetectsASilentServerWithin30SecondsWithoutFalsePositives(t *testing.T) {
	type told struct{ After, Asked int }
	var got map[string]told
	if err := json.Unmarshal(testkit.Node(t, "silence.ts"), &got); err != nil {
		t.Fatal(err)
	}
	if s := got["silent"]; s.After == 0 || s.After > 30 || s.Asked != 1 {
		t.Errorf("silent server: loss detected after %d s and %d echo requests, want at most 30 s and 1 request", s.After, s.Asked)
	}
	if s := got["asleep"]; s.After != 3 {
		t.Errorf("after a 30 min sleep: loss detected in second %d, want second 3, when the device wakes", s.After)
	}
	for _, well := range []string{"answered", "older", "unseen"} {
		if s := got[well]; s.After != 0 || s.Asked < 5 || s.Asked > 60 {
			t.Errorf("%s: loss detected after %d s, with %d echo requests in 10 min; want no loss and 5 to 60 requests", well, s.After, s.Asked)
		}
	}
	if s := got["playing"]; s != (told{}) {
		t.Errorf("playing room: loss detected after %d s, with %d echo requests; want neither", s.After, s.Asked)
	}
	if s := got["unseenDead"]; s.After == 0 || s.After > 180 {
		t.Errorf("hidden page: loss detected after %d s, want at most 180 s", s.After)
	}
}
