// Command gen writes the code that is generated from package schema, and the TypeScript types of a room's entries and
// frames. Run it with make generate.
package main

import (
	"bytes"
	"fmt"
	"os"
)

const (
	schemaPackage = "quorumlab/wasm/internal/schema"
	// configPackage gets only TypeScript types. It has its own table, so that other modules don't link the types of its responses.
	configPackage = "quorumlab/wasm/internal/configure"

	roomlogPackage = "quorumlab/protocols/play/roomlog"
	wirePackage    = "quorumlab/server/rooms/wire"

	goFile   = "wasm/internal/schema/generated.go"
	tsFile   = "web/src/base/bridge/schema.ts"
	roomFile = "web/src/base/bridge/room.ts"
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
	code, err := goCode(m)
	if err != nil {
		return nil, err
	}
	room, err := roomTypeScript(m)
	return map[string][]byte{goFile: code, tsFile: typeScript(m), roomFile: room}, err
}
