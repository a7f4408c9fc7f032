package modules

import (
	"errors"
	"fmt"
	"os"

	"quorumlab/wasm/modules/internal/direct"
)

// plainSwitch is the environment variable that turns the direct-branch and delta passes off.
const plainSwitch = "QUORUMLAB_PLAIN_WASM"

// WhyPlain returns the reason why a module is left without direct branches and deltas, and so is larger and runs about half as fast.
// It returns "" if the module has them, or would get them from [Optimize].
func WhyPlain(module []byte) string {
	if value := os.Getenv(plainSwitch); value != "" && value != "0" {
		return plainSwitch + " is set"
	}
	if version := direct.GoVersion(module); !direct.Tested(version) {
		return fmt.Sprintf("the direct-branch pass was not tested with Go version %q", version)
	}
	return ""
}

// Optimize makes the module in file, which Go has just linked, faster and smaller. [Build], [BuildAll] and [BuildOwn] call it.
//
// Readers download the modules, which is why most of this package is about their size. For example, Build("", "raft", "raft.wasm")
// compiles wasm/cmd/raft, with inlining only where the module spends its time, and with two small packages in place of the protobuf
// runtimes (protobuf.go). Optimize then rewrites the linked file in three passes:
//
//  1. Package direct turns Go's indirect jumps into branches.
//  2. What only stack traces need, such as line numbers, is cleared (lines.go), and the data segments become one (image.go).
//  3. The runtime's function tables are stored as differences, which compress better, and a new start function restores them
//     (deltas.go).
//
// Each pass depends on the layout of Go's output, and is left out for a toolchain that it doesn't know. The module is then larger
// or slower, but computes the same runs: see [WhyPlain].
func Optimize(file string) error {
	module, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	plain := WhyPlain(module) != ""
	if !plain {
		if module, _, err = direct.Rewrite(module); err != nil {
			return fmt.Errorf("adding direct branches to %s: %w (set %s=1 to build without them)", file, err, plainSwitch)
		}
	}
	if module, err = shorten(module); err != nil {
		return err
	}
	if !plain {
		module = withDeltas(module)
	}
	return os.WriteFile(file, module, 0o755)
}

// shorten removes from a module what only stack traces need, and merges its data segments. A module that a later toolchain lays out
// differently stays as it is: it still works, and a test reports the lost saving.
func shorten(module []byte) ([]byte, error) {
	data, err := segments(module)
	if err == nil {
		err = dropLines(data)
	}
	if errors.Is(err, errLayout) {
		return module, nil
	} else if err != nil {
		return nil, err
	}
	return data.merged(module), nil
}
