package localpg

import (
	"fmt"
	"io"
	"os/exec"
	"strings"
)

// janitorScript ends the processes on the last line of its input, and then removes a directory.
const janitorScript = `
while read -r line; do pids=$line; done
if [ -n "$pids" ]; then
	kill -QUIT $pids; kill -CONT $pids
	for second in 1 2 3 4 5 6 7 8 9 10; do [ -e "$1/data/postmaster.pid" ] && sleep 1; done
fi
rm -rf "$1"`

// A janitor is a process that cleans up after a server when its standard input closes, which also happens if this program is killed.
type janitor struct {
	cmd   *exec.Cmd
	input io.WriteCloser
}

func startJanitor(dir string) (*janitor, error) {
	cmd := exec.Command("/bin/sh", "-c", janitorScript, "janitor", dir)
	detach(cmd)
	input, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	return &janitor{cmd, input}, cmd.Start()
}

// watch replaces the list of processes to end.
func (j *janitor) watch(pids ...int) {
	_, _ = fmt.Fprintln(j.input, strings.Trim(fmt.Sprint(pids), "[]")) // a server works without its janitor
}

func (j *janitor) finish() {
	_ = j.input.Close()
	_ = j.cmd.Wait() // at worst a temporary directory remains
}
