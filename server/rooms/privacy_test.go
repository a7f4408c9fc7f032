package rooms

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"maps"
	"net/http"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/server/rooms/wire"
)

// confidential is part of every answer, attempt and plan in this test. Ben, participant 2, is their author.
const confidential = "confidential"

// An access says what a probe must do.
type access int

const (
	public    access = iota // anyone may send it
	protected               // it is refused unless a teacher sends it
	revealing               // protected, and a teacher gets something confidential
)

// A routeProbe is a request to one route.
type routeProbe struct {
	access access
	body   func(wire.Pass) any
}

func onlyPass(p wire.Pass) any { return p }

// routeProbes has a row for every route.
var routeProbes = map[string]routeProbe{
	"POST /rooms":                {protected, func(p wire.Pass) any { return wire.Opening{Scenario: sample, In: &p} }},
	"POST /rooms/code":           {public, func(p wire.Pass) any { return wire.Joining{Code: p.Code} }},
	"POST /rooms/join":           {public, func(p wire.Pass) any { return wire.Joining{Code: p.Code, Name: "Ben", Guest: true} }},
	"POST /rooms/move":           {protected, func(p wire.Pass) any { return wire.Joining{Code: p.Code} }},
	"POST /rooms/kept":           {public, func(p wire.Pass) any { return wire.Asking{Passes: []wire.Pass{p}} }},
	"POST /rooms/log":            {public, onlyPass},
	"POST /rooms/end":            {protected, onlyPass},
	"POST /rooms/results":        {revealing, onlyPass},
	"POST /rooms/attempt":        {revealing, func(p wire.Pass) any { return wire.AttemptRequest{Pass: p, C: 1, P: 2} }},
	"POST /rooms/forget":         {protected, func(p wire.Pass) any { return wire.ForgetRequest{Pass: p, P: 2} }},
	"GET /ws":                    {public, onlyPass}, // frameProbes covers the connection
	"GET /builds/{build}":        {public, onlyPass},
	"GET /builds/{build}/{file}": {public, onlyPass},
}

// A frameProbe is a frame's members, without m and k.
type frameProbe struct {
	access  access
	members string
}

// frameProbes has a row for every frame that a client can send. Polls 1 and 2 are closed, and 3 and 4 are open.
var frameProbes = map[string][]frameProbe{
	"hello": {{public, `"v":1`}},
	"echo":  {{public, `"p":2`}},
	"here":  {{public, `"p":2,"hand":true`}},
	"hash":  {{public, `"ev":1,"x":"0123456789abcdef"`}},
	"vote":  {{public, `"q":3,"p":2,"x":"confidential too","named":true`}, {protected, `"q":1,"p":2,"x":"n2","named":true`}},
	"try":   {{public, `"c":1,"p":2,"text":"confidential too","acts":1`}},
	"open":  {{revealing, `"c":1,"p":2`}},
	"plan":  {{revealing, `"text":""`}, {protected, `"text":"{}"`}},
	"move":  {{protected, `"p":1`}},
	"door":  {{protected, `"open":true`}},
	"do": {
		{protected, `"is":"grant","to":"*","can":15`},
		{protected, `"is":"grant","by":1,"to":[2,3,4,5],"can":15`},
		{protected, askNamed},
		{protected, `"is":"close","q":3`},
		{protected, `"is":"reveal","q":3,"counts":[0,0]`},
		{protected, `"is":"publish","q":1,"options":["a guess"],"counts":[1]`},
		{protected, `"is":"forget","p":2,"name":"Gone"`},
	},
}

// publicFrames are the only frames that someone who doesn't teach may receive.
var publicFrames = []string{"welcome", "log", "tick", "echo", "no", "ok", "who", "differ", "state", "bye"}

// handled returns the routes and the client frames that this package's source handles. Assignments have a separate privacy test.
func handled(t *testing.T) (routes, frames []string) {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	text := func(e ast.Expr) string {
		if lit, ok := e.(*ast.BasicLit); ok {
			s, _ := strconv.Unquote(lit.Value)
			return s
		}
		return "an expression that is not a literal"
	}
	selects := func(e ast.Expr, names ...string) bool {
		s, ok := e.(*ast.SelectorExpr)
		return ok && slices.Contains(names, s.Sel.Name)
	}
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") || strings.HasPrefix(name, "assignments") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(file) {
			switch n := n.(type) {
			case *ast.CallExpr:
				if selects(n.Fun, "Handle", "HandleFunc") {
					routes = append(routes, text(n.Args[0]))
				}
			case *ast.BinaryExpr:
				if selects(n.X, "M") {
					frames = append(frames, text(n.Y))
				}
			case *ast.SwitchStmt:
				if !selects(n.Tag, "M") {
					continue
				}
				for _, clause := range n.Body.List {
					for _, e := range clause.(*ast.CaseClause).List {
						frames = append(frames, text(e))
					}
				}
			}
		}
	}
	slices.Sort(routes)
	slices.Sort(frames)
	return routes, slices.Compact(frames)
}

func TestEveryRouteAndFrameHasAPrivacyProbe(t *testing.T) {
	t.Parallel()
	routes, frames := handled(t)
	wantJSON(t, "the rows of routeProbes", slices.Sorted(maps.Keys(routeProbes)), jsonOf(routes))
	wantJSON(t, "the rows of frameProbes", slices.Sorted(maps.Keys(frameProbes)), jsonOf(frames))
}

