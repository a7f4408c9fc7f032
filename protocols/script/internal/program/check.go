package program

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/script/internal/python"
	"quorumlab/protocols/sim"
)

// readCheck reads class Check: what the protocol assumes, and what the default scenario and a search try.
func (p *Program) readCheck() error {
	d := p.Protocol
	d.Program.Scenario = "cluster " + scenario.Scripted + " seed=1\n"
	defer func() { d.Program.Scenario += "run 2s\n" }()
	if p.check == nil {
		return nil
	}
	if len(p.check.Methods) > 0 {
		return ErrorAt(p.check.Methods[0].Line, "class Check has only commands, faults and assume; an invariant is a top-level function always_NAME")
	}
	for _, a := range slices.Concat(p.check.Attributes, p.check.Computed) {
		var read func(string) error
		example := ""
		switch a.Name {
		case "assume":
			read, example = p.readAssumption, `assume = ["fifo"]`
		case "faults":
			read, example = p.readFault, `faults = ["crash=1", "timeout=2"]`
		case "commands":
			read, example = p.readCommand, `commands = ["c1 put key=x"]`
		default:
			return ErrorAt(a.Line, "class Check: %v", engine.Unknown("setting", a.Name, []string{"commands", "faults", "assume"}))
		}
		if err := p.readEach(a, example, read); err != nil {
			return err
		}
	}
	if f, a := d.Explore.Faults, d.Assumes; f.Crashes > 0 && a.Crashes == engine.Never || a.Reliable && f.Losses+f.Dups+f.Cuts > 0 {
		return ErrorAt(p.check.Line, "class Check: faults lists a fault that assume rules out")
	}
	return nil
}

func (p *Program) readEach(a python.Constant, example string, read func(string) error) error {
	all, err := p.texts(len(p.trees)-1, a, example)
	if err != nil {
		return err
	}
	for _, text := range all {
		if err := read(text); err != nil {
			return ErrorAt(a.Line, "%s: %s", a.Name, scenario.OnLine(a.Line, err).Text)
		}
	}
	return nil
}

func (p *Program) readAssumption(word string) error {
	switch a := &p.Protocol.Assumes; word {
	case "fifo":
		a.FIFO = true
	case "reliable":
		a.Reliable = true
	case "no-restart":
		a.Crashes = engine.Stop
	case "no-crash":
		a.Crashes = engine.Never
	default:
		return engine.Unknown("assumption", word, []string{"fifo", "reliable", "no-restart", "no-crash"})
	}
	return nil
}

func (p *Program) readFault(word string) error {
	f := &p.Protocol.Explore.Faults
	name, count, _ := strings.Cut(word, "=")
	i := slices.Index([]string{"crash", "loss", "dup", "cut", "pause", "timeout"}, name)
	n, err := strconv.Atoi(count)
	if i < 0 || err != nil || n < 0 || n > engine.FaultsMax {
		return say.Errorf("expected crash=, loss=, dup=, cut=, pause= or timeout= with a number up to %d, not %s", engine.FaultsMax, engine.Quote(word))
	}
	if name == "timeout" && n == 0 {
		n = engine.NoTimeouts
	}
	*[]*int{&f.Crashes, &f.Losses, &f.Dups, &f.Cuts, &f.Pauses, &f.Timeouts}[i] = n
	return nil
}

// readCommand adds a command to those of a search. If its node exists by default, the default scenario issues it too.
func (p *Program) readCommand(line string) error {
	d := p.Protocol
	words, err := engine.Words("command " + line)
	if err != nil {
		return err
	}
	action, err := sim.ParseAction(d, words)
	if err != nil {
		return err
	}
	c, ok := action.(sim.Command)
	if !ok {
		return say.Errorf("expected a node ID, such as n1, and a command, not %s", engine.Quote(line))
	}
	earlier := d.Explore.Commands
	d.Explore.Commands = func(members []engine.NodeID) (asked []engine.Asked) {
		if earlier != nil {
			asked = earlier(members)
		}
		if slices.Contains(members, c.To) {
			asked = append(asked, engine.Asked{To: c.To, Event: c.Event})
		}
		return asked
	}
	nodes := 0
	for _, r := range d.Roles {
		if r.Letter == c.To.Letter() {
			nodes += r.Default
		}
	}
	if c.To.Index() <= nodes {
		d.Program.Scenario += sim.Line(c) + "\n"
	}
	return nil
}
