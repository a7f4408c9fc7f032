package clonetest

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAFreshCloneRunsWithGoAlone(t *testing.T) {
	c := clone(t, publish(t))
	none := t.TempDir() // stubs that hide the machine's other build tools
	for _, name := range []string{"make", "node", "npm"} {
		if err := os.WriteFile(filepath.Join(none, name), []byte("#!/bin/sh\necho \"$0 was called\" >&2\nexit 1\n"), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	c.env = append(c.env, "PATH="+none+string(os.PathListSeparator)+os.Getenv("PATH"))
	rooms := httptest.NewServer(http.NotFoundHandler())
	defer rooms.Close()
	for _, want := range []struct {
		args   string
		code   int
		prints string
		says   string
	}{
		{"run raft/leader-crash", 0, "you: crash n1", ""},
		{"run lesson/elections/split-vote --hash", 0, "\n", ""},
		{"check twophase-spec --nodes 4", 0, "The search was exhaustive.", ""},
		{"list protocols", 0, "\nraft ", ""},
		{"version", 0, "\nbuild     none", ""},
		{"licenses", 0, "\ngo.etcd.io/etcd/raft/v3 ", ""},
		{"room join KHD472M --as Ben --server " + rooms.URL, 1, "", "quorumlab room: "},
		{"serve", 1, "", "`make run`"},
	} {
		stdout, stderr, code := c.run(t, "go", append([]string{"run", "./server/cmd/quorumlab"}, strings.Fields(want.args)...)...)
		if code != want.code || !strings.Contains(stdout, want.prints) || !strings.Contains(stderr, want.says) {
			t.Errorf("%s: got %d\n%s\n%s\nwant %d, %q, %q", want.args, code, stdout, stderr, want.code, want.prints, want.says)
		}
	}
}
