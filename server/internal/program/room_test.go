package program

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"
)

// runRoom runs `quorumlab room` with the given standard input.
func runRoom(t *testing.T, input string, stderr io.Writer, args ...string) (code int, stdout string) {
	var out bytes.Buffer
	code = withStreams(strings.NewReader(input), &out, stderr).Run(t.Context(), append([]string{"room"}, args...))
	return code, out.String()
}

// chanWriter sends each write to a channel.
type chanWriter chan string

func (s chanWriter) Write(p []byte) (int, error) { s <- string(p); return len(p), nil }

// servedRooms starts a server, and waits until it can save rooms.
func servedRooms(t *testing.T) (site string) {
	site = served(t)
	for ready := false; !ready; time.Sleep(5 * time.Millisecond) {
		r, _ := get(t, site+"/readyz")
		ready = r.StatusCode == http.StatusOK
	}
	return site
}

func TestARoomOpenedFromATimePlaysItsScenario(t *testing.T) {
	site := servedRooms(t)
	const script = "cluster mutex nodes=3\ncommand n1 acquire\nrun until=inside\ncrash n2\nrun 50ms\n"
	hashAt := func(input string, flags ...string) (hash, told string) {
		t.Helper()
		var stderr bytes.Buffer
		status, out := runRoom(t, input, &stderr, append([]string{"open", "-", "--as", "Ana", "--server", site, "--hash"}, flags...)...)
		if status != 0 {
			t.Fatalf("%q: %d, %s", flags, status, &stderr)
		}
		return out, stderr.String()
	}
	want, _ := hashAt(script, "--do", "play", "--until", "400ms")
	if got, told := hashAt(script+"branch other at=1ms\ncrash n3\n", "--from", "0s", "--do", "play", "--until", "400ms"); got != want || !strings.Contains(told, "only its main branch") {
		t.Errorf("got %q and %q, want the hash %q and a note on branches", got, told, want)
	}
	// At 0s n2 is still up, so it can be crashed. At the end of the scenario it is down.
	if got, _ := hashAt(script, "--from", "0s", "--do", "crash n2", "--do", "play", "--until", "400ms"); got == want {
		t.Error("an action before the scenario's changed nothing")
	}
	if got, _ := hashAt(script, "--from", "400ms", "--until", "400ms"); got != want {
		t.Errorf("a room that starts at 400ms has the hash %q there, want %q", got, want)
	}
	for _, text := range []string{
		"system\npart log kafka broker=3\nvisitors people\n  on order\n    call log send $id\nat 5ms crash log.n1\n",
		"class Server:\n    def do_add(self, n=1):\n        self.total = n\n",
	} {
		want, _ := hashAt(text, "--do", "play", "--until", "50ms")
		if got, _ := hashAt(text, "--from", "50ms", "--until", "50ms"); got != want {
			t.Errorf("%q has the hash %q with --from, and %q without", text, got, want)
		}
	}
}

func TestClientsOpenAndJoinARoomFromTheCommandLineAndAgreeOnItsHash(t *testing.T) {
	site := servedRooms(t)
	told, hash := make(chanWriter, 100), make(chan string)
	go func() {
		_, out := runRoom(t, "", told, "open", "raft/leader-crash", "--as", "Ana", "--can", "act", "--server", site, "--do", "play", "--until", "3s", "--hash")
		hash <- out
	}()
	code := regexp.MustCompile(`[2-9A-Z]{7}`).FindString(<-told)
	status, out := runRoom(t, "crash n2\ncrash\ncrash n2\n", told, "join", code, "--as", "Ben", "--server", site, "--do", "-", "--until", "3s")
	if none, twice := <-told, <-told; status != 1 || !strings.HasPrefix(none, "crash: ") || !strings.HasPrefix(twice, "crash n2: rejected: ") {
		t.Errorf("a malformed action and a rejected one: got %d, %q and %q", status, none, twice)
	}
	for _, line := range []string{`Ana +play`, `the room +join Ben`, `Ben +crash n2`, `3000ms  main, after \d+ events: hash ` + <-hash} {
		if !regexp.MustCompile(line).MatchString(out) {
			t.Errorf("expected a line %q in\n%s", line, out)
		}
	}
}

func TestRoomUsageErrorsSayWhatWasExpected(t *testing.T) {
	site := httptest.NewServer(http.NotFoundHandler()) // so that a missed error can't reach the default server
	defer site.Close()
	for want, args := range map[string][]string{
		"expected `join CODE` or `open SCENARIO`": {"enter", "KHD472M"},
		"--as NAME is required":                   {"open", "raft/leader-crash"},
		"--from applies only to `room open`":      {"join", "KHD472M", "--from", "1s"},
		"--from must be 0s or later":              {"open", "raft/leader-crash", "--as", "Ana", "--from", "-1s"},
		"use watch, act or drive":                 {"open", "raft/leader-crash", "--as", "Ana", "--can", "fly"},
		"expected comma-separated URLs":           {"join", "KHD472M", "--server", "localhost"},
	} {
		var told bytes.Buffer
		if status, _ := runRoom(t, "", &told, append([]string{"--server", site.URL}, args...)...); status != 2 || !strings.Contains(told.String(), want) {
			t.Errorf("%q: got %d, %q", args, status, told.String())
		}
	}
}
