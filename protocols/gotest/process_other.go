//go:build !linux

package gotest

import "syscall"

// endsWithParent returns nil: here the watchdog ends a run whose parent is gone, or else the CPU limit does.
func endsWithParent() *syscall.SysProcAttr { return nil }
