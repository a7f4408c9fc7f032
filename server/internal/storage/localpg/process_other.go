//go:build !unix

package localpg

import (
	"errors"
	"os/exec"
	"syscall"
)

// Find fails on these systems. This file lets the packages whose tests import this one compile there.

const sigstop, sigcont syscall.Signal = 0, 0

func signal(syscall.Signal, ...int) {}
func detach(*exec.Cmd)              {}
func unprivileged(*exec.Cmd) error  { return errors.ErrUnsupported }
func handOver(string) error         { return errors.ErrUnsupported }
