package bridge

import "quorumlab/protocols/roomlog"

// tables writes the groups in which the room plays a protocol's nodes.
func (r *room) tables(d *doc) {
	ts := r.Tables()
	d.kint("n", int64(ts.N))
	d.kstr("protocol", ts.Protocol)
	d.kint("size", int64(ts.Size))
	d.klist("tables", func() {
		for i := range ts.All {
			t := &ts.All[i]
			d.open('{')
			d.kint("table", int64(i+1))
			d.kint("of", int64(t.Of))
			d.kint("shift", int64(t.Shift))
			d.kint("since", t.Since)
			d.klist("members", func() {
				for i, p := range t.Members {
					d.open('{')
					d.kint("p", int64(p))
					d.kint("seat", int64(ts.Seat(t, i)))
					d.kstr("name", r.Participants()[p-1].Name)
					d.kbool("away", r.Absent(p))
					d.close('}')
				}
			})
			d.key("deal")
			d.tableDeal(ts.Protocol, &t.Deal)
			d.klist("played", func() {
				for i := range t.Played {
					d.tableDeal(ts.Protocol, &t.Played[i])
				}
			})
			d.close('}')
		}
	})
}

func (d *doc) tableDeal(protocol string, deal *roomlog.Deal) {
	d.open('{')
	d.kstr("protocol", protocol)
	d.kint("round", int64(deal.Round))
	d.kint("seed", deal.Seed)
	d.klist("players", func() {
		for _, p := range deal.Players {
			d.open('{')
			d.kint("seat", int64(p.Seat))
			d.kint("after", int64(p.After))
			d.close('}')
		}
	})
	d.klist("answers", func() {
		for _, a := range deal.Answers {
			d.open('{')
			d.kint("q", int64(a.Q))
			d.kstr("option", a.Option)
			d.close('}')
		}
	})
	d.close('}')
}
