package schema

// Tables are the groups in which a room plays a protocol's nodes.
type Tables struct {
	N        int     `json:"n"` // the entry that formed them, or 0 if there are none
	Protocol string  `json:"protocol"`
	Size     int     `json:"size"` // the seats at each
	Tables   []Table `json:"tables"`
}

type Table struct {
	Table   int           `json:"table"` // from 1
	Of      int           `json:"of"`    // the entry that began its deal
	Shift   int           `json:"shift"` // how far the members have moved from their first seats
	Since   int64         `json:"since"` // the time of its last deal or choice, in µs on the server's clock
	Members []TableMember `json:"members"`
	Deal    Deal          `json:"deal"`
	Played  []Deal        `json:"played"` // its earlier deals, oldest first
}

type TableMember struct {
	P    int    `json:"p"`
	Seat int    `json:"seat"` // -1 for one who waits for the next round
	Name string `json:"name"`
	Away bool   `json:"away"` // or removed
}

// A Deal is one round at one table so far. It determines the run.
type Deal struct {
	Protocol string       `json:"protocol"`
	Round    int          `json:"round"`   // from 0
	Seed     int64        `json:"seed"`    // selects the round's variant
	Players  []DealPlayer `json:"players"` // the protocol plays the other seats
	Answers  []DealAnswer `json:"answers"`
}

type DealPlayer struct {
	Seat  int `json:"seat"`
	After int `json:"after"` // the answers to be given before they are asked: 0 unless they joined during the round
}

type DealAnswer struct {
	Q      int    `json:"q"`
	Option string `json:"option"` // empty where the protocol decided
}
