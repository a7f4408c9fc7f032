package sim

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// spell replaces a word by the name that it spells, or refuses it; what says what the names are. An empty word means any.
func spell(word *string, what string, names []string) error {
	if *word == "" {
		return nil
	}
	i := engine.Match(*word, names)
	if i < 0 {
		return engine.Unknown(what, *word, names)
	}
	*word = names[i]
	return nil
}

// spellKind is spell for a kind of message. Those that the protocol declares come first, since one message type may have several.
func spellKind(p *engine.Protocol, kind *string) error {
	var kinds []string
	for i := range p.Kinds {
		kinds = append(kinds, p.Kinds[i].Name)
	}
	for _, m := range p.Messages {
		if name := engine.KindOf(m); !slices.Contains(kinds, name) {
			kinds = append(kinds, name)
		}
	}
	if err := spell(kind, "message kind", kinds); err != nil {
		return say.Errorf("kind: %w", err)
	}
	return nil
}

// spellAction returns an action with its message kind or decision in the declared spelling.
func spellAction(p *engine.Protocol, verb string, action Action) (Action, error) {
	var err error
	switch a := action.(type) {
	case Link:
		err = spellKind(p, &a.Kind)
		action = a
	case Hold:
		err = spellKind(p, &a.Kind)
		action = a
	case Release:
		err = spellKind(p, &a.Kind)
		action = a
	case DropHeld:
		err = spellKind(p, &a.Kind)
		action = a
	case Decide:
		return a.spelled(p)
	}
	if err != nil {
		return nil, say.Errorf("%s: %w", verb, err)
	}
	return action, checkShape(action)
}

// spellGoal returns a goal's form with its names in the declared spelling. It refuses what could never match anything.
func spellGoal(p *engine.Protocol, form any) (any, error) {
	var err error
	switch f := form.(type) {
	case messagesForm:
		err = spellKind(p, &f.Kind)
		form = f
	case violationsForm:
		err = spell(&f.Invariant, "invariant", invariantWords(p))
		form = f
	case opsForm:
		var ops []string
		for _, c := range p.Commands() {
			ops = append(ops, engine.Hyphens(engine.KindOf(c)))
		}
		if err = spell(&f.Op, "operation", ops); err != nil {
			err = say.Errorf("op: %w", err)
		}
		form = f
	}
	if err != nil {
		return nil, err
	}
	return form, checkWindow(form)
}

// checkWindow refuses a form whose fields since and until leave no time between them.
func checkWindow(form any) error {
	var since, until engine.Time
	fs, _ := engine.Describe(form) // it has been parsed
	for i := range fs {
		switch t, _ := engine.ParseTime(fs[i].Value); fs[i].Name {
		case "since":
			since = t
		case "until":
			until = t
		}
	}
	if until != 0 && until <= since {
		return say.Errorf("the window is empty: until=%v is not after since=%v", engine.Duration(until), engine.Duration(since))
	}
	return nil
}

// parseSet reads a set line, and puts an alias in the parameter's own spelling. The world refuses a wrong name or value.
func parseSet(p *engine.Protocol, words []engine.Word) (Action, error) {
	if len(words) != 1 || words[0].Key == "" {
		return nil, say.Errorf("set: expected one param=value")
	}
	key, value := words[0].Key, words[0].Value
	fs := parameters(p)
	if i := engine.FieldIndex(fs, key); i >= 0 {
		return Set{Name: fs[i].Name, Value: fs[i].Resolve(key, value)}, nil
	}
	return Set{Name: key, Value: value}, nil
}

// parameters are the protocol's own and then the world's.
func parameters(p *engine.Protocol) []engine.Field {
	own, _ := engine.Describe(p.Params) // Validate reports a wrong declaration
	world, _ := engine.Describe(Settings{})
	return append(own, world...)
}

func unknownParameter(p *engine.Protocol, name string) error {
	return p.UnknownSetting("parameter", name, parameters(p))
}

// checkNamed refuses a command or a hold rule whose fields name a node that the run has never had. A command may name the node that
// add would create next: operators announce a new member before they start it.
func (w *World) checkNamed(form any) error {
	_, isRule := form.(Action)
	for _, n := range engine.NamedIn(form) {
		if w.slot(n.Node) < 0 && (isRule || !w.addedNext(n.Node)) {
			return say.Errorf("%s: %w", n.Field, w.unknown(n.Node))
		}
	}
	return nil
}

// addedNext reports whether add could give an unused ID to the next node.
func (w *World) addedNext(id engine.NodeID) bool {
	return (id.Index() == 1 || w.slot(id-1) >= 0) && slices.ContainsFunc(w.protocol.Roles, func(r engine.Role) bool {
		return r.Letter == id.Letter() && r.NoAdd == "" && r.Min < r.Max
	})
}
