package gotest

import (
	"os"
	"os/exec"
)

// janitor waits for the end of its input, and removes a folder. It outlasts the signals that a terminal sends to the whole group.
const janitor = `trap '' HUP INT QUIT TERM; read -r _; rm -rf "$1" || { sleep 1; rm -rf "$1"; }`

// makeTemp makes a temporary folder. If this process is killed before it calls remove, a shell removes the folder.
func makeTemp() (dir string, remove func(), err error) {
	dir, err = os.MkdirTemp("", "quorumlab-gotest-")
	if err != nil {
		return "", nil, err
	}
	cmd := exec.Command("/bin/sh", "-c", janitor, "sh", dir)
	input, err := cmd.StdinPipe()
	if err != nil || cmd.Start() != nil { // without a shell, only a kill leaves the folder behind
		return dir, func() { os.RemoveAll(dir) }, nil
	}
	return dir, func() {
		os.RemoveAll(dir)
		input.Close()
		_ = cmd.Wait() // a folder that can't be removed changes no result
	}, nil
}
