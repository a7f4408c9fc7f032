//go:build unix

package host

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestStartSaysWhyAFileCannotRun(t *testing.T) {
	dir := t.TempDir()
	foreignELF := "\x7fELF\x02\x01\x01" + strings.Repeat("\x00", 9) + "\x02\x00\x32\x00\x01" + strings.Repeat("\x00", 43)
	for i, c := range []struct {
		text string
		mode os.FileMode
		want string
	}{
		{"#!/bin/sh\n", 0o644, "try chmod +x " + dir},
		{"print('hello')\n", 0o755, "has no #! line"},
		{"", 0o755, "has no #! line"},
		{"#!/usr/bin/env sh\r\n", 0o755, "CRLF"},
		{"\xef\xbb\xbf#!/bin/sh\n", 0o755, "byte order mark"},
		{"#! /no/such/python -u\n", 0o755, `interpreter "/no/such/python", which does not exist`},
		{"MZ\x90\x00", 0o755, "built for Windows"},
		{foreignELF, 0o755, "built for Linux or BSD on ia_64"},
		{"\x00asm\x01\x00\x00\x00", 0o644, "WebAssembly"},
	} {
		path := filepath.Join(dir, fmt.Sprint(i, ".py"))
		must(t, os.WriteFile(path, []byte(c.text), c.mode))
		_, err := Command{Path: path}.Start(nil)
		wantText(t, err, "cannot start "+path, c.want)
	}
	for want, c := range map[string]Command{
		"there is no such file": {Path: filepath.Join(dir, "missing")},
		"it is a folder":        {Path: dir},
		"working directory":     {Path: "/bin/sh", Dir: filepath.Join(dir, "missing")},
	} {
		_, err := c.Start(nil)
		wantText(t, err, want)
	}
}
