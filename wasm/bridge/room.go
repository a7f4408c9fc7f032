package bridge

import (
	"errors"
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/roomlog"
	"quorumlab/protocols/sim"
)

const (
	roomsMax    = 8       // of one page
	foldMax     = 8 << 20 // bytes of a load: more than a log has
	outcomesMax = 500     // in one answer
)

// A room is a shared room as far as this page knows its log.
type room struct {
	*roomlog.Room
	told [6]string // the lists that the page was last told
}

func (b *Bridge) answerRoom(d *doc, verb string, args []string, body string) error {
	if len(args) == 0 {
		return say.Errorf("%s: expected a room", verb)
	}
	if verb == "room" {
		if _, ok := b.rooms[args[0]]; !ok && len(b.rooms) >= roomsMax {
			return say.Errorf("room: too many rooms on this page (limit %d)", roomsMax)
		}
		b.rooms[args[0]] = &room{Room: roomlog.New(b.lookup)}
		return nil
	}
	r, err := b.room(args, 0)
	if err != nil {
		return err
	}
	switch verb {
	case "fold":
		return r.fold(d, args[1:], body)
	case "try":
		return r.try(d, body)
	case "tables":
		r.tables(d)
		return nil
	case "shown":
		t, err := numberOf(args, 1)
		if err != nil {
			return err
		}
		branch, at := r.Shown(r.Moment(t))
		d.kint("b", int64(branch))
		d.kat("at", at)
		return nil
	}
	delete(b.rooms, args[0])
	return nil
}

// room is the one that an argument names.
func (b *Bridge) room(args []string, i int) (*room, error) {
	if i < len(args) {
		if r := b.rooms[args[i]]; r != nil {
			return r, nil
		}
	}
	return nil, say.Errorf("expected a room as argument %d", i+1)
}

// fold takes entries in, and tells what has become of the last of them, or of one participant's.
func (r *room) fold(d *doc, args []string, body string) error {
	by := int64(-1)
	if len(args) > 0 {
		p, ok := strings.CutPrefix(args[0], "by=")
		n, err := numberOf([]string{p}, 0)
		if !ok || err != nil {
			return errors.New("fold: expected by= and a participant")
		}
		by = n
	}
	entries, err := roomlog.Parse([]byte(body))
	if err != nil {
		return err
	}
	first := len(entries)
	for n := 0; first > 0 && n < outcomesMax; {
		if first--; by < 0 || by == int64(entries[first].By) {
			n++
		}
	}
	d.klist("outcomes", func() {
		for i := range entries {
			e := &entries[i]
			if o := r.Apply(*e); i >= first && (by < 0 || by == int64(e.By)) {
				d.outcome(e, o)
			}
		}
	})
	d.key("room")
	d.object(func() { r.state(d) })
	return nil
}

func (r *room) try(d *doc, body string) error {
	entries, err := roomlog.Parse([]byte(body))
	if err != nil {
		return err
	}
	if len(entries) > outcomesMax {
		return say.Errorf("try: expected at most %d entries", outcomesMax)
	}
	d.klist("outcomes", func() {
		for i := range entries {
			d.outcome(&entries[i], r.Try(entries[i]))
		}
	})
	return nil
}

func (d *doc) outcome(e *roomlog.Entry, o roomlog.Outcome) {
	d.object(func() {
		d.kint("n", int64(o.N))
		d.kint("by", int64(e.By))
		d.kint("k", e.K)
		d.kstr("is", e.Is)
		d.kint("b", int64(o.Branch))
		d.kat("at", o.At)
		if o.Reason != "" {
			d.kstr("void", string(o.Reason))
			d.kstr("say", o.Say)
		}
	})
}

// kat is a position as entries have it.
func (d *doc) kat(k string, at sim.Position) {
	d.klist(k, func() {
		d.int(int64(at.At))
		if at.Place != roomlog.All {
			d.int(int64(at.Place))
		}
	})
}

