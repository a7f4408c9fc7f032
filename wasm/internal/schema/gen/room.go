package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/types"
	"reflect"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// A roomWriter writes the types of a room's log entries and frames. The tables in the package comments of roomlog and
// wire say which kinds and frames there are, and each package tests its table. Their structs give the members' types.
type roomWriter struct {
	tsWriter
	problems []error
}

func roomTypeScript(m *model) ([]byte, error) {
	w := &roomWriter{tsWriter: tsWriter{model: m}}
	w.WriteString("// Code generated from protocols/play/roomlog and server/rooms/wire by make generate. DO NOT EDIT.\n\n")
	w.WriteString("import type { At } from \"./schema\";\n\n")
	w.entries(packageComment(m.roomlog.Syntax))
	w.WriteString(entryUnion)
	client, server, _ := strings.Cut(packageComment(m.wire.Syntax), "\tfrom the server\n")
	_, client, _ = strings.Cut(client, "\tfrom a client\n")
	w.frames("ClientFrames", client, nil)
	w.frames("ServerFrames", server, map[string]string{"door": "moved"})
	return w.Bytes(), errors.Join(w.problems...)
}

func packageComment(files []*ast.File) string {
	var text strings.Builder
	for _, file := range files {
		text.WriteString(file.Doc.Text())
	}
	return text.String()
}

// A row of a table in a package comment lists the members of one or more kinds.
type row struct{ kinds, members []string }

// rows reads the table at the start of text, whose members are in the columns from start to end. A line without a kind
// continues the row above.
func rows(text string, start, end int) []row {
	var all []row
	for line := range strings.Lines(text) {
		line, indented := strings.CutPrefix(line, "\t")
		if !indented && line != "\n" {
			break
		}
		line += strings.Repeat(" ", end)
		if kinds := strings.Fields(line[:start]); len(kinds) > 0 {
			all = append(all, row{kinds: kinds})
		}
		if len(all) > 0 {
			last := &all[len(all)-1]
			last.members = append(last.members, strings.Fields(line[start:end])...)
		}
	}
	return all
}

// structNamed finds a struct by its name in any case. It returns nil if there is none.
func structNamed(p *packages.Package, name string) *types.Struct {
	scope := p.Types.Scope()
	for _, other := range scope.Names() {
		if s, ok := scope.Lookup(other).Type().Underlying().(*types.Struct); ok && strings.EqualFold(other, name) {
			return s
		}
	}
	return nil
}

func (w *roomWriter) entries(doc string) {
	_, table, _ := strings.Cut(doc, "what it does\n")
	fields := slices.Collect(structNamed(w.roomlog, "Entry").Fields())
	listed := map[string]bool{"t": true, "by": true, "k": true, "is": true}
	w.WriteString("/** The members of each kind of log entry. The log omits those that are zero, false or empty. */\n")
	w.WriteString("export interface EntryMembers {\n")
	for _, r := range rows(table, 11, 48) {
		var members []string
		for _, name := range r.members {
			i := slices.IndexFunc(fields, func(f *types.Var) bool { return strings.ToLower(f.Name()) == name })
			if i < 0 {
				w.problems = append(w.problems, fmt.Errorf("roomlog/doc.go: %s has %s, but Entry doesn't", r.kinds[0], name))
				continue
			}
			listed[name] = true
			members = append(members, fmt.Sprintf("readonly %s?: %s | undefined", name, w.typeOf(name, fields[i].Type())))
		}
		for _, kind := range r.kinds {
			w.variant(kind, members)
		}
	}
	w.WriteString("}\n")
	for _, f := range fields {
		if f.Exported() && !listed[strings.ToLower(f.Name())] {
			w.problems = append(w.problems, fmt.Errorf("roomlog/doc.go: no kind has Entry.%s; add it to the table", f.Name()))
		}
	}
}

// frames writes the frames of one direction. A frame's struct has the frame's name, unless structs gives another.
func (w *roomWriter) frames(name, table string, structs map[string]string) {
	fmt.Fprintf(w, "\n/** The members of each frame, by its m. */\nexport interface %s {\n", name)
	written := map[string]bool{"do": true} // its members are an entry's
	for _, r := range rows(table, 9, 37) {
		frame := r.kinds[0]
		if written[frame] {
			continue
		}
		written[frame] = true
		switch s := structNamed(w.wire, cmp.Or(structs[frame], frame)); {
		case s != nil:
			w.variant(frame, w.frameMembers(s))
		case len(r.members) == 0:
			w.variant(frame, nil)
		default:
			w.problems = append(w.problems, fmt.Errorf("wire/doc.go: the frame %s has members, but no struct", frame))
		}
	}
	w.WriteString("}\n")
}

func (w *roomWriter) frameMembers(s *types.Struct) []string {
	var members []string
	for i := range s.NumFields() {
		f := s.Field(i)
		name, omit, _ := strings.Cut(reflect.StructTag(s.Tag(i)).Get("json"), ",")
		_, isSlice := f.Type().(*types.Slice)
		switch {
		case f.Embedded():
			members = append(members, w.frameMembers(f.Type().Underlying().(*types.Struct))...)
		case name == "m":
		case omit != "":
			members = append(members, fmt.Sprintf("readonly %s?: %s", name, w.typeOf(name, f.Type())))
		case isSlice: // encoding/json writes a nil slice as null
			members = append(members, fmt.Sprintf("readonly %s: %s | null", name, w.typeOf(name, f.Type())))
		default:
			members = append(members, fmt.Sprintf("readonly %s: %s", name, w.typeOf(name, f.Type())))
		}
	}
	return members
}

func (w *roomWriter) variant(name string, members []string) {
	if len(members) == 0 {
		fmt.Fprintf(w, "  %s: Record<never, never>;\n", name)
		return
	}
	fmt.Fprintf(w, "  %s: {\n    %s;\n  };\n", name, strings.Join(members, ";\n    "))
}

func (w *roomWriter) typeOf(member string, t types.Type) string {
	switch {
	case member == "at":
		return "At"
	case t.String() == roomlogPackage+".Participants":
		return `number | readonly number[] | "*"`
	case t.String() == "encoding/json.RawMessage":
		return "Entry"
	}
	switch u := t.Underlying().(type) {
	case *types.Slice:
		return "readonly " + w.typeOf("", u.Elem()) + "[]"
	case *types.Struct:
		return "{ " + strings.Join(w.frameMembers(u), "; ") + " }"
	}
	return w.tsType(t, nil)
}

const entryUnion = `
export type EntryKind = keyof EntryMembers;

/** A log entry of one of the kinds K. t is its timestamp in µs, by its author, and k the author's counter. */
export type Entry<K extends EntryKind = EntryKind> = {
  [Is in K]: { readonly is: Is; readonly t?: number; readonly by?: number; readonly k?: number } & EntryMembers[Is];
}[K];
`
