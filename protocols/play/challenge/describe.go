package challenge

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// Told is a description of the rules for display, one sentence or phrase per item.
type Told struct {
	Reach   []string // the goals, which must all be met at the same time
	May     []Allowed
	Chance  string   // the requirement to pass with other seeds; "" if there is none
	Besides []string // all other rules

	Within engine.Duration // the time limit, in simulated time
}

// Allowed describes one budget.
type Allowed struct {
	Verb  string // the action or command name
	Says  string // "Crash a server"
	Times string // "once", "up to 4 times"
}

// Told describes the rules for display.
func (r *Rules) Told(p *engine.Protocol) Told {
	t := Told{Within: r.within()}
	for i := range r.Goals {
		t.Reach = append(t.Reach, p.System.Display(describeGoal(p, &r.Goals[i].Expect)))
	}
	all := 0
	for _, b := range r.Budgets {
		if all += b.Most; b.Most > 0 {
			t.May = append(t.May, Allowed{b.Verb, capitalize(verbPhrase(p, b.Verb)) + r.given(b.Verb), upTo(b.Most)})
		}
	}
	if some := r.given(cluster); some != "" {
		t.May = append(t.May, Allowed{cluster, "Choose the number of nodes" + some, ""})
	}
	also := func(format string, args ...any) { t.Besides = append(t.Besides, say.Sprintf(format, args...)) }
	if r.Actions > 0 && r.Actions < all {
		also("You can take %s in total.", say.Count(r.Actions, "action", "actions"))
	}
	if len(r.Lock) > 0 {
		names := strings.Fields(p.System.Display(string(engine.AppendIDs(nil, r.Lock, ' '))))
		their := "its"
		if len(r.Lock) > 1 {
			their = "their"
		}
		also("You can’t act on %s, or cut, slow or hold %s links.", strings.Join(names, " or "), their)
	}
	for _, g := range r.When {
		also("%s.", describeOverride(p, g))
	}
	also("You have %s of simulated time.", seconds(r.within(), false))
	if r.Judge {
		also("The result is checked only when time is up.")
	}
	if r.Seeds > 0 {
		t.Chance = say.Sprintf("Your solution must also pass with %s.", say.Count(r.Seeds, "other random seed", "other random seeds"))
	}
	return t
}

// given lists the values that a command requires, or the settings that may be changed.
func (r *Rules) given(command string) string {
	var some []string
	for _, x := range r.With {
		for _, f := range x.Fields {
			switch name := strings.ReplaceAll(f.Name, "-", " "); {
			case x.Command != command:
			case f.Value == "false":
				some = append(some, "without the option “"+name+"”")
			default:
				some = append(some, name+" "+f.Value)
			}
		}
	}
	if len(some) == 0 {
		return ""
	}
	return " (" + strings.Join(some, ", ") + ")"
}

func upTo(n int) string {
	if n == 1 {
		return times(n)
	}
	return say.Sprintf("up to %d times", n)
}

// describeOverride describes one parameter of a when line.
func describeOverride(p *engine.Protocol, g scenario.Given) string {
	own, _ := engine.Describe(p.Params) // validated by Parse
	world, _ := engine.Describe(sim.DefaultSettings())
	for _, f := range append(own, world...) {
		if f.Name != g.Name {
			continue
		}
		help, _, _ := strings.Cut(f.Help, ";")
		if help, _, _ = strings.Cut(help, " ("); f.Type != "bool" {
			help, _, _ = strings.Cut(help, ":")
		}
		if help != "" {
			help = " (" + help + ")"
		}
		switch {
		case f.Mistake != "" && g.Value == "true":
			return "The injected bug: " + f.Mistake
		case f.Type == "bool" && g.Value == "false":
			return "This run turns off " + g.Name + help
		case f.Type == "bool":
			return "This run turns on " + g.Name + help
		}
		return "This run sets " + g.Name + " to " + g.Value + help
	}
	nodes := " nodes"
	if g.Value == "1" {
		nodes = " node"
	}
	switch {
	case g.Name == "nodes":
		return "This run has " + g.Value + nodes
	case slices.ContainsFunc(p.Roles, func(r engine.Role) bool { return r.Name == g.Name }):
		return "This run has " + g.Value + " " + g.Name + nodes
	}
	return "This run sets " + g.Name + " to " + g.Value
}

// verbPhrases describes each action. "a node" is replaced with the protocol's own role name.
var verbPhrases = map[string]string{
	"crash": "crash a node", "restart": "restart a node", "pause": "pause a node", "resume": "resume a paused node",
	"skew": "skew a node’s clock", "lose": "wipe a node’s disk", "manual": "control a node manually", "fire": "fire a timer",
	"choose": "set a node’s next random choice", "deliver": "deliver a message immediately", "drop": "drop a message",
	"duplicate": "duplicate a message", "delay": "delay a message", "hold": "hold messages", "release": "release held messages",
	"partition": "partition the network", "isolate": "isolate a node", "cut": "cut links", "heal": "heal the network", "link": "slow down a link",
	"set": "change a setting", "reseed": "change the random seed", "add": "add a node", "remove": "remove a node", "region": "move a node to a region", "load": "generate load", "command": "send a command",
}

// verbPhrase describes the action or command that a budget applies to.
func verbPhrase(p *engine.Protocol, verb string) string {
	if verb == "decide" && len(p.Decisions) > 0 { // in another protocol, it can be the name of a command
		return "make a node’s next decision"
	}
	if says, ok := verbPhrases[verb]; ok {
		return strings.ReplaceAll(says, "a node", nodeNoun(p, func(r *engine.Role) bool { return !r.Outside }))
	}
	does := strings.ReplaceAll(verb, "-", " ")
	for i := range p.Roles {
		for _, c := range p.Roles[i].Commands {
			if d, ok := c.(engine.Doer); ok && commandName(c) == verb {
				does = d.Does()
			}
		}
	}
	takes := func(r *engine.Role) bool {
		return slices.ContainsFunc(r.Commands, func(c any) bool { return commandName(c) == verb })
	}
	return "make " + nodeNoun(p, takes) + " " + does
}

// nodeNoun returns "a server" if server is the only matching role, and "a node" if several roles match.
func nodeNoun(p *engine.Protocol, of func(*engine.Role) bool) string {
	name := ""
	for i := range p.Roles {
		if r := &p.Roles[i]; of(r) && name == "" {
			name = r.Name
		} else if of(r) {
			return "a node"
		}
	}
	if strings.IndexAny(name, "aeio") == 0 {
		return "an " + name
	}
	return "a " + name
}
