//go:build unix

package main

import (
	"fmt"
	"os"
	"os/exec"
	"syscall"
)

func runOnPlatform(name, argument string) {
	switch name {
	case "fork": // starts a process that holds the output pipes, and does not end with its input
		cmd := exec.Command("sleep", "600")
		cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
		cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: argument == "daemon"}
		if err := cmd.Start(); err != nil {
			panic(err)
		}
		fmt.Println(cmd.Process.Pid)
	default:
		panic("unknown command " + name)
	}
}
