package roomlog

import "slices"

// Limits of tables.
const (
	seatsMax   = 16   // of a table
	answersMax = 1000 // of a deal
	playedMax  = 32   // earlier deals that a table keeps
)

// turnTime is how long a player has before others may let the protocol decide for them, in µs of the log's clock.
const turnTime = 15_000_000

// Tables are the groups in which a room plays a protocol's nodes.
type Tables struct {
	N        int // the tables entry; 0 if the room has no tables
	Protocol string
	Size     int     // seats per table
	All      []Table // table t is at t−1

	teachersPlay bool
	round        int // that a new table starts with
}

// A Table is a group that plays one round at a time.
type Table struct {
	Of    int   // the entry that began the current deal
	Shift int   // see [Tables.Seat]
	Since int64 // the timestamp of its last deal or choice
	// Members are participants. Those beyond the table's size wait for the seat of someone who has left.
	Members []int
	Deal    Deal
	Played  []Deal // earlier deals, oldest first
}

// A Deal is one round at one table so far. Package roleplay says what it means.
type Deal struct {
	Round   int
	Seed    int64
	Players []Player
	Answers []Answer
}

// A Player is a seat that a person plays, once the deal has After answers.
type Player struct{ Seat, After int }

// An Answer is the option that was chosen for question Q, or "" if the protocol decided.
type Answer struct {
	Q      int
	Option string
}

// Tables returns the room's tables. The result is valid until the next Apply.
func (r *Room) Tables() Tables { return r.tables }

// Seat returns the seat of a table's member i, or −1 if that member waits for one.
func (ts Tables) Seat(t *Table, i int) int {
	if i >= ts.Size {
		return -1
	}
	return (i + t.Shift) % ts.Size
}

// Absent reports whether a participant is away or has been removed.
func (r *Room) Absent(p int) bool { return r.participant(p).Away || r.participant(p).Can == 0 }

// split divides those present evenly among as few tables as hold them.
func (r *Room) split(e *Entry) Void {
	switch {
	case e.Of != r.tables.N:
		return void(Stale, "Someone else changed the tables first.")
	case e.Do == "" || len(e.Do) > NameMax || e.Limit < 1 || e.Limit > seatsMax:
		return void(Malformed, "Tables need a protocol and 1 to %d seats.", seatsMax)
	case e.Round < 0:
		return void(Malformed, "Tables can't start with a negative round.")
	}
	r.tables = Tables{N: r.n, Protocol: e.Do, Size: e.Limit, teachersPlay: e.Free, round: e.Round}
	players := r.unseated()
	for left := (len(players) + e.Limit - 1) / e.Limit; left > 0; left-- {
		n := (len(players) + left - 1) / left
		r.addTable(players[:n:n])
		players = players[n:]
	}
	return Void{}
}

// unseated returns those who are present and should play, but are at no table.
func (r *Room) unseated() (players []int) {
	var seated [ParticipantsMax + 1]bool
	for i := range r.tables.All {
		for _, p := range r.tables.All[i].Members {
			seated[p] = true
		}
	}
	for p := 1; p <= len(r.participants); p++ {
		if !seated[p] && !r.Absent(p) && (r.rights(p)&CanTeach == 0 || r.tables.teachersPlay) {
			players = append(players, p)
		}
	}
	return players
}

// addTable starts a table on the round that was last chosen for the room.
func (r *Room) addTable(members []int) {
	const golden = 0x9e3779b97f4a7c15 // spreads consecutive numbers over the high bits
	t := Table{Of: r.n, Since: r.t, Members: members, Deal: Deal{Round: r.tables.round}}
	t.Deal.Seed = int64((uint64(r.t) + uint64(len(r.tables.All))) * golden >> 33)
	r.addPlayers(&t, 0)
	r.tables.All = append(r.tables.All, t)
}

// addPlayers makes a player of each seated member who is none yet.
func (r *Room) addPlayers(t *Table, after int) {
	for i := len(t.Deal.Players); i < min(len(t.Members), r.tables.Size); i++ {
		t.Deal.Players = append(t.Deal.Players, Player{r.tables.Seat(t, i), after})
	}
}

