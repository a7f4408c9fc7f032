package modules

import (
	_ "embed"
	"errors"
	"os"
	"path/filepath"
)

// etcd's raftpb imports two protobuf runtimes, although its generated Marshal and Unmarshal use neither. They add 2.6 MB of code, and
// their use of reflection disables the linker's removal of unused methods: together a third of raft.wasm. The modules are therefore
// built with two small replacements. Native programs keep the real runtimes, and the tests of package wasm compare the two builds.
//
// The paths are relative because the linker records them in the module. web/standin reads the file too.
//
//go:embed protobuf.replace
var protobufReplacements string

// withoutProtobuf calls run with a flag of the go command that replaces the protobuf runtimes in the Go module rooted at dir.
func withoutProtobuf(dir string, run func(flag string) error) error {
	mod, errMod := os.ReadFile(filepath.Join(dir, "go.mod"))
	sum, errSum := os.ReadFile(filepath.Join(dir, "go.sum"))
	if err := errors.Join(errMod, errSum); err != nil {
		return err
	}
	temp, err := os.MkdirTemp("", "quorumlab-modfile-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	modfile := filepath.Join(temp, "browser.mod")
	if err := errors.Join(
		os.WriteFile(modfile, append(mod, protobufReplacements...), 0o600),
		os.WriteFile(filepath.Join(temp, "browser.sum"), sum, 0o600),
	); err != nil {
		return err
	}
	return run("-modfile=" + modfile)
}
