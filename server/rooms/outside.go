package rooms

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/scenario"
	"quorumlab/server/rooms/wire"
)

// own is the room that a pass opens, and the number of who has it.
func (h *Rooms) own(ctx context.Context, from string, pass wire.Pass) (r *room, p int, err error) {
	hello := wire.Hello{Room: pass.Room, Who: pass.Who, Secret: pass.Secret}
	if _, err := h.admit(ctx, from, hello); err != nil {
		return nil, 0, err
	}
	if r, err = h.room(ctx, pass.Room); err != nil {
		return nil, 0, err
	}
	r.reach(ctx, hello)
	r.mu.Lock()
	defer r.mu.Unlock()
	switch p = r.participant(pass.Who); {
	case p == 0 && r.cut:
		return nil, 0, errDamaged
	case p == 0:
		return nil, 0, errCutOff
	case r.sentOut(p):
		return nil, 0, errOut
	}
	return r, p, nil
}

// taught is the room in which who has a pass teaches.
func (h *Rooms) taught(ctx context.Context, from string, pass wire.Pass) (*room, error) {
	r, p, err := h.own(ctx, from, pass)
	if err != nil {
		return nil, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.teaches(p) {
		return nil, refused(http.StatusForbidden, string(roomlog.NoRight), "Only the teacher can do this.")
	}
	return r, nil
}

// put writes what a teacher wants of his room, unless the log would find it void.
func (r *room) put(ctx context.Context, e roomlog.Entry) error {
	if v := r.try(e); v.Reason != "" {
		return voided(v)
	}
	r.mu.Lock()
	e, _ = r.fold.Check(e)
	r.mu.Unlock()
	text, v := encode(&e)
	if v.Reason != "" {
		return errTooLarge
	}
	seq, err := r.journal.Append(ctx, r.id, text)
	if err != nil {
		return err
	}
	// The teacher's next request must see the entry. It is stored even if this wait is cut short, so that is no failure.
	_ = r.await(ctx, func() bool { return r.tape.seq >= seq })
	return nil
}

// goesOn lets a room go on with another scenario. Who is in it hears of it as of anything else, and who was away finds it so.
func (h *Rooms) goesOn(ctx context.Context, from string, o wire.Opening) (pass wire.Pass, err error) {
	r, err := h.taught(ctx, from, *o.In)
	if err != nil {
		return pass, err
	}
	if full := r.whyFull(); full.Reason != "" {
		return pass, noSpace(full.Say)
	}
	if !h.together(r, o.Scenario) {
		return pass, refused(http.StatusConflict, "engines", "This room's engines don't include that run's protocol. Create a new room for it.")
	}
	return *o.In, r.put(ctx, roomlog.Entry{Is: "scenario", Build: h.build(), Scenario: o.Scenario, Lesson: o.Lesson, Page: o.Page, Auto: o.Auto && o.Page != "", View: o.View, At: position(o.At), Num: o.Num, Den: o.Den})
}

// together tells whether pages can run another scenario beside those that a room has had. Before version 5, each folds the whole log with
// one module.
func (h *Rooms) together(r *room, text string) bool {
	s, err := scenario.Parse(text, h.Protocol)
	if h.Together == nil || err != nil { // the log says what is wrong
		return true
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.fold.Version() >= roomlog.PlayingVersion {
		return true
	}
	names := []string{s.Cluster.Protocol.Name}
	for b := range r.fold.Branches() {
		if had := r.fold.Scenario(b); had != nil {
			names = append(names, had.Cluster.Protocol.Name)
		}
	}
	return h.Together(names)
}

// ended ends a room.
func (h *Rooms) ended(ctx context.Context, from string, pass wire.Pass) (wire.Pass, error) {
	r, err := h.taught(ctx, from, pass)
	if err != nil {
		return pass, err
	}
	if err := r.put(ctx, roomlog.Entry{Is: "end"}); err != nil || r.class == "" {
		return pass, err
	}
	return pass, h.classStore().Settle(ctx, r.class)
}

// whole is a room's log.
func (h *Rooms) whole(ctx context.Context, from string, pass wire.Pass) (l wire.Log, err error) {
	r, _, err := h.own(ctx, from, pass)
	if err != nil {
		return l, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return wire.Log{M: "log", N: 1, H: r.complete(), E: slices.Clip(r.tape.entries)}, nil
}

// kept tells of the rooms that somebody has passes for.
func (h *Rooms) kept(ctx context.Context, from string, a wire.Asking) (all wire.Rooms, err error) {
	if len(a.Passes) > wire.KeptMax {
		return all, refused(http.StatusBadRequest, string(roomlog.Limit), "A request can include at most %d passes.", wire.KeptMax)
	}
	all.Rooms = []wire.Kept{}
	for _, pass := range a.Passes {
		k := wire.Kept{Room: pass.Room}
		r, p, err := h.own(ctx, from, pass)
		switch {
		case err == errPass, err == errGone:
			k.Gone = true
		case err == errExpired, err == errDamaged:
			k.Gone, k.Withheld = true, err.Error()
		case err == errOut:
			k.Out = true
		case err != nil:
			return all, err
		default:
			if err = r.describe(ctx, &k, p); err == errGone {
				k.Gone = true
			} else if err != nil {
				return all, err
			}
		}
		all.Rooms = append(all.Rooms, k)
	}
	return all, nil
}

// describe tells participant p of a room.
func (r *room) describe(ctx context.Context, k *wire.Kept, p int) error {
	rec, err := r.shownRecord(ctx, r.id)
	if err != nil {
		return err
	}
	used, until, err := r.times(ctx, r.id, rec)
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	k.Code, k.Used, k.Until, k.Ended, k.Teaches = rec.Code, used.Unix(), until.Unix(), r.fold.Ended(), r.teaches(p)
	if s := r.fold.Scenario(r.fold.Branch()); s != nil {
		k.Protocol, k.About = s.Cluster.Protocol.Title, about(s)
	}
	k.Name, k.Page = r.fold.Participants()[p-1].Name, r.page()
	for i, other := range r.fold.Participants() {
		if i+1 == p || other.Can == 0 {
			continue
		}
		k.People++
		if !other.Away { // as the log has it, wherever he is connected
			k.Here++
		}
	}
	return nil
}

// about is a scenario's title, or else the first sentence of its description.
func about(s *scenario.Script) string {
	var text []string
	for i, it := range s.Head {
		if title, _ := scenario.CutTitle(it.Comment); i == 0 && title != "" {
			return title
		}
		text = append(text, strings.TrimSpace(strings.TrimPrefix(it.Comment, "#")))
	}
	first, _, _ := strings.Cut(strings.Join(text, " "), ". ")
	return strings.TrimSuffix(first, ".")
}
