package cluster

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/node"
)

const (
	lineMax = 16 << 20

	logLineMax   = 64 << 10 // a longer line of standard error is split
	logTextMax   = 300      // bytes of such a line in the trace
	logBytesKept = 32 << 20 // the trace has no later lines
	logOverhead  = 32       // bytes that a line takes in the trace besides its text

	// In real time, what a node prints this soon after the run's latest step belongs to that step, if the step is its own.
	sameStepWithin = 5 * time.Millisecond
)

// consume handles what a node did.
func (w *world) consume(m *machine, out node.Output) {
	if w.done {
		return
	}
	if len(out.Stdout) > 0 || len(out.Stderr) > 0 && w.run.Virtual && w.logBytes < logBytesKept {
		w.enterStep(m)
	}
	w.readStderr(m, out.Stderr)
	w.readStdout(m, out.Stdout)
	if out.Exit != "" {
		if len(m.stderr) > 0 {
			w.log(m, m.stderr)
		}
		w.stopNode(m, w.exited(m, out.Exit))
	}
}

// enterStep makes sure that the latest step is one in which a node runs.
func (w *world) enterStep(m *machine) {
	age := w.now - w.run.Steps[m.lastStep].At
	recent := age == 0 || !w.run.Virtual && age < sameStepWithin
	if m.lastStep != len(w.run.Steps)-1 || !recent {
		m.lastStep = w.step(trace.Step{Kind: recording.Wake, Host: m.name})
	}
}

func (w *world) readStderr(m *machine, data []byte) {
	for piece := range bytes.Lines(data) {
		m.stderr = append(m.stderr, piece...)
		if bytes.HasSuffix(piece, []byte("\n")) || len(m.stderr) > logLineMax {
			w.log(m, m.stderr)
			m.stderr = m.stderr[:0]
		}
	}
}

func (w *world) log(m *machine, line []byte) {
	line = bytes.TrimRight(line, "\r\n")
	if w.LogStderr != nil {
		w.print(w.LogStderr, m.name, string(line))
	}
	text := recording.Clip(string(line[:min(len(line), logTextMax+1)]), logTextMax)
	m.tail.add(text)
	if w.logBytes < logBytesKept {
		w.logBytes += len(text) + logOverhead
		w.run.Logs = append(w.run.Logs, trace.Log{Step: m.lastStep, Text: text})
	}
}

func (w *world) readStdout(m *machine, data []byte) {
	for piece := range bytes.Lines(data) {
		m.stdout = append(m.stdout, piece...)
		line, whole := bytes.CutSuffix(m.stdout, []byte("\n"))
		switch {
		case w.done:
			return
		case len(line) > lineMax:
			w.stop(lineTooLong(m))
		case whole:
			w.sendLine(m, line)
			m.stdout = m.stdout[:0]
		}
	}
}

func (w *world) sendLine(m *machine, line []byte) {
	p, err := parseLine(line)
	switch {
	case err != nil:
		w.stop(w.notAMessage(m, line, err))
	case !w.exists(p.dest):
		w.stop(w.unknownHost(m, line, "dest", p.dest))
	case !w.exists(p.src):
		w.stop(w.unknownHost(m, line, "src", p.src))
	default:
		w.send(m.name, p)
	}
}

func (w *world) exists(host string) bool {
	return w.machines[host] != nil || w.clients[host] != nil || w.services[host] != nil
}

// parseLine reads a message, and keeps no part of the line. Its error completes a sentence that starts with "it".
func parseLine(line []byte) (*packet, error) {
	var envelope, body map[string]json.RawMessage // a struct would ignore the case of names, which Maelstrom does not
	if err := json.Unmarshal(line, &envelope); err != nil || envelope == nil {
		return nil, notAnObject(line, err)
	}
	for _, name := range []string{"src", "dest", "body"} {
		if envelope[name] == nil {
			return nil, fmt.Errorf("lacks the field %q", name)
		}
	}
	p := &packet{body: envelope["body"]}
	if json.Unmarshal(envelope["src"], &p.src) != nil || json.Unmarshal(envelope["dest"], &p.dest) != nil {
		return nil, errors.New(`has a "src" or "dest" that is not a string`)
	}
	if json.Unmarshal(p.body, &body) != nil || body == nil {
		return nil, errors.New(`has a "body" that is not an object`)
	}
	for _, name := range []string{"src", "dest", "body", "id"} {
		delete(envelope, name)
	}
	if len(envelope) > 0 {
		return nil, fmt.Errorf("has the extra field %s outside its body", quote(slices.Min(slices.Collect(maps.Keys(envelope)))))
	}
	_ = json.Unmarshal(body["type"], &p.bodyType) // between nodes, a body needs no type
	p.msgID, p.inReplyTo = idText(body["msg_id"]), idText(body["in_reply_to"])
	return p, nil
}

func notAnObject(line []byte, err error) error {
	var first json.RawMessage
	switch text := bytes.TrimSpace(line); {
	case len(text) == 0:
		return errors.New("is empty")
	case text[0] != '{':
		return errors.New("is not a JSON object")
	case json.NewDecoder(bytes.NewReader(text)).Decode(&first) == nil:
		return errors.New("continues after its first JSON object, so a newline is missing or two threads printed at once")
	}
	return fmt.Errorf("is not valid JSON (%w)", err)
}

func idText(id json.RawMessage) string {
	if string(id) == "null" {
		return ""
	}
	return string(id)
}

// quote returns a user's word for a sentence.
func quote(word string) string { return strconv.Quote(recording.Clip(word, 60)) }

// excerpt returns the start of a user's line, on one line.
func excerpt(line []byte) string {
	const limit = 200
	return engine.Plain(recording.Clip(strings.TrimSpace(string(line[:min(len(line), 2*limit)])), limit))
}
