//go:build !js

package site

import (
	"fmt"
	"os"

	"quorumlab/protocols/engine"
	"quorumlab/server/cli"
	"quorumlab/server/internal/program"
)

// Main runs the command given by the process's arguments, then exits.
func Main(protocols ...*engine.Protocol) {
	m, err := program.With(protocols...)
	if err != nil {
		fmt.Fprintln(os.Stderr, "quorumlab:", err)
		os.Exit(cli.ExitError)
	}
	m.Execute()
}
