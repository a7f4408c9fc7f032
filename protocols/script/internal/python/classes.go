package python

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"go.starlark.net/syntax"
)

// A class statement is lowered in place. Its body's variables get qualified
// names, so that methods do not see them, and each assignment is copied to the class:
//
//	$class1 = $class("Server", line, [bases], [annotations], doc)
//	Server.count = 3; $member($class1, "count", Server.count)
//	def Server.start(self): ...; $member($class1, "start", Server.start)
//	Server = $endClass($class1)
const (
	HelperClass    = "$class"    // (qualified name, line, [bases], [name, text, ...], doc, metaclass): starts a class
	HelperMember   = "$member"   // (class, name, value): records an assignment in its body
	HelperEndClass = "$endClass" // (class): completes the class and returns it
	HelperDelattr  = "$delattr"  // (object, name): del object.name
)

// specialNames are the attributes of the form __x__ that a class may define. The
// evaluator honors each of them; any other would be ignored silently.
var specialNames = wordSet(`init post_init init_subclass repr str format eq ne hash lt le gt ge len bool contains
	getitem setitem delitem missing iter next reversed call getattr setattr delattr enter exit copy deepcopy
	add sub mul truediv floordiv mod pow and or xor lshift rshift
	radd rsub rmul rtruediv rfloordiv rmod rpow rand ror rxor rlshift rrshift
	iadd isub imul itruediv ifloordiv imod ipow iand ior ixor ilshift irshift
	neg pos invert abs int float slots match_args doc version author`)

// IsSpecial reports whether a name has the form __x__.
func IsSpecial(name string) bool {
	return len(name) > 4 && strings.HasPrefix(name, "__") && strings.HasSuffix(name, "__")
}

// MayDefine reports whether a class may have an attribute of that name.
func MayDefine(name string) bool { return !IsSpecial(name) || specialNames[name[2:len(name)-2]] }

// IsIdentifier reports whether a string could name a variable.
func IsIdentifier(s string) bool {
	for n, r := range s {
		if r != '_' && !unicode.IsLetter(r) && (n == 0 || !unicode.IsDigit(r)) {
			return false
		}
	}
	return s != "" && !keywords[s]
}

// These limits keep the analysis of classes fast.
const (
	classesMax = 200
	membersMax = 500 // of one class
)

// A classBody is a class statement that is being parsed.
type classBody struct {
	*Class
	qualified   string
	variable    string        // holds the class
	annotations []syntax.Expr // names and texts alternate
	names       map[string]bool
	inLoop      bool
}

func (p *parser) class(decorators []string) (*syntax.Ident, []syntax.Stmt) {
	pos := p.next().pos
	id := p.name()
	if p.classes++; p.classes > classesMax {
		fail(pos, "too many classes (limit %d)", classesMax)
	}
	c := &classBody{
		Class:     &Class{Name: id.Name, Line: int(pos.Line), dataclass: slices.Contains(decorators, "dataclass")},
		qualified: p.qualifier + id.Name, variable: HelperClass + strconv.Itoa(p.classes),
		names: map[string]bool{}, inLoop: p.scope.loops > 0,
	}
	p.typeParameters()
	metaclass := p.bases(c)
	p.mangle(id.Name)
	outer, qualifier := p.scope, p.qualifier
	p.scope = &scope{function: true, lambda: true, class: c} // binds no globals and allows no :=
	p.qualifier = c.qualified + "."
	defer func() { p.qualifier = qualifier }() // also after an error
	body := p.block()
	p.scope = outer

	var doc syntax.Expr = ident(pos, "None")
	if c.Doc = docstring(body); c.Doc != "" {
		doc = stringLiteral(pos, c.Doc)
	}
	checkSize(&syntax.File{Stmts: body}) // before anything recurses into it
	c.describe(body)
	if !outer.function {
		p.module.Classes = append(p.module.Classes, c.Class)
	}
	line := &syntax.Literal{Token: syntax.INT, TokenPos: pos, Value: int64(c.Line)}
	stmts := []syntax.Stmt{assignment(pos, ident(pos, c.variable), call(pos, HelperClass,
		stringLiteral(pos, c.qualified), line, list(pos, c.bases...), list(pos, c.annotations...), doc, metaclass))}
	stmts = append(stmts, p.qualify(c, body, 0)...)
	return id, append(stmts, assignment(pos, id, call(pos, HelperEndClass, ident(pos, c.variable))))
}

// bases parses the parentheses after a class's name, and returns its metaclass or None.
func (p *parser) bases(c *classBody) (metaclass syntax.Expr) {
	pos := p.tok.pos
	if metaclass = ident(pos, "None"); !p.accept("(") {
		return metaclass
	}
	for _, arg := range p.arguments(pos) {
		keyword, ok := arg.(*syntax.BinaryExpr)
		_, starred := arg.(*syntax.UnaryExpr)
		switch {
		case starred:
			fail(pos, "list the bases of a class one by one, without * or **")
		case !ok || keyword.Op != syntax.EQ:
			c.bases = append(c.bases, arg)
		case isName(keyword.X, "metaclass"):
			metaclass = keyword.Y
		case !isName(keyword.X, "total"): // of a TypedDict, which only a type checker reads
			fail(keyword.OpPos, "a class takes no keyword arguments; set an attribute in its body")
		}
	}
	p.close(")")
	return metaclass
}

