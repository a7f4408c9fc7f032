package program

import (
	"bytes"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/assets"
	"quorumlab/server/assets/manifest"
)

func TestAProvisionalSiteServesPagesAndOpensRoomsOnceItsBuildIsFinished(t *testing.T) {
	prereq.Require(t, prereq.Site)
	dir := filepath.Join(t.TempDir(), "site")
	if err := assets.Unload(dir); err != nil {
		t.Fatal(err)
	}
	finished, err := manifest.Load(os.DirFS(dir))
	if err != nil {
		t.Fatal(err)
	}
	provisional := *finished
	provisional.Build = manifest.ProvisionalBuild
	provisional.Files = slices.DeleteFunc(slices.Clone(finished.Files), func(f manifest.File) bool { return f.Type == manifest.ModuleType })
	if err := provisional.Write(dir); err != nil {
		t.Fatal(err)
	}
	site := served(t, "--site", dir)

	for path, want := range map[string]int{"/": http.StatusOK, "/readyz?exclude=rooms": http.StatusOK, "/readyz": http.StatusServiceUnavailable} {
		if r, _ := get(t, site+path); r.StatusCode != want {
			t.Errorf("%s while provisional: %s, want %d", path, r.Status, want)
		}
	}
	openRoom := func() string {
		r, err := http.Post(site+"/rooms", "application/json", strings.NewReader(`{"name": "Ana", "scenario": "cluster raft\n", "num": 1, "den": 1, "can": 1}`))
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Fatal(err)
		}
		return string(body)
	}
	if got := openRoom(); !strings.Contains(got, "still compiling") {
		t.Errorf("opening a room while provisional: %s", got)
	}

	if err := finished.Write(dir); err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(sitePoll) {
		if r, why := get(t, site+"/readyz"); r.StatusCode == http.StatusOK {
			break
		} else if time.Now().After(deadline) {
			t.Fatalf("the server did not load the finished build: %s", why)
		}
	}
	if got := openRoom(); strings.Contains(got, `"error"`) {
		t.Errorf("opening a room afterwards: %s", got)
	}
	core, _ := finished.File("core.wasm")
	if _, module := get(t, site+core.URL()); !bytes.HasPrefix(module, []byte("\x00asm")) {
		t.Errorf("%s is not served afterwards", core.Path)
	}
}

func TestASiteFolderWithoutABuildIsRefusedWithItsName(t *testing.T) {
	var errs bytes.Buffer
	dir := t.TempDir()
	code := withStreams(strings.NewReader(""), io.Discard, &errs).Run(t.Context(), append(serveArgs(t.TempDir()), "--site", dir))
	if want := "--site " + dir + ": expected a directory written by `quorumlab unpack`"; code != 1 || !strings.Contains(errs.String(), want) {
		t.Errorf("exit %d: %s", code, &errs)
	}
}
