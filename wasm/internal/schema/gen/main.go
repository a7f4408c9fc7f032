// Command gen writes the Go code of package schema, and the TypeScript in web/src/base/bridge that must agree with Go:
// the types of the bridge's responses, of a room's entries and frames, and of the messages of classes and assignments,
// and the constants and patterns that shared.go lists. Run it with make generate.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
)

const (
	schemaPackage = "quorumlab/wasm/internal/schema"
	// configPackage gets only TypeScript types. It has its own table, so that other modules don't link the types of its responses.
	configPackage = "quorumlab/wasm/internal/configure"
	// lessonPackage is the same for the grader of lessons.
	lessonPackage = "quorumlab/wasm/internal/lessongrade"

	roomlogPackage = "quorumlab/protocols/play/roomlog"
	wirePackage    = "quorumlab/server/rooms/wire"

	goFile   = "wasm/internal/schema/generated.go"
	tsFolder = "web/src/base/bridge/"
	header   = "// Code generated from wasm/internal/schema by make generate. DO NOT EDIT.\n\n"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	m, err := load(".")
	if err != nil {
		return err
	}
	files, err := generate(m)
	if err != nil {
		return err
	}
	for path, text := range files {
		if old, err := os.ReadFile(path); err == nil && bytes.Equal(old, text) {
			continue // a new timestamp would rebuild the site
		}
		if err := os.WriteFile(path, text, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// generate returns the files' contents, by their paths in the repository.
func generate(m *model) (map[string][]byte, error) {
	files := map[string][]byte{tsFolder + "schema.ts": typeScript(m)}
	var errGo, errRoom, errClasses, errAssignments error
	files[goFile], errGo = goCode(m)
	files[tsFolder+"room.ts"], errRoom = roomTypeScript(m)
	files[tsFolder+"classes.ts"], errClasses = messagesTypeScript(m, classesFolder, classesFolder, "enter")
	files[tsFolder+"assignments.ts"], errAssignments = messagesTypeScript(m, assignmentsFolder, classesFolder, "archive")
	errs := []error{errGo, errRoom, errClasses, errAssignments}
	for name, values := range sharedFiles {
		text, err := constantsTypeScript(m, values)
		files[tsFolder+name], errs = text, append(errs, err)
	}
	return files, errors.Join(errs...)
}
