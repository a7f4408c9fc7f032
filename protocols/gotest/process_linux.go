package gotest

import "syscall"

// endsWithParent has the kernel kill a run once this process is gone. The watchdog can't end one that computes without waiting.
func endsWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
