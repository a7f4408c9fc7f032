package wire

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// frames are those of frames.go by their names, each with its members: the names of their values in JSON.
func frames(t *testing.T) map[string][]string {
	file, err := parser.ParseFile(token.NewFileSet(), "frames.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	all := map[string][]string{"do": {"is", "k"}, "move": nil, "echo": nil, "planned": nil, "door": {"code"}} // an entry; a name alone; a Moved of another name
	ast.Inspect(file, func(n ast.Node) bool {
		s, ok := n.(*ast.TypeSpec)
		if !ok {
			return true
		}
		var members []string
		for _, f := range s.Type.(*ast.StructType).Fields.List {
			if f.Tag != nil {
				name, _, _ := strings.Cut(reflect.StructTag(strings.Trim(f.Tag.Value, "`")).Get("json"), ",")
				members = append(members, name)
			}
		}
		if i := slices.Index(members, "m"); i >= 0 {
			name := strings.ToLower(s.Name.Name)
			all[name] = append(all[name], slices.Delete(members, i, i+1)...)
		}
		return false
	})
	return all
}

func TestThePageHasEachFrameWithItsMembers(t *testing.T) {
	doc, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(doc), "//\tfrom a client\n")
	table, _, _ = strings.Cut(table, "// What is false")
	told, name := map[string][]string{}, ""
	for line := range strings.Lines(table) {
		line, ok := strings.CutPrefix(line, "//\t")
		if !ok || strings.HasPrefix(line, "from ") {
			continue
		}
		if line[0] != ' ' {
			name, _, _ = strings.Cut(line, " ")
			told[name] = append(told[name], []string{}...)
		}
		told[name] = append(told[name], strings.Fields(line[9:37])...)
	}
	unique := func(names []string) string {
		names = slices.DeleteFunc(names, func(n string) bool { return n == "…" })
		slices.Sort(names)
		return strings.Join(slices.Compact(names), " ")
	}
	all := frames(t)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if has, says := unique(all[name]), unique(told[name]); has != says {
			t.Errorf("%s has %q, and the page says %q", name, has, says)
		}
		delete(told, name)
	}
	if len(told) > 0 {
		t.Errorf("there are no such frames: %v", told)
	}
}
