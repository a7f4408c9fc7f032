package sim

import "quorumlab/protocols/engine"

// linkOverrides holds the latency, loss, duplication and ordering overrides of each directed link. The override for all messages,
// if any, comes first, then those for one message kind. Checkpoints share the lists, so they are replaced and never modified.
type linkOverrides map[uint64][]*Link

// setOverride applies a to messages sent over a link from now on.
func (net *network) setOverride(from, to int32, a *Link) {
	all := withOverride(net.own[wayKey(from, to)], a)
	if net.own == nil {
		net.own = linkOverrides{}
	}
	net.own[wayKey(from, to)] = all
	net.link(from, to).custom = len(all) > 0
}

// withOverride returns a link's overrides with a applied. An override without a kind replaces all of them.
func withOverride(own []*Link, a *Link) (all []*Link) {
	for _, other := range own {
		if a.Kind != "" && other.Kind != a.Kind {
			all = append(all, other)
		}
	}
	if !a.Latency.IsZero() || a.Loss > 0 || a.Dup > 0 || a.Order != "" {
		all = append(all, a)
	}
	return all
}

// linkSettings returns the settings in effect for a message sent over a link now.
func (w *World) linkSettings(from, to int32, l *link, message any) (latency *engine.Dist, loss, dup engine.PerMillion, fifo bool) {
	s := &w.settings
	latency, loss, dup, fifo = &s.Latency, s.Loss, s.Dup, s.Order == "fifo"
	if !l.custom {
		return
	}
	for _, own := range w.net.own[wayKey(from, to)] {
		if own.Kind != "" && own.Kind != engine.KindOf(message) {
			continue
		}
		if !own.Latency.IsZero() {
			latency = &own.Latency
		}
		if own.Loss > 0 {
			loss = own.Loss
		}
		if own.Dup > 0 {
			dup = own.Dup
		}
		if own.Order != "" {
			fifo = own.Order == "fifo"
		}
	}
	return
}

// describeOverrides summarizes a link's loss and latency per message kind: "50% lost, 100ms; Write 5ms".
func describeOverrides(all []*Link) (state LinkState, says string) {
	for _, own := range all {
		one := ""
		switch {
		case own.Loss > 0:
			state, one = LinkLossy, own.Loss.String()+" lost"
			if !own.Latency.IsZero() {
				one += ", " + own.Latency.String()
			}
		case !own.Latency.IsZero():
			one = own.Latency.String()
			if state == "" {
				state = LinkSlow
			}
		default:
			continue
		}
		if own.Kind != "" {
			one = own.Kind + " messages: " + one
		}
		if says != "" {
			says += "; "
		}
		says += one
	}
	return state, says
}
