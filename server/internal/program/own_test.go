package program

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/models/mutex"
	"quorumlab/server/assets"
	"quorumlab/server/assets/manifest"
)

type ping struct{}

type idler struct{ engine.Config[struct{}] }

func (*idler) Step(engine.Input, *engine.Out) {}

// pingProtocol returns a protocol declared in this package, which stands in for a third-party module.
func pingProtocol(name string) *engine.Protocol {
	return &engine.Protocol{
		Name: name, Title: "Pings", Params: struct{}{}, Messages: []any{ping{}}, Layout: engine.Star,
		Roles: []engine.Role{{Name: "server", Letter: 'n', Min: 1, Default: 1, Max: 3,
			New: engine.New(func(c engine.Config[struct{}]) engine.Node { return &idler{c} })}},
	}
}

func TestAThirdPartyProtocolIsInTheCatalogWithItsPackageDoc(t *testing.T) {
	m, err := With(pingProtocol("pings"))
	if err != nil {
		t.Fatal(err)
	}
	c, err := m.catalog()
	if err != nil {
		t.Fatal(err)
	}
	p, _ := c.Protocol("pings")
	if p.Module != assets.Own || p.Family == "" || !strings.Contains(p.Reference.Doc, "Package program is the whole of Quorumlab") {
		t.Errorf("got %+v", p)
	}
	if idle, ok := c.Scenario("pings/idle"); !ok || idle.Module != assets.Own {
		t.Errorf("no default scenario: %+v", p.Scenarios)
	}
	if _, ok := c.Protocol("raft"); !ok {
		t.Error("raft is gone")
	}
	if !m.shareModule([]string{"pings"}) || !m.shareModule([]string{"raft", "mutex"}) || m.shareModule([]string{"pings", "mutex"}) {
		t.Error("a room must not mix built-in and third-party protocols")
	}
}

func TestAnInvalidThirdPartyProtocolIsReported(t *testing.T) {
	for want, p := range map[string]*engine.Protocol{
		"a protocol named raft already exists": pingProtocol("raft"),
		"expected a lower-case name":           pingProtocol("Pings"),
		"cannot find its package":              {Name: "turns", Title: "Turns", Roles: mutex.Protocol.Roles, Params: mutex.Protocol.Params, Messages: mutex.Protocol.Messages, Layout: engine.Star},
	} {
		if _, err := With(p); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	t.Setenv("PATH", t.TempDir())
	if _, err := With(pingProtocol("pings")); err == nil || !strings.Contains(err.Error(), "go command not found in PATH") {
		t.Errorf("got %v", err)
	}
	if _, err := releasedAssets(t.Context()); err != errNoSite {
		t.Errorf("got %v", err)
	}
}

func TestAssetsAreUnpackedFromAReleasedProgramOnlyOnce(t *testing.T) {
	prereq.Require(t, prereq.Site)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("HOME", t.TempDir())
	t.Setenv(asProgram, "1")
	dir, err := unpackCached(t.Context(), os.Args[0])
	if err != nil {
		t.Fatal(err)
	}
	if files, err := assets.New(os.DirFS(dir)); err != nil || files.Build() != assets.Build() {
		t.Errorf("got another build, %v", err)
	}
	t.Setenv(asProgram, "") // running the binary again would run the tests
	if again, err := unpackCached(t.Context(), os.Args[0]); again != dir || err != nil {
		t.Errorf("second call: got %s, %v", again, err)
	}
	if left, _ := filepath.Glob(filepath.Join(filepath.Dir(dir), ".part-*")); len(left) > 0 {
		t.Errorf("left behind: %s", left)
	}
}

func TestAssetsBuiltFromOtherSourcesAreRejected(t *testing.T) {
	sources := fstest.MapFS{"web/src/a.ts": {Data: []byte("a")}, "web/styles/a.css": {Data: []byte("a")}}
	is, err := manifest.SourcesOf(sources)
	if err != nil {
		t.Fatal(err)
	}
	dist := fstest.MapFS{manifest.FileName: {Data: []byte(`{"sources": "` + is + `"}`)}}
	if err := sameSources(dist, sources); err != nil {
		t.Error(err)
	}
	sources["web/src/a.ts"] = &fstest.MapFile{Data: []byte("b")}
	if err := sameSources(dist, sources); err == nil || !strings.Contains(err.Error(), "its version does not match") {
		t.Errorf("got %v", err)
	}
}
