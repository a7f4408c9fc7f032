package instrument

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/gotest/internal/guest"
)

// guests imports the declarations of the guest's packages. What those import in turn stays unknown.
type guests struct{ files map[string]string }

func (g guests) Import(importPath string) (*types.Package, error) {
	positions := token.NewFileSet()
	var files []*ast.File
	for name, text := range g.files {
		if path.Dir(name) == importPath {
			file, err := parser.ParseFile(positions, name, text, parser.SkipObjectResolution)
			if err != nil {
				return nil, err
			}
			files = append(files, file)
		}
	}
	p, _ := (&types.Config{IgnoreFuncBodies: true, Error: func(error) {}}).Check(importPath, positions, files, nil)
	return p, nil
}

// identifiers type-checks a file, and returns its identifiers with their lines, other than those that are blank or belong to hooks.
func identifiers(t *testing.T, text string) (all []string) {
	t.Helper()
	files, err := guest.Files()
	if err != nil {
		t.Fatal(err)
	}
	files["labrpc/labrpc.go"] = "package labrpc; type ClientEnd struct{}"
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, "raft.go", text, parser.SkipObjectResolution)
	if err == nil {
		_, err = (&types.Config{Importer: guests{files}}).Check("raft", positions, []*ast.File{file}, nil)
	}
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	for node := range ast.Preorder(file) {
		if name, ok := node.(*ast.Ident); ok && name.Name != "_" {
			all = append(all, fmt.Sprint(name.Name, ":", positions.Position(name.Pos()).Line))
		}
	}
	return all
}

// prelude is one line, so a case begins on line 2.
const prelude = `package raft; import "labrpc"; type mutex struct{}; func (mutex) Lock() {}; func (mutex) Wait() {}; ` +
	`type Persister struct{ raftstate []byte }; func (*Persister) RaftStateSize() int { return 0 }; type Log struct{ entries []struct{ Term int } }; ` +
	`type Raft struct{ mu mutex; peers []*labrpc.ClientEnd; currentTerm, votedFor, other int; log Log; c chan int }` + "\n"

var hookCall = regexp.MustCompile(`ql(?:hooks|loop|jumps)\.(\w+)\((?:(?:\d+, )?"raft\.go(:\d+))?`)

