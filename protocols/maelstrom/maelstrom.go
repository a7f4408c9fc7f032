// Package maelstrom tests a node that speaks the protocol of Maelstrom, Jepsen's workbench for distributed systems. The command
// quorumlab test is a thin layer over [Test], and web/docs/users/maelstrom.md is its guide.
//
// Any program runs in real time. A Go package or a WASI module runs in virtual time, where a seed repeats exactly, so Test tries
// many seeds and shortens a failure.
//
// Test starts the program that its options name, with the caller's permissions. Never fill them in from a request, a link or a
// recording.
package maelstrom

import (
	"context"
	"os"
)

// Test runs a workload against a cluster of nodes, and checks what its clients saw. No process is left when it returns.
//
// A failure of the nodes is a result. The error says that an option is invalid, that the program can't be built or started, or that
// ctx ended.
func Test(ctx context.Context, o Options) (*Result, error) {
	t := &tester{Options: o.withDefaults()}
	if err := t.validate(); err != nil {
		return nil, err
	}
	t.config = t.clusterConfig()
	var err error
	if t.tempDir, err = os.MkdirTemp("", "quorumlab-test-"); err != nil {
		return nil, err
	}
	defer os.RemoveAll(t.tempDir)
	defer t.closeModule()
	if err := t.prepare(ctx); err != nil {
		return nil, describe(err)
	}
	result, err := t.search(ctx)
	return result, describe(err)
}
