// Package program is the whole of Quorumlab as one program: the web server and the command line. server/cmd/quorumlab runs it as
// is, and package server/site adds protocols from another module.
package program

import (
	"embed"
	"net"
	"slices"

	"quorumlab/lessons"
	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/server/assets"
	"quorumlab/server/cli"
)

// Main is the program as a value, so that tests can run it in-process.
type Main struct {
	cli.Main

	// Listening, if not nil, is called with the addresses once serve is listening. admin is nil if it is disabled.
	Listening func(site, admin net.Addr)

	own []own // user-defined protocols
}

// New returns the program with all built-in protocols, scenarios and commands.
func New() *Main {
	m := &Main{Main: cli.Main{Name: "quorumlab", Lessons: lessons.Files, Build: assets.Build(), Manual: page("quorumlab")}}
	for _, e := range all.Playable() {
		m.Entries = append(m.Entries, cli.Entry{Protocol: e.Protocol, Scenarios: protocols.Scenarios(e.Protocol.Name)})
	}
	m.HTML = m.writeOneFile
	m.Commands = []cli.Command{
		{Name: "serve", Prepare: m.serve},
		{Name: "admin", Prepare: m.admin},
		{Name: "export", Prepare: m.export},
		{Name: "room", Prepare: m.room},
		{Name: "lesson", Prepare: m.lesson},
		{Name: "grade", Prepare: m.grade},
		{Name: "test", Prepare: m.testNode, PassesArguments: true},
		{Name: "gotest", Prepare: m.testCourse},
		{Name: "init", Prepare: m.initTests},
		{Name: "licenses", Prepare: m.licenses},
		{Name: "unpack", Prepare: m.unpack},
		{Name: "completion", Prepare: m.completion},
		{Name: "version", Prepare: m.version},
	}
	for i := range m.Commands {
		m.Commands[i].Manual = page(m.Commands[i].Name)
	}
	return m
}

// With returns the program with additional, user-defined protocols. One that has the name of a built-in protocol replaces it, unless
// that name is reserved.
func With(protocols ...*engine.Protocol) (*Main, error) {
	m := New()
	for _, p := range protocols {
		if err := p.Validate(); err != nil {
			return nil, err
		}
		if err := m.checkName(p.Name); err != nil {
			return nil, err
		}
		o, err := locate(p)
		if err != nil {
			return nil, err
		}
		if o.displaces, err = m.removeBuiltin(p.Name); err != nil {
			return nil, err
		}
		m.own, m.Build = append(m.own, o), "" // the build ID is unknown until serve compiles the engines
		m.Entries = append(m.Entries, cli.Entry{Protocol: p, Scenarios: o.files})
	}
	return m, nil
}

// protocol returns the named protocol, or nil.
func (m *Main) protocol(name string) *engine.Protocol {
	for _, o := range m.own {
		if o.Name == name {
			return o.Protocol
		}
	}
	return all.Protocol(name)
}

// shareModule reports whether the named protocols are in one WebAssembly module. User-defined protocols have a module to themselves,
// and so do programs.
func (m *Main) shareModule(names []string) bool {
	if slices.Contains(names, scenario.Scripted) && !m.isOwn(scenario.Scripted) {
		return !slices.ContainsFunc(names, func(name string) bool { return name != scenario.Scripted })
	}
	own := 0
	for _, name := range names {
		if m.isOwn(name) {
			own++
		}
	}
	return own > 0 && own == len(names) || own == 0 && all.Together(names)
}

//go:embed help/*.txt
var manuals embed.FS

// page returns the named manual page.
func page(name string) string {
	text, err := manuals.ReadFile("help/" + name + ".txt")
	if err != nil {
		panic(err) // every command has an embedded page
	}
	return string(text)
}