// mangle renames each private name __x in the block ahead to _Class__x.
func (p *parser) mangle(class string) {
	prefix, depth := "_"+strings.TrimLeft(class, "_"), 0
	for n := 0; n < len(p.tokens) && prefix != "_"; n++ {
		switch t := &p.tokens[n]; t.kind {
		case indent:
			depth++
		case dedent:
			if depth--; depth == 0 {
				return
			}
		case newline:
			if depth == 0 && n > 0 {
				return
			}
		case name:
			if t.private == "" && isPrivate(t.text) {
				t.private = t.text
			}
			if t.private != "" {
				t.text = prefix + t.private
			}
		}
	}
}

func isPrivate(name string) bool {
	return strings.HasPrefix(name, "__") && !strings.HasSuffix(name, "__")
}

// mangleFields lets a list of fields name a private one as the methods do.
func (c *classBody) mangleFields(names []any) {
	for n, name := range names {
		if name, ok := name.(string); ok && isPrivate(name) {
			names[n] = "_" + strings.TrimLeft(c.Name, "_") + name
		}
	}
}

// annotate records the annotation ahead, if a statement of a class body starts
// with one. Its text is enough to recognize ClassVar and the like.
func (p *parser) annotate() {
	c := p.scope.class
	if c == nil || p.tok.kind != name || !p.before(":") {
		return
	}
	var text strings.Builder
	for _, t := range p.tokens[1:] {
		if t.kind == newline || t.is("=") || t.is(";") {
			break
		}
		text.WriteString(t.text)
	}
	c.annotations = append(c.annotations, stringLiteral(p.tok.pos, p.tok.text), stringLiteral(p.tok.pos, text.String()))
	if c.annotated = true; c.dataclass && !strings.Contains(text.String(), "ClassVar") {
		c.DataFields = append(c.DataFields, p.tok.text)
	}
}

// addMethod records a def in the body of the class.
func (c *classBody) addMethod(f *Function) {
	c.functions = append(c.functions, f)
	c.checkMembers(f.Def.Def)
	checkSize(&syntax.File{Stmts: []syntax.Stmt{f.Def}})
	attributes := map[*syntax.Ident]bool{}
	syntax.Walk(f.Def, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.CallExpr:
			if isName(n.Fn, "super") && len(n.Args) == 0 && len(f.Params) > 0 {
				n.Args = []syntax.Expr{ident(n.Lparen, "__class__"), ident(n.Lparen, f.Params[0].Name)}
			}
		case *syntax.DotExpr:
			attributes[n.Name] = true
		case *syntax.Ident:
			if n.Name == "__class__" && !attributes[n] {
				if n.Name = c.variable; c.inLoop {
					fail(n.NamePos, "super() does not work in a class that is defined in a loop; move the class into a function")
				}
			}
		}
		return true
	})
}

func (c *classBody) checkMembers(pos syntax.Position) {
	if len(c.functions)+len(c.Attributes)+len(c.Computed) > membersMax {
		fail(pos, "class %s has too many methods and attributes (limit %d)", c.Name, membersMax)
	}
}

// describe records the attributes that the body assigns outside any block.
func (c *classBody) describe(body []syntax.Stmt) {
	plain := map[string]bool{} // the methods without decorators
	for _, stmt := range body {
		if n := slices.IndexFunc(c.functions, func(f *Function) bool { return f.Def == stmt }); n >= 0 && c.functions[n].Decorators == nil {
			f := c.functions[n]
			if plain[f.Name] {
				fail(f.Def.Def, "%s.%s is defined more than once; remove or rename one of them", c.Name, f.Name)
			}
			plain[f.Name] = true
		}
		a, ok := stmt.(*syntax.AssignStmt)
		if !ok {
			continue
		}
		for _, id := range targets(a.LHS) {
			if slices.ContainsFunc(c.functions, func(f *Function) bool { return f.Name == id.Name }) {
				continue
			}
			c.checkMembers(id.NamePos)
			attribute := Constant{Name: id.Name, Line: int(id.NamePos.Line)}
			same := func(b Constant) bool { return b.Name == id.Name }
			c.Attributes, c.Computed = slices.DeleteFunc(c.Attributes, same), slices.DeleteFunc(c.Computed, same)
			if literal, ok := constant(a); ok {
				if names, ok := literal.Value.([]any); ok && id.Name == "durable" {
					c.mangleFields(names)
				}
				c.Attributes = append(c.Attributes, literal)
				continue
			}
			if a.Op == syntax.EQ && a.LHS == syntax.Expr(id) {
				attribute.Expr = a.RHS
			}
			if n := slices.IndexFunc(c.functions, func(f *Function) bool { return isName(attribute.Expr, f.Name) }); n >= 0 {
				alias := *c.functions[n] // as in on_nack = on_ack
				alias.Name = id.Name
				c.functions = append(c.functions, &alias)
				continue
			}
			c.Computed = append(c.Computed, attribute)
		}
	}
	for _, f := range c.functions {
		if f.takesSelf() && !slices.ContainsFunc(c.Methods, func(g *Function) bool { return g.Name == f.Name }) {
			c.Methods = append(c.Methods, f)
		}
	}
}