// probeRoute sends a route's probe with a pass, and returns the response.
func (s *site) probeRoute(route string, pass wire.Pass) (status int, body string) {
	s.t.Helper()
	method, path, _ := strings.Cut(strings.NewReplacer("{build}", s.h.build(), "{file}", "worker.js").Replace(route), " ")
	request, err := http.NewRequest(method, s.url+path, strings.NewReader(jsonOf(routeProbes[route].body(pass))))
	if err != nil {
		s.t.Fatal(err)
	}
	r, err := http.DefaultClient.Do(request)
	if err != nil {
		s.t.Fatal(err)
	}
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	return r.StatusCode, string(text)
}

// probeFrame sends a probe and then an echo. It returns what arrives until the echo does, or the server says bye.
func (c *client) probeFrame(m string, probe frameProbe) (got []reply) {
	c.t.Helper()
	c.k++
	c.raw(fmt.Sprintf(`{"m":%q,"k":%d,%s}`, m, c.k, probe.members))
	if m != "echo" {
		c.raw(`{"m":"echo"}`)
	}
	return c.readUntil(func(f reply) bool { return f.M == "echo" })
}

func (c *client) readUntil(last func(reply) bool) (got []reply) {
	c.t.Helper()
	for {
		f := c.frame("")
		if got = append(got, f); last(f) || f.M == "bye" {
			return got
		}
	}
}

func TestOnlyATeacherGetsAnswersAttemptsOrThePlan(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.classroom(5)
	eve := s.joined(c.pass.Code, "Eve")
	c.teacher.writes(`"is":"grant","to":[4],"can":7`)
	outsiders := []struct {
		who   string
		pass  wire.Pass
		hello wire.Hello
		*client
	}{
		{"the student who wrote them", c.passes[0], hello(c.passes[0]), c.ben},
		{"another student", c.passes[1], hello(c.passes[1]), c.cleo},
		{"an equal guest", c.passes[2], hello(c.passes[2]), c.dev},
		{"a projector", wire.Pass{Room: c.pass.Room, Code: c.pass.Code, Who: c.pass.Who}, wire.Hello{M: "hello", V: 1, Code: c.pass.Code}, nil},
		{"a removed student", eve, hello(eve), s.enter(eve)},
	}
	outsiders[3].client = s.enterAs(outsiders[3].hello)
	checkFrames := func(who, when string, got []reply) {
		t.Helper()
		for _, f := range got {
			if !slices.Contains(publicFrames, f.M) || strings.Contains(string(f.text), confidential) {
				t.Errorf("%s, %s: got %s", who, when, f.text)
			}
		}
	}
	checkRoutes := func(who string, pass wire.Pass) {
		t.Helper()
		for route, probe := range routeProbes {
			if status, body := s.probeRoute(route, pass); strings.Contains(body, confidential) || probe.access != public && (status < 400 || status >= 500) {
				t.Errorf("%s, %s: got %d %s", who, route, status, body)
			}
		}
	}

	// Everyone is connected while the secrets are made.
	for _, entry := range []string{askNamed + withReview, askAnonymous + withReview, askNamed + withReview, askAnonymous + withReview, setChallenge} {
		c.teacher.writes(entry)
	}
	for q := 1; q <= 4; q++ {
		c.ben.say(wire.Vote{M: "vote", Q: q, X: confidential + " answer", Named: true})
	}
	c.ben.say(wire.Try{M: "try", C: 1, Text: confidential + " attempt", Acts: 1})
	c.teacher.hear("tries")
	c.teacher.storePlan(confidential + " plan")
	c.teacher.closePoll(1)
	c.teacher.closePoll(2)
	c.teacher.removeParticipant(5)
	for _, o := range outsiders {
		checkFrames(o.who, "while connected", o.readUntil(func(f reply) bool { return f.M == "log" && f.N+len(f.E) > len(c.teacher.log) }))
	}

	// The probes do find the secrets, so their absence below means something.
	for route, probe := range routeProbes {
		if probe.access != revealing {
			continue
		}
		if _, body := s.probeRoute(route, c.pass); !strings.Contains(body, confidential) {
			t.Errorf("the teacher, %s: got %s", route, body)
		}
	}
	for m, probes := range frameProbes {
		for _, probe := range probes {
			if probe.access == revealing && !slices.ContainsFunc(c.teacher.probeFrame(m, probe), func(f reply) bool { return strings.Contains(string(f.text), confidential) }) {
				t.Errorf("the teacher, %s %s: got nothing confidential", m, probe.members)
			}
		}
	}

	c.teacher.keepAlive()
	for _, o := range outsiders {
		checkRoutes(o.who, o.pass)
		for m, probes := range frameProbes {
			for _, probe := range probes {
				again := s.dial()
				again.say(o.hello)
				got := again.probeFrame(m, probe)
				checkFrames(o.who, m+" "+probe.members, got)
				refused := slices.ContainsFunc(got, func(f reply) bool { return f.M == "no" && f.Code != "rate" && f.Code != "duplicate" || f.M == "bye" })
				if probe.access != public && !refused {
					t.Errorf("%s, %s %s: it was not refused", o.who, m, probe.members)
				}
				again.Close()
			}
		}
	}

	c.teacher.closePoll(3)
	c.teacher.writes(`"is":"end"`)
	for _, o := range outsiders {
		checkRoutes(o.who+" after the end", o.pass)
		again := s.dial()
		again.say(o.hello)
		checkFrames(o.who, "after the end", again.readUntil(func(reply) bool { return false }))
	}
}
