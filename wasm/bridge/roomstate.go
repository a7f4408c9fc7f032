package bridge

import (
	"quorumlab/protocols/play/roomlog"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

// state returns the room as it stands.
func (r *room) state() schema.RoomUpdate {
	num, den := r.Speed()
	out := schema.RoomUpdate{N: r.Len(), Ended: r.Ended(), Version: r.Version(), Build: r.Build(), Rules: r.Rules(),
		Usual: schema.Grant{Can: int(r.Usual().Can), Lock: r.Usual().Lock}, Running: r.Running(), Num: num, Den: den,
		Branch: r.Branch(), At: convert.At(r.Stands(r.Branch())), Referred: r.Referred(), RoomLists: r.changedLists()}
	if r.Version() >= roomlog.PlayingVersion {
		out.RoomPlayback = &schema.RoomPlayback{Auto: r.Auto(), Last: r.LastAct(r.Branch()), Stop: convert.At(r.Stop())}
		if p := r.Pace(); p != nil {
			out.Pace = &schema.Pace{From: p.From, To: p.To, Stops: p.Stops}
		}
	}
	if u, ok := r.Until(); ok {
		out.Until = &schema.Until{N: u.N, Cond: u.Cond, Again: u.Again, From: convert.At(u.From), Limit: convert.At(u.Limit), Found: u.Found}
	}
	return out
}

// changedLists returns the lists whose encoding has changed since the last call.
func (r *room) changedLists() (changed schema.RoomLists) {
	for i, fill := range [...]func(*schema.RoomLists){r.participants, r.owners, r.branches, r.questions, r.challenges, classes} {
		var one schema.RoomLists
		fill(&one)
		if text := schema.Marshal(&one, nil); string(text) != r.told[i] {
			r.told[i] = string(text)
			fill(&changed)
		}
	}
	return changed
}

func (r *room) participants(l *schema.RoomLists) {
	l.Participants = make([]schema.Participant, len(r.Participants()))
	for i, p := range r.Participants() {
		l.Participants[i] = schema.Participant{Name: p.Name, Can: int(p.Can), Lock: p.Lock, Away: p.Away, Deleted: p.Deleted,
			Left: convert.UnlessNegative(r.Left(i + 1))}
	}
}

func (r *room) owners(l *schema.RoomLists) {
	l.Owners = []schema.Owner{}
	for _, node := range r.Owned() {
		l.Owners = append(l.Owners, schema.Owner{Node: r.System().Display(node.String()), P: r.Owner(node)})
	}
}

func (r *room) branches(l *schema.RoomLists) {
	l.Branches = make([]schema.RoomBranch, r.Branches())
	for b := range l.Branches {
		out := &l.Branches[b]
		of, at := r.Fork(b)
		out.Of, out.At = of, convert.At(at)
		if o, replaced := r.Origin(b); of < 0 && o.N > 0 {
			out.BranchOrigin = &schema.BranchOrigin{Title: o.Title, N: o.N, Text: o.Text, Replaced: replaced}
		}
		if b != r.Branch() {
			out.Stands = new(convert.At(r.Stands(b)))
		}
	}
}

func (r *room) questions(l *schema.RoomLists) {
	l.Questions = make([]schema.RoomQuestion, len(r.Questions()))
	for i, q := range r.Questions() {
		l.Questions[i] = schema.RoomQuestion{N: q.N, Text: q.Text, Options: q.Options, Free: q.Free, Named: q.Named, Review: q.Review,
			Closed: q.Closed, Answered: q.Answered}
		if q.Review {
			l.Questions[i].Fixed = new(q.Fixed)
		}
		if q.Counts != nil {
			l.Questions[i].Votes = &schema.Votes{Counts: q.Counts, Who: q.Who}
		}
	}
}

func (r *room) challenges(l *schema.RoomLists) {
	l.Challenges = make([]schema.RoomChallenge, len(r.Challenges()))
	for i, c := range r.Challenges() {
		l.Challenges[i] = schema.RoomChallenge{N: c.N, Branch: c.Branch, At: convert.At(c.At), Rules: c.Text}
	}
}

func classes(l *schema.RoomLists) {
	for _, class := range roomlog.Classes() {
		l.Classes = append(l.Classes, schema.ActionClass{Name: class, Verbs: roomlog.Verbs(class)})
	}
}
