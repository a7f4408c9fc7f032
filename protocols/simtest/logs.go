package simtest

import (
	"io"
	"runtime"
	"runtime/debug"
	"strings"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/stacks"
	"quorumlab/protocols/simtest/internal/world"
)

// A logWatcher is the output of package log during a run. It sees what net/http only logs, and a call of log.Fatal before it exits.
type logWatcher struct {
	world *world.World
	next  io.Writer
}

func (l logWatcher) Write(entry []byte) (int, error) {
	text := string(entry)
	if p, value := l.serverEntry(text, ": panic serving "); p != nil {
		value, _, _ = strings.Cut(value, "\ngoroutine ")
		p.Record(world.Panicked("panic: "+value, string(debug.Stack())))
		return len(entry), nil
	}
	if p, reason := l.serverEntry(text, "http: TLS handshake error from "); p != nil {
		p.Record(recording.Event{Kind: recording.Log, Text: "TLS handshake failed: " + strings.TrimSpace(reason)})
	}
	if stacks.InLogFatal() {
		l.fatal(text)
	}
	return l.next.Write(entry)
}

// fatal deals with an exit while it is still known whose it is.
func (l logWatcher) fatal(entry string) {
	id := stacks.Process()
	if l.world.HasCrashed(id) {
		runtime.Goexit() // a process that has crashed can't exit again
	}
	if p := l.world.Running(id); p != nil {
		p.Record(world.Panicked("log.Fatal: "+strings.TrimSpace(entry), string(debug.Stack())))
	}
}

// serverEntry reads an entry of an http.Server, which has the client's address after the mark. p is nil for any other entry.
func (l logWatcher) serverEntry(entry, mark string) (p *world.Process, rest string) {
	_, rest, ok := strings.Cut(entry, mark)
	if !ok {
		return nil, ""
	}
	remote, rest, _ := strings.Cut(rest, ": ")
	return l.world.Acceptor(remote), rest
}