func TestInstrumentedCodeCompilesAndKeepsItsLines(t *testing.T) {
	for name, c := range map[string]struct{ source, hooks string }{
		"a loop ends a function":  {"func f() int {\nfor {\n}\n}", "Turn:3"},
		"loops without spaces":    {"func f() int {for{for{}}}", "Turn:2 Turn:2"},
		"a range is not hooked":   {"func f() { for range 3 {} }", ""},
		"labeled loops":           {"func f() int {\nouter:\nfor {\ninner: for i := 0; i < 3; i++ { continue outer; break inner }\n}\n}", "Turn:4 Turn:5"},
		"goto a loop":             {"func f() {\nagain:\nfor {\ngoto again\n}\n}", "Turn:5"},
		"goto past a loop":        {"func f(rf *Raft) {\ngoto end\nfor {}\nrf.mu.Lock()\nend:\n}", "Turn:4 Locks:5"},
		"adjacent statements":     {"func f(rf *Raft) {rf.mu.Lock();for{rf.currentTerm++};for{};rf.c<-1}", "Locks:2 Turn:2 Assigns:2 Turn:2 Stall:2"},
		"statements in headers":   {"func f(rf *Raft) {\nif rf.mu.Lock(); true {}\nfor rf.votedFor = 0; ; rf.currentTerm++ {}\nswitch rf.c <- 1; {}\n}", "Turn:4"},
		"a closure in a header":   {"func f() {\nfor func() bool {\nfor {}\n}() {\n}\n}", "Turn:4 Turn:3"},
		"closures":                {"func f(rf *Raft) {\ngo func() { rf.mu.Wait() }()\ndefer rf.mu.Lock()\ndefer func() { for {} }()\n}", "Locks:3 Turn:5"},
		"select cases":            {"func f(rf *Raft) int {\nselect {\ncase rf.c <- 1:rf.c <- 2; for {}\ncase rf.votedFor = <-rf.c:for {}}\n}", "Stall:4 Turn:4 Turn:5"},
		"switch cases":            {"func f(rf *Raft) int {\nswitch {\ncase true:rf.votedFor--;fallthrough\ndefault:for {}}\n}", "Assigns:4 Turn:5"},
		"generics":                {"type Q[T any] struct{}\nfunc (q *Q[T]) f() T { for {} }\nfunc g[T any](T) T { for {} }", "Turn:3 Turn:4"},
		"comments and raw text":   {"func f() { /* { */ for /*\n*/ { // }\n_ = `\n%d`\n} // end\n}", "Turn:2"},
		"two parts at once":       {"func (r *Raft) f() {\nr.currentTerm, r.other,\nr.votedFor = 1, 2, 3\nr.log.entries[0].Term = 1\n}", "Assigns:3 Assigns:3 Assigns:5"},
		"the persister":           {"func (p *Persister) Clear() { p.raftstate = nil }", ""},
		"a pointer to a field":    {"func (r *Raft) f(other Log) {\nown, not := &r.log, &other\nown.entries = nil\nnot.entries = nil\n}", "Assigns:4"},
		"unnamed results":         {"func (rf *Raft) Start(c any)(int,int,bool){return 0, 0, true}", "Enter Start"},
		"named and blank results": {"func (rf *Raft) Start(c any) (_, term int,\n_ bool) {\nreturn\n}", "Enter Start"},
		"shadowed results":        {"func (rf *Raft) GetState() (term int, _ bool) { { term := 1; return term, true } }", "Enter GetState"},
		"unnamed parameters":      {"func (*Raft) GetState() (int, bool) { for {} }\nfunc (rf *Raft) Start(any) (int, int, bool) { panic(0) }", "Turn:2 Enter"},
		"Make":                    {"func Make(p []*labrpc.ClientEnd, me int,\nps *Persister, c chan int)*Raft{return nil}", "Make"},
		"a service":               {"func StartKV(p []*labrpc.ClientEnd, me int, ps *Persister) {}", "Construct"},
	} {
		for style, restyle := range map[string]func(string) string{
			"plain":          func(text string) string { return text },
			"CRLF and a BOM": func(text string) string { return "\uFEFF" + strings.ReplaceAll(text, "\n", "\r\n") },
		} {
			t.Run(name+"/"+style, func(t *testing.T) {
				source := restyle(prelude + c.source)
				f := Parse("/labs/raft.go", source)
				f.Instrument()
				text, edited := f.Text()
				var hooks []string
				for _, m := range hookCall.FindAllStringSubmatch(text, -1) {
					hooks = append(hooks, m[1]+m[2])
				}
				if got := strings.Join(hooks, " "); got != c.hooks || edited != (got != "") {
					t.Errorf("got the hooks %q, want %q, in\n%s", got, c.hooks, text)
				}
				rest := identifiers(t, text)
				for _, own := range identifiers(t, source) {
					i := slices.Index(rest, own)
					if i < 0 {
						t.Fatalf("%s has moved in\n%s", own, text)
					}
					rest = rest[i+1:]
				}
			})
		}
	}
}

func TestAFileWithASyntaxErrorIsLeftToTheCompiler(t *testing.T) {
	if f := Parse("raft.go", "package raft\nfunc f() {"); f != nil {
		t.Errorf("got %+v", f)
	}
}

func TestAProgramBecomesAFileOfTheTest(t *testing.T) {
	f := Parse("raftd.go", "package main\n\nfunc main() {\nfor {}}\nfunc last() {}")
	f.Instrument()
	f.AsDaemon("raftd", "raft_test")
	text, _ := f.Text()
	got := identifiers(t, text)
	if got[0] != "raft_test:1" || !slices.Contains(got, "last:5") || !strings.Contains(text, `Register("raftd"`) || strings.Contains(text, "main") {
		t.Errorf("got\n%s", text)
	}
}