// state is the room as it stands; lists only when they have changed since they were last told.
func (r *room) state(d *doc) {
	num, den := r.Speed()
	d.kint("n", int64(r.Len()))
	d.kbool("ended", r.Ended())
	d.kint("v", int64(r.Version()))
	d.kstr("build", r.Build())
	d.kstrings("rules", r.Rules())
	d.key("usual")
	d.object(func() {
		d.kint("can", int64(r.Usual().Can))
		d.kstrings("lock", r.Usual().Lock)
	})
	d.kbool("running", r.Running())
	d.kint("num", int64(num))
	d.kint("den", int64(den))
	shown := r.Branch()
	d.kint("b", int64(shown))
	d.kat("at", r.Stands(shown))
	if r.Version() >= roomlog.PlayingVersion {
		r.pace(d)
	}
	d.kint("referred", int64(r.Referred()))
	d.key("until")
	if u, ok := r.Until(); ok {
		d.object(func() {
			d.kint("n", int64(u.N))
			d.kstr("cond", u.Cond)
			d.kbool("again", u.Again)
			d.kat("from", u.From)
			d.kat("limit", u.Limit)
			d.kbool("found", u.Found)
		})
	} else {
		d.null()
	}
	for i, part := range [...]struct {
		name string
		tell func(*doc)
	}{{"participants", r.participants}, {"owners", r.owners}, {"branches", r.branches}, {"questions", r.questions}, {"challenges", r.challenges}, {"classes", classes}} {
		was := len(d.b)
		d.klist(part.name, func() { part.tell(d) })
		if text := d.b[was:]; string(text) == r.told[i] {
			d.b = d.b[:was]
		} else {
			r.told[i] = string(text)
		}
	}
}

// pace writes what sets the clock's speed, and where it stops.
func (r *room) pace(d *doc) {
	d.kbool("auto", r.Auto())
	d.kint("last", int64(r.LastAct(r.Branch())))
	d.kat("stop", r.Stop())
	d.key("pace")
	p := r.Pace()
	if p == nil {
		d.null()
		return
	}
	d.object(func() {
		d.kint("from", int64(p.From))
		d.kint("to", int64(p.To))
		d.kbool("stops", p.Stops)
	})
}

func (r *room) participants(d *doc) {
	for i, p := range r.Participants() {
		d.object(func() {
			d.kstr("name", p.Name)
			d.kint("can", int64(p.Can))
			if len(p.Lock) > 0 {
				d.kstrings("lock", p.Lock)
			}
			if p.Away {
				d.kbool("away", true)
			}
			d.ktrue("deleted", p.Deleted)
			if left := r.Left(i + 1); left >= 0 {
				d.kint("left", int64(left))
			}
		})
	}
}

func (r *room) owners(d *doc) {
	for _, node := range r.Owned() {
		d.object(func() {
			d.kstr("node", r.System().Display(node.String()))
			d.kint("p", int64(r.Owner(node)))
		})
	}
}

func (r *room) branches(d *doc) {
	for b := range r.Branches() {
		d.object(func() {
			of, at := r.Fork(b)
			d.kint("of", int64(of))
			if o, replaced := r.Origin(b); of < 0 && o.N > 0 {
				d.kstr("title", o.Title)
				d.kint("n", int64(o.N))
				d.kint("text", int64(o.Text))
				d.ktrue("replaced", replaced)
			}
			d.kat("at", at)
			if b != r.Branch() {
				d.kat("stands", r.Stands(b))
			}
		})
	}
}

func (r *room) questions(d *doc) {
	for _, q := range r.Questions() {
		d.object(func() {
			d.kint("n", int64(q.N))
			d.kstr("text", q.Text)
			d.kstrings("options", q.Options)
			d.kbool("free", q.Free)
			d.ktrue("named", q.Named)
			if q.Review {
				d.kbool("review", true)
				d.kint("fixed", int64(q.Fixed))
			}
			if q.Closed > 0 {
				d.kint("closed", int64(q.Closed))
			}
			if q.Answered > 0 {
				d.kint("answered", int64(q.Answered))
			}
			if q.Counts != nil {
				d.kints("counts", q.Counts)
				d.kints("who", q.Who)
			}
		})
	}
}

func (r *room) challenges(d *doc) {
	for _, c := range r.Challenges() {
		d.object(func() {
			d.kint("n", int64(c.N))
			d.kint("b", int64(c.Branch))
			d.kat("at", c.At)
			d.kstr("rules", c.Text)
		})
	}
}

func classes(d *doc) {
	for _, class := range roomlog.Classes() {
		d.object(func() {
			d.kstr("name", class)
			d.kstrings("verbs", roomlog.Verbs(class))
		})
	}
}
