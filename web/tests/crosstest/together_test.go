package crosstest

import (
	"flag"
	"strconv"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

var every = flag.Bool("every", false, "share every central sandbox, with each browser as host and as guest")

func (p page) person(width, height int) testkit.Person {
	p.check(p.size(width, height))
	return testkit.Person{Page: p.kit(), Visit: p.visit, Click: p.click, Follow: func(link, path string) {
		p.click(link)
		p.untilNavigated(path, `location.pathname === `+strconv.Quote(path))
		p.run(helpers)
	}}
}

func TestFirefoxAndWebKitShareATableAndASandbox(t *testing.T) {
	t.Parallel()
	a, b := page{t, startFirefox(t)}, page{t, startWebKit(t)}
	forget := func() { // otherwise Invite offers the room that it already has
		for _, p := range []page{a, b} {
			p.run(`localStorage.clear(); sessionStorage.clear()`)
		}
	}
	testkit.PlayAtATable(b.person(390, 800), a.person(390, 800))
	for _, s := range testkit.Sessions {
		forget()
		s.Play(a.person(1366, 768), b.person(390, 800))
		if !*every {
			return
		}
		forget()
		s.Play(b.person(1366, 768), a.person(390, 800))
	}
}
