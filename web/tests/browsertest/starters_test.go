package browsertest

import (
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"quorumlab/lessons"
	"quorumlab/server/assets"
	texts "quorumlab/server/lesson"
)

const sessionModule = `lab.figure.player.session.module`

// modulesNamed returns the modules that a page's markup preloads or gives to its figures, sorted.
func modulesNamed(t *testing.T, path string) []string {
	t.Helper()
	response, err := http.Get(site + path)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("%s: status %d, %v", path, response.StatusCode, err)
	}
	var names []string
	for _, match := range regexp.MustCompile(`(?: |data-)module="([^"]+)"`).FindAllSubmatch(body, -1) {
		names = append(names, string(match[1]))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func TestAPageNamesAStarterOnlyIfThatIsAllItNeeds(t *testing.T) {
	t.Parallel()
	suite.Require(t)
	for path, want := range map[string]string{
		"/play/raft":                    "raft-starter",
		"/play/raft/leader-crash":       "raft-starter",
		"/embed/raft/leader-crash":      "raft-starter",
		"/lessons/elections":            "raft-starter",
		"/play/twophase":                "commit-starter",
		"/play/threephase":              "commit-starter",
		"/play/saga":                    "commit-starter",
		"/embed/twophase/blocked":       "commit-starter",
		"/lessons/commit-or-saga":       "commit-starter",
		"/lessons/traces-and-logs":      "commit-starter operations",
		"/lessons/raft-beside-paxos":    "core",
		"/play/etcd":                    "raft",
		"/roles/twophase":               "core",
		"/play/raft?room=KHD472M":       "raft",
		"/play/twophase/blocked?room=K": "core",

		"/play/twophase/blocked?against=threephase": "core",
	} {
		if got := strings.Join(modulesNamed(t, path), " "); got != want {
			t.Errorf("%s names the modules %q, want %q", path, got, want)
		}
	}
	course, err := texts.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range course.Lessons() {
		named := modulesNamed(t, "/lessons/"+l.ID)
		for starter, full := range map[string]string{"raft-starter": "raft", "commit-starter": "core"} {
			if slices.Contains(named, starter) && slices.Contains(named, full) {
				t.Errorf("the lesson %s downloads both %s and %s", l.ID, starter, full)
			}
		}
	}
}

func TestInvitingFromAStarterKeepsTheRun(t *testing.T) {
	t.Parallel()
	// A room opens on the branch that is shown, with the actions that it inherited.
	const run = `(({k, t, frame}) => JSON.stringify([k, t, frame.hash,
		frame.nodes.filter(n => n.flags?.includes('crashed')).map(n => n.id)]))(lab.figure.shown())`
	for _, c := range []struct{ path, starter, full string }{
		{"/play/raft?at=1s", "raft-starter", "raft"},
		{"/play/twophase/all-yes?at=5ms", "commit-starter", "core"},
	} {
		t.Run(c.starter, func(t *testing.T) {
			address, modules := moduleLoggingProxy(t)
			host := openAt(t, address+c.path, firstVisit(desktop))
			host.alive()
			host.run(`await lab.figure.act('crash n2')`)
			host.until("n2 has crashed", `lab.figure.player.session.text.includes('crash n2')`)
			host.run(`lab.figure.fork()`)
			host.until("there is a new branch", `lab.figure.player.session.branches.length > 1`)
			host.run(`await lab.figure.act('crash n3')`)
			host.until("n3 has crashed", `lab.figure.player.session.text.includes('crash n3')`)
			host.run(`window.later = lab.figure.shown().t + 20000; await lab.figure.player.session.reach(later); lab.figure.seek(later)`)
			host.until("the playhead has moved on", `lab.figure.shown().t === later`)
			modules.expect(t, "alone", c.starter)
			alone := get[string](host, run)

			host.invites()
			guest := openAt(t, address+get[string](host, `location.pathname + location.search`), firstVisit(phone))
			guest.inRoom()
			same(t, host, guest)
			for who, p := range map[string]*tab{"the host": host, "the guest": guest} {
				p.must(who+" runs the full module", sessionModule+` === `+text(c.full))
				if got := get[string](p, run); got != alone {
					t.Errorf("%s sees %s, and the run was %s", who, got, alone)
				}
			}
			modules.expect(t, "in the room", c.starter, c.full)

			guest.asks(`act('restart n3')`)
			host.until("the guest's action reaches the host", `!lab.room.view.frame.nodes[2].flags?.includes('crashed')`)
			same(t, host, guest)
		})
	}
}

func TestInvitingFromAStarterShowsTheFullModulesDownload(t *testing.T) {
	t.Parallel()
	held := make(chan struct{})
	release := sync.OnceFunc(func() { close(held) })
	defer release()
	front := moduleProxy(t, func(w http.ResponseWriter, r *http.Request, body []byte) {
		half := len(body) / 2
		_, _ = w.Write(body[:half])
		if strings.HasPrefix(r.URL.Path, "/assets/core-") {
			w.(http.Flusher).Flush()
			<-held
		}
		_, _ = w.Write(body[half:])
	})
	p := openAt(t, front+"/play/twophase?at=1s", firstVisit(desktop))
	p.alive()
	p.click(inviteButton)
	p.unsettled().until("the progress is shown", `/^Engine: /m.test(`+busyMessage+`)`)
	release()
	p.inRoom()
	p.until("the progress is gone", `!(`+busyMessage+`)`)
}

func TestAStarterGivesWayToTheModulesOfARoomsStoredBuild(t *testing.T) {
	t.Parallel()
	figure(t, "/play/mutex/contention", desktop).invites() // the server now stores its build
	p := figure(t, "/play/twophase/all-yes", desktop)
	// As after joining a room that was opened before an upgrade.
	files, err := assets.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	p.run(`const {engine} = lab.figure; engine.build = ` + text(files.Build()) + `; engine.restart('/builds/' + engine.build + '/worker.js')`)
	p.run(`const refused = await lab.figure.opener.reopen(lab.figure.options.text); if (refused) throw refused`)
	p.until("the page's scenario runs in the stored module", sessionModule+` === 'core'`)
}

func TestAPageWithAStarterRunsOtherProtocols(t *testing.T) {
	t.Parallel()
	address, modules := moduleLoggingProxy(t)
	p := openAt(t, address+"/play/raft/leader-crash", firstVisit(desktop))
	p.alive()
	p.run(`window.original = lab.figure.options.text`)
	for _, c := range []struct {
		text, protocol, module string
		fetched                []string
	}{
		{`'cluster raft-small\nrun 1s\n'`, "raft-small", "raft-starter", []string{"raft-starter"}},
		{`'cluster paxos\nrun 1s\n'`, "paxos", "core", []string{"raft-starter", "core"}},
		{`original`, "raft", "raft-starter", []string{"raft-starter", "core"}},
		{`'cluster etcd\nrun 1s\n'`, "etcd", "raft", []string{"raft-starter", "core", "raft"}},
	} {
		p.run(`const refused = await lab.figure.opener.reopen(` + c.text + `); if (refused) throw refused`)
		p.until(c.protocol+" runs", `lab.figure.shown().decl.name === `+text(c.protocol))
		p.must(c.protocol+" runs in "+c.module, sessionModule+` === `+text(c.module))
		modules.expect(t, "for "+c.protocol, c.fetched...)
	}
}

func TestAComparisonOpensBeforeTheFullModuleAndThenOffersItsProtocols(t *testing.T) {
	t.Parallel()
	held := make(chan struct{})
	release := sync.OnceFunc(func() { close(held) })
	defer release()
	front := inFront(t, func(w http.ResponseWriter, r *http.Request, behind http.Handler) {
		if strings.HasPrefix(r.URL.Path, "/assets/core-") {
			<-held
		}
		behind.ServeHTTP(w, r)
	})
	p := openAt(t, front+"/play/raft-small/figure-10", firstVisit(desktop))
	p.alive()
	p.run(`await lab.figure.opener.reopen('cluster raft-small nodes=3\nrun 1s\n'); await lab.figure.against()`)
	p.unsettled().until("both runs are shown", `$('.costs td')`)
	release()
	const offered = `$('.against option[value=multi-paxos]')`
	p.until("a protocol of the full module is offered", offered)
	p.run(offered + `.selected = true; $('.against select').dispatchEvent(new Event('change'))`)
	p.until("it runs beside the starter's", `$$('.costs thead th').map(c => c.textContent).join().endsWith('Raft (minimal),Multi-Paxos')`)
}

func TestALessonComparesTwoProtocolsInItsStarter(t *testing.T) {
	t.Parallel()
	address, modules := moduleLoggingProxy(t)
	p := openAt(t, address+"/lessons/commit-or-saga", firstVisit(desktop))
	p.run(`lab.scrollIntoView()`)
	p.alive()
	p.click(`button('Compare')`)
	p.until("both runs are shown", `$('.costs td')`)
	modules.expect(t, "for the comparison", "commit-starter")
}

func TestOneFileFromAStarterHoldsTheFullModule(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/twophase/blocked?at=20ms", desktop)
	p.must("the page runs the starter", sessionModule+` === 'commit-starter'`)
	f := openFromDisk(t, p.saveOneFile(shareButton), desktop)
	f.alive()
	if got, want := get[string](f, runState), get[string](p, runState); got != want {
		t.Errorf("the file shows %s, want %s", got, want)
	}
	f.run(`await lab.figure.against()`)
	f.until("it offers the other protocols", `$('.against option[value=threephase]')`)
	f.must("it runs a protocol that the starter lacks", `!(await lab.figure.opener.reopen('cluster paxos'))`)
}

func TestEmbeddedFiguresUseAStarterOnlyIfItRunsThemAll(t *testing.T) {
	t.Parallel()
	tag := func(attributes string) string { return `<quorum-lab ` + attributes + `></quorum-lab>` }
	blocked := tag(`scenario="twophase/blocked"`)
	for name, c := range map[string]struct{ tags, want string }{
		"a lesson's figure":        {tag(`scenario="lesson/elections/split-vote"`), "raft-starter"},
		"two of its protocols":     {blocked + tag(`sandbox="saga"`), "commit-starter"},
		"a protocol that it lacks": {blocked + tag(`scenario="mutex/contention"`), "core"},
	} {
		t.Run(name, func(t *testing.T) {
			p := openAt(t, guest(t, c.tags, nil), desktop)
			p.run(asleep)
			for _, each := range []string{`labs()[0]`, `labs().at(-1)`} {
				p.run(each + `.scrollIntoView()`)
				p.until("the figure runs", each+`.figure?.player`)
				p.must("it runs in "+c.want, each+`.figure.player.session.module === `+text(c.want))
			}
		})
	}
}
