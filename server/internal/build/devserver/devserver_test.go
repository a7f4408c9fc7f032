package devserver

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/assets/manifest"
)

func TestWhatAMessageCallsReadyWorksBeforeAnythingElseIsBuilt(t *testing.T) {
	f := newFixture(t)
	releaseCore, releasePictures := f.hold("core"), f.hold("pictures")
	f.start("")
	f.await("The home page and Raft are ready")
	f.get("/")
	draftModule := f.named(sandboxes["raft"], "raft.wasm")
	if got := f.get(draftModule); got != "raft 1" {
		t.Errorf("the first module is %q", got)
	}
	if text, ok := f.openRoom(); ok || !strings.Contains(text, "still compiling") {
		t.Errorf("a room before all engines are built: %s", text)
	}

	releaseCore()
	f.await("All engines and rooms are ready")
	if response, why := f.request(http.MethodGet, "/readyz", ""); response.StatusCode != http.StatusOK {
		t.Errorf("not ready: %s", why)
	}
	f.requireRooms("before the pictures")
	for _, name := range testModules {
		if got := f.visit(name); got != name+" 1" {
			t.Errorf("%s is %q", name, got)
		}
	}
	withoutPictures, before := f.get("/"), f.versions()

	releasePictures()
	f.await(upToDate)
	if len(f.get("/")) <= len(withoutPictures) {
		t.Error("the home page has not gained its pictures")
	}
	if got := f.get(draftModule); got != "raft 1" {
		t.Errorf("a page from before the build was finished gets %q", got)
	}
	if after := f.versions(); after != before {
		t.Errorf("the pictures restarted the server or reloaded pages: %v, then %v", before, after)
	}
}

