package generals

import (
	"slices"

	"quorumlab/protocols/engine"
)

// An attempt is what became of one plan. Each message answers the one before it, so the highest numbers describe the whole handshake.
type attempt struct {
	dawn                  engine.Time
	sent, arrived, inTime int             // the highest message that was sent, that arrived, and that arrived before dawn
	attackers             []engine.NodeID // those who attacked, or have resolved to
}

// attemptsOf returns the plans so far, oldest first. It tells them apart by their dawns, because a restart reuses their numbers.
func attemptsOf(s *engine.Scene) (all []*attempt) {
	byDawn := map[engine.Time]*attempt{}
	at := func(dawn engine.Time) *attempt {
		if byDawn[dawn] == nil {
			byDawn[dawn] = &attempt{dawn: dawn}
			all = append(all, byDawn[dawn])
		}
		return byDawn[dawn]
	}
	for _, kind := range []any{Messenger{}, LastMessenger{}} {
		for _, event := range s.Past.Sent(kind) {
			m := messengerOf(event)
			a := at(m.Dawn)
			a.sent = max(a.sent, m.Number)
		}
		for _, event := range s.Past.Handled(kind) {
			m := messengerOf(event)
			a := at(m.Dawn)
			a.arrived = max(a.arrived, m.Number)
			if event.At < m.Dawn {
				a.inTime = max(a.inTime, m.Number)
			}
		}
	}
	for _, attack := range s.Past.Remembered(attackTopic) {
		a := at(engine.Time(attack.N))
		a.attackers = append(a.attackers, attack.Node)
	}
	for id, g := range engine.Each[*general](s.Running) {
		if g.waiting && g.committed == g.plan {
			a := at(g.dawn)
			a.attackers = append(a.attackers, id)
		}
	}
	return all
}

func messengerOf(event engine.Moment) Messenger {
	if last, ok := event.Value.(LastMessenger); ok {
		return Messenger(last)
	}
	return event.Value.(Messenger)
}

// battlefield adds a column for each dawn: the fate of the last messages, and what each general did. The first lone attack stays in view.
func battlefield(s *engine.Scene) {
	attempts, messages := attemptsOf(s), s.Params.(Params).Messages
	c := s.Inset("battlefield", "What really happened", engine.EyeIcon, 1)
	c.Note = "neither general sees this"
	grid := c.NumberedGrid(min(messages, shownMessages)+len(s.IDs), "dawn", 9)
	grid.Keep = 1 + slices.IndexFunc(attempts, func(a *attempt) bool { return s.Now >= a.dawn && len(a.attackers) == 1 })
	line := func(name string, chip func(a *attempt, over bool) engine.Chip) *engine.Line {
		return grid.Numbered(name, 1, len(attempts)+1, func(i int) engine.Chip { return chip(attempts[i-1], s.Now >= attempts[i-1].dawn) })
	}
	for number := max(1, messages-shownMessages+1); number <= messages; number++ {
		fate := func(a *attempt, over bool) engine.Chip { return a.fate(number, over) }
		line(engine.Sprint("message %", number), fate).Role = engine.Sprint("to %", receiverOf(number))
	}
	for _, id := range s.IDs {
		line(engine.Sprint("% attacks?", id), func(a *attempt, over bool) engine.Chip { return a.decision(id, over) })
	}
}

// fate says what became of a message. over says that dawn has come.
func (a *attempt) fate(number int, over bool) engine.Chip {
	switch {
	case number <= a.inTime:
		return engine.Chip{Text: "arrived", Mark: engine.Committed}
	case number <= a.arrived:
		return engine.Chip{Text: "too late", Mark: engine.Undone}
	case number > a.sent:
		return engine.Chip{Text: "not sent", Mark: engine.Missing}
	case over:
		return engine.Chip{Text: "missing", Mark: engine.Undone}
	}
	return engine.Chip{Text: "sent", Mark: engine.Doubtful}
}

// decision says whether a general attacked.
func (a *attempt) decision(id engine.NodeID, over bool) engine.Chip {
	switch {
	case !over:
		return engine.Chip{Text: "?", Mark: engine.Missing}
	case !slices.Contains(a.attackers, id):
		return engine.Chip{Text: "no", Mark: engine.Outlined}
	case len(a.attackers) == 1:
		return engine.Chip{Text: "yes, alone", Mark: engine.Lost}
	}
	return engine.Chip{Text: "yes", Mark: engine.Committed}
}
