package main

import (
	"bytes"
	"fmt"
	"os/exec"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"
)

// marks draws the shapes and intents that stand in pages to read. The player's renderer draws them, in Node.
func marks(web string) (output, error) {
	web, err := filepath.Abs(web)
	if err != nil {
		return output{}, err
	}
	program, err := esbuild(web, api.BuildOptions{
		EntryPoints: []string{"src/targets/build/marks.ts"},
		Format:      api.FormatESModule,
		Platform:    api.PlatformNode,
		// What linkedom would draw canvases with, which nothing here does; it does without.
		External: []string{"canvas"},
	})
	if err != nil {
		return output{}, err
	}
	script, ok := find(program, "marks.js")
	if !ok {
		return output{}, fmt.Errorf("the bundler did not produce marks.js")
	}
	data, err := node(script.data, "--input-type=module", "-")
	if err != nil {
		return output{}, fmt.Errorf("rendering the legend symbols: %w", err)
	}
	return hashed("marks.json", serverOnly, data), nil
}

// node runs Node with arguments on what is given as its input, and returns what it prints.
func node(input []byte, args ...string) ([]byte, error) {
	cmd := exec.Command("node", args...)
	var out, errs bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(input), &out, &errs
	if err := cmd.Run(); err != nil {
		return nil, fmt.Errorf("node: %w\n%s", err, errs.String())
	}
	return out.Bytes(), nil
}