// seatArrivals finds a table for everyone who has no seat. Whatever changes who is present, or frees a seat, calls it.
func (r *Room) seatArrivals() {
	ts := &r.tables
	if ts.N == 0 {
		return
	}
	for i := range ts.All { // those who wait may have a better choice now
		t := &ts.All[i]
		t.Members = slices.Clip(t.Members[:min(len(t.Members), ts.Size)])
	}
	for _, p := range r.unseated() {
		if t := r.vacancy(); t != nil {
			t.Members = append(t.Members, p)
			r.addPlayers(t, len(t.Deal.Answers)+1)
		} else {
			r.addTable([]int{p})
		}
	}
}

// vacancy returns the table with the fewest members among those where fewer are present than it has seats, or nil.
func (r *Room) vacancy() (best *Table) {
	for i := range r.tables.All {
		t, present := &r.tables.All[i], 0
		for _, p := range t.Members {
			if !r.Absent(p) {
				present++
			}
		}
		if present < r.tables.Size && (best == nil || len(t.Members) < len(best.Members)) {
			best = t
		}
	}
	return best
}

// table returns the table that a deal or choice is about, if its author may act there and knew its current deal.
func (r *Room) table(e *Entry) (*Table, Void) {
	if e.Table < 1 || e.Table > len(r.tables.All) {
		return nil, void(Stale, "The room has no table %d.", e.Table)
	}
	t := &r.tables.All[e.Table-1]
	switch {
	case e.Of != t.Of:
		return nil, void(Stale, "Your table has started another round.")
	case r.rights(e.By)&CanTeach == 0 && !slices.Contains(t.Members, e.By):
		return nil, void(NoRight, "You are not at table %d.", e.Table)
	}
	return t, Void{}
}

// deal starts a round at a table, or with keep rewinds the current one.
func (r *Room) deal(e *Entry) Void {
	t, v := r.table(e)
	switch {
	case t == nil:
		return v
	case e.Round < 0 || e.Shift < 0 || e.Seed < 0 || e.Keep < 0 || e.Keep > len(t.Deal.Answers):
		return void(Malformed, "A deal can't have a negative round, shift or seed, and can keep 0 to %d answers.", len(t.Deal.Answers))
	}
	old := t.Deal
	t.Of, t.Since, t.Deal.Players = r.n, r.t, nil
	t.Played = append(t.Played[max(0, len(t.Played)+1-playedMax):], old)
	if e.Keep > 0 { // the kept answers belong to their seats, so nobody moves
		t.Deal.Answers = old.Answers[:e.Keep:e.Keep]
		for _, p := range old.Players {
			t.Deal.Players = append(t.Deal.Players, Player{p.Seat, min(p.After, e.Keep)})
		}
		return Void{}
	}
	if !slices.Contains(t.Members, e.By) { // a teacher moves the class on
		r.tables.round = e.Round
	}
	seated, waiting := t.Members[:len(old.Players)], t.Members[len(old.Players):]
	t.Members = nil
	for _, p := range seated {
		if r.Absent(p) && len(waiting) > 0 {
			p, waiting = waiting[0], waiting[1:]
		}
		if r.rights(p) != 0 {
			t.Members = append(t.Members, p)
		}
	}
	t.Shift, t.Deal = e.Shift%r.tables.Size, Deal{Round: e.Round, Seed: e.Seed}
	r.addPlayers(t, 0)
	r.seatArrivals()
	return Void{}
}

// choose answers a table's question. Whether that is the open one, and offers the option, is for the log's writer to check.
func (r *Room) choose(e *Entry) Void {
	t, v := r.table(e)
	if t == nil {
		return v
	}
	answers, player := t.Deal.Answers, 0
	for i, p := range t.Deal.Players {
		if p.Seat == e.Seat {
			player = t.Members[i]
		}
	}
	switch waited := r.t - t.Since; {
	case player == 0 || e.Q < 0 || len(e.Do) > NameMax:
		return void(Malformed, "A choice needs a question, a seat that someone plays, and an option of at most %d bytes.", NameMax)
	case len(answers) > 0 && e.Q <= answers[len(answers)-1].Q:
		return void(Stale, "This question has already been answered.")
	case len(answers) == answersMax:
		return void(Limit, "This round has reached its limit of %d answers.", answersMax)
	case e.By == player:
	case e.Do != "":
		return void(NoRight, "Only %s can choose for this seat.", r.participant(player).Name)
	case !r.Absent(player) && max(waited, -waited) < turnTime: // a clock that was set back must not hold up the table
		return void(NoRight, "%s has %d seconds to choose.", r.participant(player).Name, turnTime/1_000_000)
	}
	t.Since, t.Deal.Answers = r.t, append(answers, Answer{e.Q, e.Do})
	return Void{}
}
