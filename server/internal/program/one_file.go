package program

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"strings"

	"quorumlab/protocols/all"
	"quorumlab/protocols/all/core"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/link"
	"quorumlab/protocols/recorded"
	"quorumlab/protocols/scenario"
	"quorumlab/server/assets"
)

// A savedRun is the run in a saved HTML file, as web/src/features/share/one-file-run.ts defines it.
type savedRun struct {
	Title   string      `json:"title"`
	Moment  savedMoment `json:"moment"`
	Start   string      `json:"start"`
	Sandbox bool        `json:"sandbox"`
	Module  string      `json:"module"`
	Player  string      `json:"player"` // always "", since the command line has no site to link to
}

type savedMoment struct {
	Build    string `json:"build"`
	Scenario string `json:"scenario"` // always "", so that the file's links carry the whole run
	Branch   string `json:"branch"`
	Event    int64  `json:"event"`
	Time     int64  `json:"time"`
	Hash     string `json:"hash"`
	Text     string `json:"text"`
}

// writeOneFile writes a run and the player as one HTML file. It fills in the same template as the player's Share menu does
// (web/src/features/share/one-file.ts).
func (m *Main) writeOneFile(w io.Writer, p *engine.Protocol, l link.Link) error {
	files, err := m.assets(context.Background(), "")
	if err != nil {
		return err
	}
	template, err := files.Data("standalone.txt")
	if err != nil {
		return err
	}
	module := all.ModuleFor(m.moduleOf(p), l.Text)
	wasm, err := files.Data(module + ".wasm")
	if err != nil {
		return err
	}
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, err = z.Write(wasm)
	if err := errors.Join(err, z.Close()); err != nil {
		return err
	}
	// The player compares this with the build of its scripts, which doesn't include a user's own engines.
	build := cmp.Or(l.Build, assets.Build(), files.Build())[:link.BuildDigits]
	run := savedRun{
		Title: oneFileTitle(p, l.Text), Start: l.Text, Module: module,
		Moment: savedMoment{Build: build, Branch: l.Branch, Event: int64(l.Event), Time: int64(l.Time), Hash: fmt.Sprintf("%016x", l.Hash), Text: l.Text},
	}
	if p.Recorded != nil { // it can be large, and nothing changes it
		run.Start = ""
	}
	data, err := json.Marshal(run) // it escapes "<", so users' text can't end its element
	if err != nil {
		return err
	}
	_, err = strings.NewReplacer(
		"{{title}}", html.EscapeString(run.Title), "{{run}}", string(data), "{{engine}}", base64.StdEncoding.EncodeToString(packed.Bytes()),
	).WriteString(w, string(template))
	return err
}

// moduleOf names the WebAssembly module that runs a protocol.
func (m *Main) moduleOf(p *engine.Protocol) string {
	switch {
	case p.Recorded != nil:
		return recorded.Module
	case p.Program != nil:
		return scenario.Scripted
	case m.isOwn(p.Name) || all.Protocol(p.Name) == nil:
		return assets.Own
	}
	return cmp.Or(all.Families()[p.Name], core.Module)
}

// oneFileTitle is the scenario's title, if it has one, followed by the protocol's.
func oneFileTitle(p *engine.Protocol, text string) string {
	if _, below, ok := strings.Cut(text, "\n====\n"); ok { // a program comes first
		text = below
	}
	if title, _ := scenario.CutTitle(text); title != "" {
		return title + " · " + p.Title
	}
	return p.Title
}
