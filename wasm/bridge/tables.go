package bridge

import (
	"quorumlab/protocols/play/roomlog"
	"quorumlab/wasm/internal/schema"
)

func (b rooms) Tables(r *schema.Request) (*schema.Tables, error) {
	room, err := b.named(r)
	if err != nil {
		return nil, err
	}
	ts := room.Tables()
	out := &schema.Tables{N: ts.N, Protocol: ts.Protocol, Size: ts.Size}
	for i := range ts.All {
		t := &ts.All[i]
		table := schema.Table{Table: i + 1, Of: t.Of, Shift: t.Shift, Since: t.Since, Deal: dealOf(ts.Protocol, &t.Deal)}
		for i, p := range t.Members {
			member := schema.TableMember{P: p, Seat: ts.Seat(t, i), Name: room.Participants()[p-1].Name, Away: room.Absent(p)}
			table.Members = append(table.Members, member)
		}
		for i := range t.Played {
			table.Played = append(table.Played, dealOf(ts.Protocol, &t.Played[i]))
		}
		out.Tables = append(out.Tables, table)
	}
	return out, nil
}

func dealOf(protocol string, deal *roomlog.Deal) schema.Deal {
	out := schema.Deal{Protocol: protocol, Round: deal.Round, Seed: deal.Seed}
	for _, p := range deal.Players {
		out.Players = append(out.Players, schema.DealPlayer{Seat: p.Seat, After: p.After})
	}
	for _, a := range deal.Answers {
		out.Answers = append(out.Answers, schema.DealAnswer{Q: a.Q, Option: a.Option})
	}
	return out
}
