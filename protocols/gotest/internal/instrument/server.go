package instrument

import (
	"go/ast"
	"slices"
	"strings"
)

// hookServer hooks the functions by which the test makes and drives a server.
func (f *File) hookServer(fn *ast.FuncDecl) {
	name, in := f.signature(fn)
	if len(in) == 0 || !in[0].named() {
		return
	}
	if strings.HasPrefix(name, "Persister.Save") && name != "Persister.SaveSnapshot" && len(in) > 1 && in[1].typ == "[]byte" && in[1].named() {
		f.begin(fn, "qlhooks.Save(%s, %s)", in[0].name, in[1].name)
	}
	if strings.HasPrefix(name, "Raft.") && in[0].typ == "*Raft" {
		f.hookRaftMethod(fn, in)
	}
	peers := slices.IndexFunc(in, func(v variable) bool { return v.typ == "[]*labrpc.ClientEnd" })
	me := slices.IndexFunc(in, func(v variable) bool { return v.name == "me" && v.typ == "int" })
	persister := slices.IndexFunc(in, func(v variable) bool { return strings.HasSuffix(v.typ, "Persister") })
	switch {
	case fn.Recv != nil || peers < 0 || persister < 0 || !allNamed([]variable{in[peers], in[persister]}):
	case name == "Make" && len(in) > 3 && allNamed(in[:4]) && strings.Contains(in[3].typ, "chan") && fn.Type.Results.NumFields() == 1:
		f.begin(fn, "defer qlhooks.Make(%s, int(%s), %s, %s)(%s)", in[peers].name, in[1].name, in[persister].name, in[3].name, f.resultAddresses(fn))
	case me >= 0:
		f.begin(fn, "defer qlhooks.Construct(%s, me)()", in[peers].name)
	}
}

func isCalledByTests(method string) bool {
	return slices.Contains([]string{"Start", "GetState", "Snapshot", "CondInstallSnapshot", "Kill"}, method)
}

func (f *File) hookRaftMethod(fn *ast.FuncDecl, in []variable) {
	name, raft := fn.Name.Name, in[0].name
	if isCalledByTests(name) {
		f.begin(fn, "defer qlhooks.Enter(%s)()", raft)
	}
	switch {
	case name == "Kill":
		f.begin(fn, "qlhooks.Kill(%s)", raft)
	case name == "Snapshot" && len(in) > 1 && in[1].named() && in[1].typ == "int":
		f.begin(fn, "qlhooks.Snapshot(%s)", in[1].name)
	case name == "Start" && len(in) == 2 && in[1].named() && f.returns(fn, "int", "int", "bool"):
		f.begin(fn, "defer qlhooks.Start(%s, %s, %s)", raft, in[1].name, f.resultAddresses(fn))
	case name == "GetState" && f.returns(fn, "int", "bool"):
		f.begin(fn, "defer qlhooks.GetState(%s, %s)", raft, f.resultAddresses(fn))
	}
}
