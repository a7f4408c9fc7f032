package main

import (
	"errors"
	"fmt"
	"go/types"
	"slices"
	"strings"
)

// messagesTypeScript returns the message types of package classes or assignments. The table in the package comment lists
// the verbs, and a verb's response is the result of Store's method of that name. The verb except is left out, because
// package rooms responds to it with something else.
func messagesTypeScript(m *model, folder, except string) ([]byte, error) {
	s, err := m.source(folder)
	if err != nil {
		return nil, err
	}
	messages := &model{decls: map[string]*decl{}, fset: m.fset, docs: comments(s.files), standardJSON: true}
	body := s.Scope().Lookup("Request")
	messages.addType(body.Type(), body)

	w := &tsWriter{model: messages}
	fmt.Fprintf(w, "// Code generated from %s by make generate. DO NOT EDIT.\n", folder)
	w.WriteString("// Times are milliseconds since 1970, by the server's clock.\n\n")
	w.WriteString("/** The response to each verb. */\nexport interface Responses {\n")
	methods := slices.Collect(s.Scope().Lookup("Store").Type().(*types.Named).Methods())
	_, table, _ := strings.Cut(packageComment(s.files), " gets\n")
	for line := range strings.Lines(table) {
		if !strings.HasPrefix(line, "\t") {
			break
		}
		verb := strings.Fields(line)[0]
		if verb == except {
			continue
		}
		name := strings.ReplaceAll(verb, "-", "")
		i := slices.IndexFunc(methods, func(f *types.Func) bool { return f.Exported() && strings.EqualFold(f.Name(), name) })
		if i < 0 || methods[i].Signature().Results().Len() != 2 {
			return nil, fmt.Errorf("%s/doc.go: Store has no method that returns a response and an error for the verb %s", folder, verb)
		}
		response := methods[i].Signature().Results().At(0).Type()
		messages.addType(response, methods[i])
		fmt.Fprintf(w, "  %q: %s;\n", verb, messages.tsType(response, nil))
	}
	w.WriteString("}\n\n")
	return w.finish(), errors.Join(messages.errs...)
}
