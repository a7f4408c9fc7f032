package browsertest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io/fs"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/protocols/play/link"
	"quorumlab/server/assets"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/catalog"
	"quorumlab/server/rooms"
	"quorumlab/server/rooms/journal"
	server "quorumlab/server/routes"
	"quorumlab/server/servertest/cluster/clustertest"
	"quorumlab/wasm/bridge"
)

// before is a build like this one, from before an upgrade: its core has other bytes and does the same.
func before(t testing.TB, bridge int) *assets.Assets {
	t.Helper()
	unpacked := filepath.Join(t.TempDir(), "site")
	if err := assets.Unload(unpacked); err != nil {
		t.Fatal(err)
	}
	built := os.DirFS(unpacked)
	m, err := manifest.Load(built)
	if err != nil {
		t.Fatal(err)
	}
	bodies := map[string][]byte{}
	for _, f := range m.Files {
		if bodies[f.Path], err = fs.ReadFile(built, f.Path); err != nil {
			t.Fatal(err)
		}
	}
	core, _ := m.File("core.wasm")
	const path = "core-OLDERONE.wasm"
	module := append(bodies[core.Path], "\x00\x06\x05stamp"...) // a section that nobody reads
	whole := sha256.New()
	for _, f := range m.Modules() {
		if f.Path == core.Path {
			whole.Write(module)
		} else {
			whole.Write(bodies[f.Path])
		}
	}
	build := hex.EncodeToString(whole.Sum(nil))

	dist := fstest.MapFS{}
	for i := range m.Files {
		f := &m.Files[i]
		// Uncompressed, the modules exceed the 128 MiB that NATS queues for a stream, and a busy disk then drops some.
		if f.CompressedOnly() && f.Path != core.Path {
			packed, err := fs.ReadFile(built, f.Path+".br")
			if err != nil {
				t.Fatal(err)
			}
			dist[f.Path+".br"] = &fstest.MapFile{Data: packed}
			continue
		}
		body := bodies[f.Path]
		if f.Path == core.Path {
			f.Path, body = path, module
		}
		if strings.HasPrefix(f.Type, "text/javascript") {
			body = bytes.ReplaceAll(bytes.ReplaceAll(body, []byte(m.Build), []byte(build)), []byte(core.Path), []byte(path))
		}
		f.Size, f.Br, f.Gz = len(body), 0, 0
		dist[f.Path] = &fstest.MapFile{Data: body}
	}
	m.Build, m.Bridge = build, bridge
	list, err := json.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	dist[manifest.FileName] = &fstest.MapFile{Data: list}
	old, err := assets.New(dist)
	if err != nil {
		t.Fatal(err)
	}
	return old
}

// host serves a build at an address, with the rooms in dir, until it is stopped.
func host(t testing.TB, address, dir string, files *assets.Assets) (at string, stop func()) {
	t.Helper()
	log := slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
	shared := rooms.New(rooms.Config{
		Journal: journal.Config{Dir: dir, Log: log}, Protocol: all.Protocol, Engines: files, Unpack: rooms.Unpacking(assets.Unpack), Log: log,
		Proxies: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")},
	})
	playable, err := catalog.New(nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	s, err := server.New(server.Config{Catalog: playable, Assets: files, Log: log, Rooms: shared})
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx, l, nil) }()
	stop = sync.OnceFunc(func() { cancel(); <-ended })
	t.Cleanup(stop)
	for shared.Ready() != nil {
		time.Sleep(10 * time.Millisecond)
	}
	return l.Addr().String(), stop
}