func (f *Function) takesSelf() bool {
	return !slices.Contains(f.Decorators, "staticmethod") && !slices.Contains(f.Decorators, "classmethod")
}

// targets returns the program's own variables that an assignment target binds.
// A nested class's names have been qualified already, and are left out.
func targets(e syntax.Expr) (ids []*syntax.Ident) {
	switch e := e.(type) {
	case *syntax.Ident:
		if !strings.ContainsAny(e.Name, "$.") {
			return []*syntax.Ident{e}
		}
	case *syntax.TupleExpr:
		for _, element := range e.List {
			ids = append(ids, targets(element)...)
		}
	}
	return ids
}

// qualify renames the variables of a class body, and copies each assignment to the class.
func (p *parser) qualify(c *classBody, body []syntax.Stmt, depth int) (out []syntax.Stmt) {
	bind := func(target syntax.Expr) (copies []syntax.Stmt) {
		for _, id := range targets(target) {
			pos, name := id.NamePos, id.Name
			if !MayDefine(name) {
				fail(pos, "%s is not supported, and would never be used; give it an ordinary name and call it", name)
			}
			c.names[name], id.Name = true, c.qualified+"."+name
			copies = append(copies, &syntax.ExprStmt{X: call(pos, HelperMember, ident(pos, c.variable), stringLiteral(pos, name), ident(pos, id.Name))})
		}
		p.qualifyUses(c, target)
		return copies
	}
	for _, stmt := range body {
		out = append(out, stmt)
		switch s := stmt.(type) {
		case *syntax.AssignStmt:
			p.qualifyUses(c, s.RHS)
			out = append(out, bind(s.LHS)...)
		case *syntax.DefStmt:
			if s.Name.Name == BlockName {
				fail(firstPosition(s, c.Line), "try and with are not supported in a class body; move this into a def")
			}
			p.qualifyDefaults(c, s.Params)
			out = append(out, bind(s.Name)...)
		case *syntax.ExprStmt:
			p.qualifyUses(c, s.X)
		case *syntax.IfStmt:
			if depth > treeDepthMax {
				fail(s.If, tooDeep)
			}
			p.qualifyUses(c, s.Cond)
			s.True, s.False = p.qualify(c, s.True, depth+1), p.qualify(c, s.False, depth+1)
		case *syntax.WhileStmt:
			p.qualifyUses(c, s.Cond)
			s.Body = p.qualify(c, s.Body, depth+1)
		case *syntax.ForStmt:
			p.qualifyUses(c, s.X)
			s.Body = append(bind(s.Vars), p.qualify(c, s.Body, depth+1)...)
		case *syntax.ReturnStmt:
			fail(s.Return, "'return' is not inside a function")
		}
	}
	return out
}

// firstPosition returns the position of the first name in a statement that the lowering
// has made up, or else the start of the given line.
func firstPosition(stmt syntax.Stmt, line int) syntax.Position {
	pos, found := syntax.MakePosition(&filename, int32(line), 1), false
	syntax.Walk(stmt, func(n syntax.Node) bool {
		if id, ok := n.(*syntax.Ident); ok && !found && id.NamePos.Line > 0 {
			pos, found = id.NamePos, true
		}
		return !found
	})
	return pos
}

func (p *parser) qualifyDefaults(c *classBody, params []syntax.Expr) {
	for _, param := range params {
		if b, ok := param.(*syntax.BinaryExpr); ok {
			p.qualifyUses(c, b.Y)
		}
	}
}

// qualifyUses renames the class's variables in an expression of its body. As in
// Python, a lambda, a comprehension and a nested class do not see them.
func (p *parser) qualifyUses(c *classBody, e syntax.Expr) {
	syntax.Walk(e, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.Ident:
			if !p.settled[n] && c.names[n.Name] {
				n.Name = c.qualified + "." + n.Name
			}
			p.settled[n] = true
		case *syntax.DotExpr:
			p.settled[n.Name] = true
		case *syntax.BinaryExpr:
			if keyword, ok := n.X.(*syntax.Ident); ok && n.Op == syntax.EQ {
				p.settled[keyword] = true
			}
		case *syntax.LambdaExpr:
			p.qualifyDefaults(c, n.Params)
			return false
		case *syntax.Comprehension:
			first := n.Clauses[0].(*syntax.ForClause)
			if t, ok := first.Vars.(*syntax.TupleExpr); ok && len(t.List) > 0 && isName(t.List[0], "$left") {
				return true // a chained comparison
			}
			p.qualifyUses(c, first.X)
			return false
		}
		return true
	})
}
