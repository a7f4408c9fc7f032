package transactions

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
)

// ownKey is the key that a session's examples use, or else a neighbor's. Sessions take the table's first rows in turn.
func (p *Params) ownKey(id engine.NodeID, offset int) string {
	rows, _ := p.FirstRows()
	if len(rows) == 0 {
		return p.newKey(id)
	}
	return rows[(id.Index()-1+offset)%len(rows)].Key
}

// newKey is the key that a session's examples insert.
func (p *Params) newKey(id engine.NodeID) string {
	switch i := (id.Index() - 1) % 4; p.Table {
	case "test":
		return strconv.Itoa(3 + i)
	case "bookings":
		return [...]string{"alice", "bob", "carol", "dave"}[i]
	default:
		return [...]string{"carol", "dave", "erin", "frank"}[i]
	}
}

// race is a transaction that is correct alone, and wrong if two sessions interleave it at a weak level: write skew for the doctors, a
// phantom for the bookings, and a lost update for the other tables.
func (p *Params) race(id engine.NodeID) string {
	t, body := p.Schema(), ""
	switch p.Table {
	case "doctors":
		body = `SELECT count(*) FROM doctors WHERE on_call; \if :count >= 2; ` + Update{Key: p.ownKey(id, 0), Set: "false"}.statement(t) + `; \endif`
	case "bookings":
		body = `SELECT count(*) FROM bookings WHERE room = 101; \if :count = 0; ` + Insert{Key: p.newKey(id), Value: "101"}.statement(t) + `; \endif`
	default:
		key := p.ownKey(engine.ID('c', 1), 0)
		body = Select{Key: key}.statement(t) + "; " + Update{Key: key, Set: ":" + t.Value + " + 10"}.statement(t)
	}
	return "BEGIN; " + body + "; COMMIT"
}

// crossedUpdates is a transaction that updates two rows, in the opposite order from the next session.
func (p *Params) crossedUpdates(id engine.NodeID) string {
	t, text := p.Schema(), "BEGIN; "
	for offset := range 2 {
		u := Update{Key: p.ownKey(id, offset), Add: 1}
		if t.Boolean {
			u = Update{Key: u.Key, Set: "true"}
		}
		text += u.statement(t) + "; "
	}
	return text + "COMMIT"
}

// examples are the inputs that a session's console offers.
func (p *Params) examples(id engine.NodeID) (inputs []string) {
	if p.Tables != "" {
		for _, t := range p.schemas() {
			inputs = append(inputs, "SELECT * FROM "+t.Name+" LIMIT 10;")
		}
		return append(inputs, "BEGIN;", "COMMIT;", `\d`, `\?`)
	}
	for _, line := range slices.Concat(splitInput(p.race(id)), []string{"ROLLBACK", Select{}.statement(p.Schema()),
		Select{Key: p.ownKey(id, 0), ForUpdate: true}.statement(p.Schema()), "BEGIN ISOLATION LEVEL SERIALIZABLE"}) {
		if !strings.HasPrefix(line, `\`) {
			inputs = append(inputs, line+";")
		}
	}
	return append(inputs, "SELECT xmin, xmax, * FROM "+p.Table+";", "CREATE TABLE items (id int PRIMARY KEY, stock int);", `\d`, `\?`)
}