func TestARoomGoesOnWithItsOwnEnginesWhenTheServerIsUpgraded(t *testing.T) {
	dir, old := t.TempDir(), before(t, bridge.Version)
	address, stop := host(t, clustertest.FreeAddress(t), dir, old)
	p := openRoomAt(t, "http://"+address, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	there := desktop
	there.allow = "WebSocket"
	teacher := enterAt(t, "http://"+address, p, there)
	teacher.inRoom()
	teacher.asks(`act('crash n1')`)
	stop()

	now, err := assets.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	host(t, address, dir, now)
	teacher.until("the teacher is in the room again", `lab.room.line.is === 'well'`)
	ana := openAt(t, "http://"+address+"/room/"+p.Code, phone)
	ana.enters("Ana")
	ana.must("she has another page", `!performance.getEntriesByType('resource').some(r => r.name.includes('OLDERONE'))`)
	ana.must("and the room's engines", `performance.getEntriesByType('resource').some(r => r.name.endsWith('/builds/`+old.Build()+`/worker.js'))`)
	teacher.asks(`until('leader')`)
	teacher.until("there is a leader", `!lab.room.clock.playing && lab.room.view.frame.nodes.some(n => n.status === 'leader')`)
	if at := same(t, teacher, ana); at.K == 0 {
		t.Errorf("nothing has happened: %+v", at)
	}
	made, err := link.Parse(get[string](ana, `lab.runFragment()`))
	if err != nil || !strings.HasPrefix(old.Build(), made.Build) {
		t.Errorf("a link that she makes names another build than the room's: %+v (%v)", made, err)
	}
}

func TestARoomWhoseEnginesSpeakAnotherLanguageIsCopied(t *testing.T) {
	dir, old := t.TempDir(), before(t, bridge.Version+1)
	address, stop := host(t, clustertest.FreeAddress(t), dir, old)
	p := openRoomAt(t, "http://"+address, map[string]any{"name": "Ms Okafor", "scenario": election, "at": []int{100_000}, "can": 1})
	stop()
	now, err := assets.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	host(t, address, dir, now)
	teacher := enterAt(t, "http://"+address, p, desktop)
	teacher.until("the page says that it can't run the room", `lab?.room?.line.is === 'older' && lab.room.view?.t === 100000`)
	was := teacher.shows()
	teacher.until("a copy is offered", `[...document.querySelectorAll('.ql-outside button')].some(b => b.textContent.includes('Copy to the current version'))`)
	teacher.click(`[...document.querySelectorAll('.ql-outside button')].find(b => b.textContent.includes('Copy to the current version'))`)
	teacher.until("the copy is another room, which goes on", `!location.pathname.endsWith('`+p.Code+`') && lab?.room?.line.is === 'well' && lab.room.view?.t === 100000`)
	if got := teacher.shows(); got != was {
		t.Errorf("the copy stands at %+v: expected %+v", got, was)
	}
	teacher.asks(`act('crash n1')`)
}

// families has a room for each module: what it runs, and what is done in it.
var families = map[string]struct{ scenario, act string }{
	"copies":      {"cluster replication seed=5\n", "command n2 promote"},
	"core":        {"cluster mutex seed=5\n", "command n1 acquire"},
	"members":     {"cluster rumor seed=5\n", "command n1 tell"},
	"operations":  {"cluster security seed=5\n", "command c1 transfer Bob 10"},
	"raft":        {election, "crash n1"},
	"services":    {"cluster rpc seed=5\n", "command c1 get"},
	"stores":      {"cluster cassandra seed=5\n", "command c1 insert key=x value=a"},
	"system":      {"system seed=5\npart db cassandra node=3\n", "crash db.n1"},
	"system-raft": {"system seed=5\npart locks etcd\n", "crash locks.n1"},
	"systems":     {"cluster sharding seed=5\n", "command c1 get key=Mia"},
}

// Without -every (make test-ui), it takes an ordinary module and the one that runs systems. Other tests upgrade a Raft room.
func TestARoomOfEachFamilyGoesOnWhenTheServerIsUpgraded(t *testing.T) {
	dir, old := t.TempDir(), before(t, bridge.Version)
	address, stop := host(t, clustertest.FreeAddress(t), dir, old)
	there := desktop
	there.allow = "WebSocket"
	teachers, codes := map[string]*tab{}, map[string]string{}
	for _, m := range all.Modules() {
		f, ok := families[m.Name]
		if !ok {
			t.Fatalf("expected a room for the module %s", m.Name)
		}
		if !*every && m.Name != "services" && m.Name != all.SystemModule {
			continue
		}
		p := openRoomAt(t, "http://"+address, map[string]any{"name": "Ms Okafor", "scenario": f.scenario, "can": 1})
		teachers[m.Name], codes[m.Name] = enterAt(t, "http://"+address, p, there), p.Code
		teachers[m.Name].inRoom()
		teachers[m.Name].asks(`act('` + f.act + `')`)
	}
	stop()
	now, err := assets.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	host(t, address, dir, now)
	for name, teacher := range teachers {
		teacher.until("the teacher is in the room of "+name+" again", `lab.room.line.is === 'well'`)
		was := teacher.shows()
		teacher.asks(`act('` + strings.Replace(families[name].act, "crash", "restart", 1) + `')`)
		ana := openAt(t, "http://"+address+"/room/"+codes[name], phone)
		ana.enters("Ana")
		ana.must("a page of the new build runs the room's engines", `performance.getEntriesByType('resource').some(r => r.name.endsWith('/builds/`+old.Build()+`/worker.js'))`)
		if at := same(t, teacher, ana); at.Hash == was.Hash {
			t.Errorf("%s: the room stands where it stood: %+v", name, at)
		}
	}
}
