package instrument

import (
	"go/ast"
	"strings"
)

// Network lists the parts of package labrpc that every known edition has, and that a run can't do without.
func Network() []string {
	return []string{"ClientEnd.Call", "ClientEnd.endname", "reqMsg.replyCh", "Network.processReq", "Network.Connect", "Network.Enable",
		"Network.AddServer", "Network.DeleteServer", "Service.dispatch"}
}

func (f *File) hookNetwork(fn *ast.FuncDecl) {
	name, in := f.signature(fn)
	if !allNamed(in) {
		return
	}
	if strings.HasPrefix(name, "ClientEnd.") {
		f.hookRequest(fn)
	}
	switch arity := len(in) - 1; {
	case name == "ClientEnd.Call" && arity == 3 && f.returns(fn, "bool"):
		f.begin(fn, "defer qlhooks.Send(%s.endname, %s, %s).Return(%s)", in[0].name, in[1].name, in[2].name, f.resultAddresses(fn))
	case strings.EqualFold(name, "Network.processReq") && arity == 1:
		name = "Network.processReq"
		f.begin(fn, "qlhooks.Dequeue(%s.replyCh)", in[1].name)
	case (name == "Network.Connect" || name == "Network.Enable" || name == "Network.AddServer") && arity == 2:
		f.begin(fn, "qlhooks.%s(%s, %s, %s)", fn.Name.Name, in[0].name, in[1].name, in[2].name)
	case (name == "Network.DeleteServer" || name == "Network.DeleteEnd") && arity == 1:
		f.begin(fn, "qlhooks.%s(%s, %s)", fn.Name.Name, in[0].name, in[1].name)
	case name == "Service.dispatch" && arity > 0 && f.hookHandler(fn, in[1].name):
	default:
		return
	}
	f.Hooked = append(f.Hooked, name)
}

// hookRequest finds where a request gets its reply channel.
func (f *File) hookRequest(fn *ast.FuncDecl) {
	for node := range ast.Preorder(fn.Body) {
		if s, ok := node.(*ast.SelectorExpr); ok && s.Sel.Name == "endname" {
			f.Hooked = append(f.Hooked, "ClientEnd.endname")
		}
		if a, ok := node.(*ast.AssignStmt); ok && strings.HasSuffix(f.source(a.Lhs[0]), ".replyCh") {
			f.insert(a.End(), "; qlhooks.Queue(%s)", f.source(a.Lhs[0]))
			f.Hooked = append(f.Hooked, "reqMsg.replyCh")
		}
	}
}

// hookHandler turns function.Call(arguments) into Handle(method, function, arguments).
func (f *File) hookHandler(fn *ast.FuncDecl, method string) bool {
	for node := range ast.Preorder(fn.Body) {
		if call, ok := node.(*ast.CallExpr); ok {
			if s, ok := call.Fun.(*ast.SelectorExpr); ok && s.Sel.Name == "Call" {
				f.insert(call.Pos(), "qlhooks.Handle(%s, ", method)
				f.edits = append(f.edits, edit{s.X.End(), call.Lparen + 1, ", "})
				return true
			}
		}
	}
	return false
}
