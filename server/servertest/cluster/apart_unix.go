//go:build unix

package cluster

import "syscall"

// apart keeps a process out of what the terminal tells this one: it is stopped by whoever has started it, once.
func apart() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setpgid: true} }
