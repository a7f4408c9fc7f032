package swim

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// A State is one member's view of another.
type State uint8

// The states of a member. A new entry is Alive.
const (
	Alive State = iota
	Suspect
	Dead
)

// String returns memberlist's name for the state.
func (s State) String() string {
	switch s {
	case Suspect:
		return "suspect"
	case Dead:
		return "dead"
	}
	return "alive"
}

// news is a membership update: a member's state at a given incarnation.
type news struct {
	About       engine.NodeID
	State       State
	Incarnation int
	From        engine.NodeID // the member that raised the suspicion or declared the death
}

// Messages, named as in memberlist. Probes and their responses piggyback queued updates in News.
type (
	// ping probes a member.
	ping struct {
		Seq  int
		News []news
	}
	// indirectPing asks a member to probe Target.
	indirectPing struct {
		Seq    int
		Target engine.NodeID
		News   []news
	}
	// ackResp acknowledges a ping or an indirectPing. nackResp reports that the target of an indirectPing did not respond.
	ackResp struct {
		Seq  int
		News []news
	}
	nackResp struct {
		Seq  int
		News []news
	}
	// compound carries only updates.
	compound struct{ News []news }
	// pushPull carries the sender's full member list. The recipient responds with its own.
	pushPull struct {
		List   []news
		Answer bool
	}
)

// Datagram implements engine.Datagram. Only pushPull uses TCP.
func (ping) Datagram()         {}
func (indirectPing) Datagram() {}
func (ackResp) Datagram()      {}
func (nackResp) Datagram()     {}
func (compound) Datagram()     {}

// Kind returns the update's state if there is only one update.
func (m compound) Kind() string {
	if len(m.News) == 1 {
		return m.News[0].State.String()
	}
	return "compound"
}

// Label summarizes the message and its piggybacked updates.
func (m ping) Label() string         { return label("", m.News) }
func (m indirectPing) Label() string { return label(m.Target.String(), m.News) }
func (m ackResp) Label() string      { return label("", m.News) }
func (m nackResp) Label() string     { return label("", m.News) }

// Label returns the subject of a single update, or the number of updates.
func (m compound) Label() string {
	if len(m.News) == 1 {
		return m.News[0].About.String()
	}
	return label("", m.News)
}

// label joins a message's own argument with a summary of its piggybacked updates.
func label(own string, all []news) string {
	switch {
	case len(all) == 0:
		return own
	case own != "":
		own += ", "
	}
	if len(all) == 1 {
		return own + all[0].State.String() + " " + all[0].About.String()
	}
	return own + strconv.Itoa(len(all)) + " updates"
}

// Join makes a member sync its full state with another, like an agent's join command.
type Join struct {
	With engine.NodeID `arg:"true" help:"any member of the group to join"`
}

// Results of Join.
type (
	// Joined means that the two members have exchanged their lists.
	Joined struct{}
	// Unreachable means that the other member did not respond.
	Unreachable struct{}
)

// Refuses marks the result as a definite failure.
func (Unreachable) Refuses() {}

// Timers.
type (
	// probeInterval starts the next protocol period. probeTimeout ends the wait for a direct ack.
	probeInterval struct{}
	probeTimeout  struct{}
	// relayTimeout ends the wait for the target of an indirect probe.
	relayTimeout struct {
		Seq int `arg:"true"`
	}
	// suspicionTimeout re-evaluates whether a suspect is dead.
	suspicionTimeout struct {
		Member engine.NodeID `arg:"true"`
	}
	// gossipInterval sends queued updates.
	gossipInterval struct{}
	// gossipToDead removes a dead member from the list.
	gossipToDead struct {
		Member engine.NodeID `arg:"true"`
	}
	// pushPullInterval starts a full state sync. tcpTimeout fails a Join.
	pushPullInterval struct{}
	tcpTimeout       struct {
		With engine.NodeID `arg:"true"`
	}
)

func messages() []any {
	return []any{ping{}, indirectPing{}, ackResp{}, nackResp{}, compound{}, pushPull{}}
}

func timers() []any {
	return []any{probeInterval{}, probeTimeout{}, relayTimeout{}, suspicionTimeout{}, gossipInterval{}, gossipToDead{}, pushPullInterval{}, tcpTimeout{}}
}

func results() []any { return []any{Joined{}, Unreachable{}} }

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "ping", Intent: engine.Beat, Means: "a probe that checks whether a member is alive", Bulk: true},
		{Name: "indirectPing", Intent: engine.Ask, Means: "asks a member to probe the target on the sender's behalf", Bulk: true},
		{Name: "ackResp", Intent: engine.Ack, Means: "acknowledges a direct or indirect probe", Bulk: true},
		{Name: "nackResp", Intent: engine.No, Means: "reports that an indirect probe got no ack", Bulk: true},
		{Name: "alive", Intent: engine.Yes, Means: "gossip that a member is alive, with a new incarnation number", Bulk: true},
		{Name: "suspect", Intent: engine.Tell, Means: "gossip that a member has failed a probe", Bulk: true},
		{Name: "dead", Intent: engine.No, Means: "gossip that a member has been declared dead", Bulk: true},
		{Name: "compound", Intent: engine.Tell, Means: "several gossip updates in one packet", Bulk: true},
		{Name: "pushPull", Intent: engine.Data, Means: "full state sync: the sender's whole member list", Bulk: true},
	}
}
