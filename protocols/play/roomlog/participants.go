package roomlog

import "slices"

// A Participant is somebody who has joined. His number is the count of those who had joined, with him.
type Participant struct {
	U    string // the server's name for him, a UUID
	Name string
	K    int64 // his last counter in the log
	Away bool  // none of his devices is connected
	Rights

	Deleted bool // their data was deleted, and they can't be readmitted

	looks [2]string // of his name
	like  []string  // of his name, as its entry has it
	given bool      // a teacher chose the name
}

func (p *Participant) call(name string, like []string) {
	p.Name, p.looks, p.like = name, looks(name), like
}

// Participants are all who have joined; participant p is at p−1.
func (r *Room) Participants() []Participant { return slices.Clip(r.participants) }

// participant is nil when there is none of that number.
func (r *Room) participant(p int) *Participant {
	if p < 1 || p > len(r.participants) {
		return nil
	}
	return &r.participants[p-1]
}

// join takes somebody in. The first is the teacher.
func (r *Room) join(e *Entry) Void {
	switch {
	case e.U == "":
		return void(Malformed, "Field \"u\" must be a participant ID.")
	case slices.ContainsFunc(r.participants, func(p Participant) bool { return p.U == e.U }):
		return void(Duplicate, "You have already joined this room.")
	case len(r.participants) == ParticipantsMax:
		return void(Limit, "This room is full: the limit is %d participants.", ParticipantsMax)
	}
	name, v := r.free(e, 0)
	if v.Reason != "" {
		return v
	}
	p := Participant{U: e.U, Rights: r.usual}
	p.call(name, e.Like)
	if len(r.participants) == 0 {
		p.Rights = Rights{Can: canMax}
	}
	r.participants = append(r.participants, p)
	r.seatArrivals()
	return Void{}
}

func (r *Room) rename(e *Entry) Void {
	p := r.participant(e.P)
	switch {
	case r.rights(e.By)&CanTeach != 0:
	case !r.playing() || e.P != e.By || p == nil || p.given && r.rights(e.By)&CanDrive == 0: // a student can't undo the teacher's choice
		return lacking(CanTeach)
	}
	if p == nil {
		return void(Malformed, "There is no participant %d in this room.", e.P)
	}
	name, v := r.free(e, e.P)
	if v.Reason == "" {
		p.call(name, e.Like)
		p.given = e.P != e.By
	}
	return v
}

// forget records that a student's data is deleted. Unlike any other entry, it counts after the room has ended.
func (r *Room) forget(e *Entry) Void {
	p := r.participant(e.P)
	switch {
	case p == nil:
		return void(Malformed, "There is no participant %d in this room.", e.P)
	case p.Can&CanTeach != 0:
		return void(NoRight, "A teacher's data can't be deleted.")
	}
	p.Rights, p.Deleted = Rights{}, true
	p.call(e.Name, e.Like)
	return Void{}
}

func (r *Room) away(e *Entry) Void { return r.attend(e.P, true) }
func (r *Room) back(e *Entry) Void { return r.attend(e.P, false) }

// attend notes that somebody has gone or come back. Any instance of the server may say so; once counts.
func (r *Room) attend(n int, away bool) Void {
	p := r.participant(n)
	switch {
	case p == nil:
		return void(Malformed, "There is no participant %d in this room.", n)
	case p.Away == away:
		return void(Duplicate, "The participant already has this status.")
	}
	p.Away = away
	r.mind()
	r.seatArrivals()
	return Void{}
}
