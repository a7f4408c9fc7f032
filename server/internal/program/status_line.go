package program

import (
	"fmt"
	"io"
	"time"

	"quorumlab/server/internal/program/terminal"
)

// statusInterval is how often a status is printed where it can't replace the last one, as in a log.
const statusInterval = 10 * time.Second

// A statusLine shows what a long command is doing.
type statusLine struct {
	to       io.Writer
	terminal bool
	shown    time.Time
}

func newStatusLine(to io.Writer) *statusLine {
	return &statusLine{to: to, terminal: terminal.Is(to), shown: time.Now()}
}

func (s *statusLine) show(status string) {
	if s.terminal {
		fmt.Fprintf(s.to, "\r%.79s\033[K", status) // a line that wraps could not be replaced
	} else if time.Since(s.shown) >= statusInterval {
		fmt.Fprintln(s.to, status)
		s.shown = time.Now()
	}
}

func (s *statusLine) clear() {
	if s.terminal {
		fmt.Fprint(s.to, "\r\033[K")
	}
}
