package rooms

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/fingerprint"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/wire"
)

// A release's folder in testdata has these files. testdata/README.md says how to make one.
const (
	releasedDataFile     = "data.zip"
	releasedContentsFile = "contents.json"
)

// releasedContents is what a release's server said about its data directory, just before it stopped.
type releasedContents struct {
	Written   time.Time         `json:"written"` // by the server's clock
	Student   wire.Pass         `json:"student"`
	Log       []json.RawMessage `json:"log"`
	Events    string            `json:"events"` // the fingerprint of the branch shown, after its first second
	Exchanges []exchange        `json:"exchanges"`
}

// An exchange is a request that only reads, with its response.
type exchange struct {
	Path     string          `json:"path"`
	Request  json.RawMessage `json:"request"`
	Status   int             `json:"status"`
	Response json.RawMessage `json:"response"`
}

func TestEachReleasesDataDirectoryOpensWhole(t *testing.T) {
	t.Parallel()
	if *releaseBinary != "" {
		recordRelease(t, *releaseBinary, "testdata/released-new")
	}
	folders, err := filepath.Glob("testdata/released-*")
	if err != nil || len(folders) == 0 {
		t.Fatalf("expected releases in testdata, got %v, %v", folders, err)
	}
	for _, folder := range folders {
		t.Run(filepath.Base(folder), func(t *testing.T) {
			dir, want := unpackReleased(t, folder)
			s := openReleased(t, dir)
			s.sweepAt(want.Written.Add(24*time.Hour), 0)
			for _, e := range want.Exchanges {
				s.repeat(e)
			}
			s.rejoin(want)
		})
	}
}

// openReleased uses the shortest retention of any release, so that no deletion date is postponed.
func openReleased(t *testing.T, dir string) *site {
	return open(t, func(c *Config) { c.Journal.Dir, c.KeepWork = dir, 14*day })
}

// unpackReleased makes a copy of a release's data directory.
func unpackReleased(t *testing.T, folder string) (dir string, contents releasedContents) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(folder, releasedContentsFile))
	if err != nil {
		t.Fatal(err)
	}
	mustRead(t, text, &contents)
	if contents.Written.Year() < 2100 {
		t.Fatalf("the data is dated %v, so it will expire: see testdata/README.md", contents.Written)
	}
	data, err := zip.OpenReader(filepath.Join(folder, releasedDataFile))
	if err != nil {
		t.Fatal(err)
	}
	defer data.Close()
	dir = t.TempDir()
	if err := os.CopyFS(dir, data); err != nil {
		t.Fatal(err)
	}
	return dir, contents
}

// sweepAt sweeps the rooms and classes at a time, after so much uptime.
func (s *site) sweepAt(now time.Time, uptime time.Duration) {
	s.t.Helper()
	s.until("the server's own first sweep is over", func() bool {
		s.h.sweeping.Lock()
		defer s.h.sweeping.Unlock()
		return s.h.uptime != retention.Meter{}
	})
	up := retention.Uptime{Total: uptime, Process: uptime}
	if err := errors.Join(s.h.sweepClasses(now, up), s.h.sweep(now, up)); err != nil {
		s.t.Fatal(err)
	}
}

// repeat sends a recorded request, and fails unless the response still has all that it had.
func (s *site) repeat(e exchange) {
	s.t.Helper()
	status, text := s.rawPost(e.Path, e.Request)
	if status != e.Status {
		s.t.Errorf("%s %s: got %d %s, want %d", e.Path, jsonOf(e.Request), status, text, e.Status)
		return
	}
	if status != http.StatusOK { // a refusal may be reworded
		return
	}
	var got, want any
	mustRead(s.t, []byte(text), &got)
	mustRead(s.t, e.Response, &want)
	for _, loss := range losses(e.Path, got, want) {
		s.t.Error(loss)
	}
}

// losses lists the parts of a released JSON value that today's lacks or has changed. An object may gain members.
func losses(path string, got, want any) (found []string) {
	switch want := want.(type) {
	case map[string]any:
		members, _ := got.(map[string]any)
		for name, value := range want {
			// These are not stored. They follow the server's clock and flags, or are a hash of responses that may gain members.
			if computed := name == "now" || name == "deletesMax" || name == "revision"; !computed || members[name] == nil {
				found = append(found, losses(path+"."+name, members[name], value)...)
			}
		}
		return found
	case []any:
		if items, _ := got.([]any); len(items) == len(want) {
			for i := range want {
				found = append(found, losses(fmt.Sprintf("%s[%d]", path, i), items[i], want[i])...)
			}
			return found
		}
	}
	if !reflect.DeepEqual(got, want) {
		found = append(found, fmt.Sprintf("%s: got %s, want %s", path, jsonOf(got), jsonOf(want)))
	}
	return found
}

// rejoin enters the room with a student's pass and with its join code, and replays its log.
func (s *site) rejoin(want releasedContents) {
	s.t.Helper()
	for _, greeting := range []wire.Hello{hello(want.Student), {M: "hello", V: wire.Version, Code: want.Student.Code}} {
		c := s.enterAs(greeting)
		if c.welcome.N < len(want.Log) {
			s.t.Fatalf("the log has %d entries, want %d", c.welcome.N, len(want.Log))
		}
		c.has(len(want.Log))
		for i, entry := range want.Log {
			if jsonOf(c.log[i]) != jsonOf(entry) {
				s.t.Errorf("entry %d: got %s, want %s", i+1, c.log[i], jsonOf(entry))
			}
		}
		if got := firstSecond(s.t, c.room); got != want.Events {
			s.t.Errorf("the run has the events %s, want %s", got, want.Events)
		}
	}
}

// firstSecond returns the fingerprint of a room's run, computed with this build's engines.
func firstSecond(t testing.TB, r *roomlog.Room) string {
	t.Helper()
	run, _ := ran(t, r)
	return fingerprint.OfBranch(run.Recording())
}
