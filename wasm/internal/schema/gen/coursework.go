package main

import (
	"errors"
	"fmt"
	"go/types"
	"strings"
)

// messagesTypeScript returns the message types of package classes or assignments. The table in the package comment lists
// the verbs, and a verb's response is the result of its handler. The verb except is left out, because
// package rooms responds to it with something else. classes is the folder of package classes.
func messagesTypeScript(m *model, folder, classes, except string) ([]byte, error) {
	s, err := m.source(folder)
	if err != nil {
		return nil, err
	}
	importing := &model{root: m.root, fset: m.fset, loaded: loadedPackages{s.Path(): s.Package}}
	ofClasses, err := importing.source(classes)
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
	_, table, _ := strings.Cut(packageComment(s.files), " gets\n")
	for line := range strings.Lines(table) {
		if !strings.HasPrefix(line, "\t") {
			break
		}
		verb := strings.Fields(line)[0]
		if verb == except {
			continue
		}
		method := handlerOf(verb, body, s.Scope(), ofClasses.Scope())
		if method == nil {
			return nil, fmt.Errorf("%s/doc.go: Store has no method that returns a response and an error for the verb %s", folder, verb)
		}
		response := method.Signature().Results().At(0).Type()
		messages.addType(response, method)
		fmt.Fprintf(w, "  %q: %s;\n", verb, messages.tsType(response, nil))
	}
	w.WriteString("}\n\n")
	return w.finish(), errors.Join(messages.errs...)
}

// handlerOf returns the method that takes a request and is named after a verb: that of its own package's Store or, for a verb that
// changes an assignment's class, that of the classes' Store whose name starts with it.
func handlerOf(verb string, request types.Object, own, classes *types.Scope) *types.Func {
	verb = strings.ReplaceAll(verb, "-", "")
	for _, scope := range []*types.Scope{own, classes} {
		for f := range scope.Lookup("Store").Type().(*types.Named).Methods() {
			name, params := strings.ToLower(f.Name()), f.Signature().Params()
			isNamed := name == verb || scope != own && strings.HasPrefix(name, verb)
			takesRequest := params.Len() == 2 && types.Identical(params.At(1).Type(), request.Type())
			if f.Exported() && isNamed && takesRequest && f.Signature().Results().Len() == 2 {
				return f
			}
		}
	}
	return nil
}