func TestAModuleThatAPageAsksForIsBuiltNext(t *testing.T) {
	s := &session{proxy: newProxy(nil)}
	var got []string
	for name := range s.wantedFirst([]string{"core", "stores", "raft-find", "systems"}) {
		got = append(got, name)
		asked, _ := moduleAt("/assets/" + DraftPath("raft-find"))
		s.proxy.wanted.add(asked)
	}
	if want := []string{"core", "raft-find", "stores", "systems"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestAnEditOfAnEngineRebuildsTheOpenPagesModuleFirstAndReloadsIt(t *testing.T) {
	f := started(t)
	f.visit("core")
	f.visit("systems")
	page := f.connect()
	before := f.nextVersions(page)
	release := f.hold("core")
	f.edit(sourceOf("systems"), "systems 2")
	if after := f.nextVersions(page); after.Files == before.Files {
		t.Fatalf("the page is not told to reload: %v, then %v", before, after)
	}
	if got := f.compiled(); !slices.Equal(got, []string{"systems"}) {
		t.Errorf("compiled %v before the reload", got)
	}
	f.await("Pages have the new systems module. Rooms keep their engines")
	if got := f.visit("systems"); got != "systems 2" {
		t.Errorf("after the reload the page gets %q", got)
	}
	f.requireRooms("while the others are being built")

	release()
	f.await(upToDate)
	build := fmt.Sprintf("%x", sha256.Sum256([]byte("core 1"+"raft 1"+"stores 1"+"systems 2")))
	f.requireRooms("afterwards")
	if got := f.get("/builds/" + build + "/worker.js"); got != "the worker of "+build {
		t.Errorf("rooms have %q", got)
	}
	if got := f.versions().Files; got != before.Files+1 {
		t.Errorf("the page was reloaded %d times", got-before.Files)
	}
}

func TestAnEditDuringARoundStartsTheNextWithWhatIsLeft(t *testing.T) {
	f := started(t)
	f.visit("core")
	release := f.hold("stores")
	f.edit(sourceOf("stores"), "stores 2")
	f.await("Rebuilding after a change to " + sourceOf("stores"))
	for _, text := range []string{"core 2", "core 3"} {
		f.edit(sourceOf("core"), text)
		f.until("the page gets "+text, func() bool { return f.visit("core") == text })
	}
	f.edit(styles, "/* 2 */")
	f.await("Rebuilding after a change to " + styles)
	release()
	f.await(upToDate)
	if got := f.visit("stores"); got != "stores 2" {
		t.Errorf("the first edit was forgotten: %q", got)
	}
}

func TestAnErrorIsPrintedAndTheLastGoodBuildKeepsServing(t *testing.T) {
	for _, c := range []struct{ name, file, text, prints, fix string }{
		{"engine", sourceOf("core"), malformed, sourceOf("core") + ":1:1: " + malformed, "core 2"},
		{"front end", styles, malformed, styles + ":1:1: " + malformed, "/* 2 */"},
		{"server", lesson, malformed, lesson + ":1:1: " + malformed, "# 2"},
		{"lesson", lesson, "echo lesson.md:7: no such figure >&2; " + crashing, "lesson.md:7: no such figure", "# 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := started(t)
			f.visit("core")
			home, before := f.get("/"), f.versions()
			f.edit(c.file, c.text)
			f.await(c.prints)
			f.await(lastGood)
			if f.get("/") != home || f.visit("core") != "core 1" || f.versions() != before {
				t.Error("the site has changed")
			}
			f.requireRooms("after the error")

			f.edit(c.file, c.fix)
			f.await(upToDate)
			if f.versions() == before {
				t.Error("pages are not told of the fix")
			}
		})
	}
}

func TestAnEditOfTheFrontEndCompilesNoModule(t *testing.T) {
	f := started(t)
	page := f.connect()
	before := f.nextVersions(page)
	f.edit(styles, "/* 2 */")
	if after := f.nextVersions(page); after.Files == before.Files {
		t.Fatalf("the page is not told to reload: %v, then %v", before, after)
	}
	if got := f.get(f.named("/", "site.css")); got != "/* 2 */" {
		t.Errorf("after the reload the page gets %q", got)
	}
	f.await(upToDate)
	if got := f.compiled(); len(got) > 0 {
		t.Errorf("compiled %v", got)
	}
}

func TestNoRequestFailsWhileAnEditOfALessonRestartsTheServer(t *testing.T) {
	f := started(t)
	before := f.versions()
	f.edit(lesson, "# 2")
	f.until("the server has restarted", func() bool {
		f.get("/healthz")
		return f.versions().Server != before.Server
	})
	f.requireRooms("after the restart")
	f.await(upToDate)
	if f.versions().Files != before.Files {
		t.Error("every page was reloaded, whether or not its text had changed")
	}
}

func TestRoomsOutliveARestartWhilePagesGetTheDraft(t *testing.T) {
	f := started(t)
	f.visit("core")
	before, release := f.versions(), f.hold("server")
	f.hold("stores")
	f.edit(lesson, "# 2")
	f.edit(sourceOf("core"), "core 2")
	f.until("the page gets the new module", func() bool { return f.visit("core") == "core 2" })
	release()
	f.until("the server has restarted", func() bool { return f.versions().Server != before.Server })
	f.requireRooms("after the restart")
	if got := f.visit("core"); got != "core 2" {
		t.Errorf("after the restart the page gets %q", got)
	}
}

func TestAnExistingBuildIsServedWithoutCompilingAndCanBeEdited(t *testing.T) {
	f := newFixture(t)
	drafts := t.TempDir()
	for _, name := range testModules {
		if err := replaceFile(filepath.Join(drafts, DraftPath(name)), []byte(name+" 1"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if err := f.Finish(t.Context(), drafts, false, func(string, *manifest.Manifest) error { return nil }); err != nil {
		t.Fatal(err)
	}
	f.start(filepath.Join(f.root, "dist"))
	f.await("All engines and rooms are ready")
	if got := f.visit("core"); got != "core 1" || len(f.compiled()) > 0 {
		t.Errorf("got %q, after compiling %v", got, f.compiled())
	}

	f.hold("stores")
	f.edit(sourceOf("core"), "core 2")
	f.until("the page gets the new module", func() bool { return f.visit("core") == "core 2" })
	if got := f.visit("stores"); got != "stores 1" {
		t.Errorf("a module that has not been compiled again is %q", got)
	}
}
