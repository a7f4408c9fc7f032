package roomlog

// play lets time go on. While it does already, nothing changes.
func (r *Room) play(*Entry) Void {
	if r.Running() {
		return Void{}
	}
	now := r.now()
	if now.At == r.last().At {
		return void(Limit, "This branch has reached its time limit of %v. Rewind and start a new branch.", r.most())
	}
	r.resume(now)
	return Void{}
}

func (r *Room) pause(e *Entry) Void {
	r.halt(r.seen(e.At))
	return Void{}
}

func (r *Room) speed(e *Entry) Void {
	if v := e.speed(); v.Reason != "" {
		return v
	}
	r.stand(r.now(), r.clock().playing)
	r.setSpeed(e)
	return Void{}
}

func (r *Room) setSpeed(e *Entry) {
	s := r.clock()
	s.num, s.den, s.auto = e.Num, e.Den, e.Auto && r.playing()
}

// speed is what keeps the entry from giving a speed.
func (e *Entry) speed() Void {
	if min(e.Num, e.Den) < 1 || max(e.Num, e.Den) > SpeedMax {
		return void(Malformed, "Invalid speed: \"num\" and \"den\" must be from 1 to %d.", SpeedMax)
	}
	return Void{}
}

// seek moves the clock. Before PlayingVersion it can't go back past an act.
func (r *Room) seek(e *Entry) Void {
	switch {
	case !r.onBranch(e.At):
		return void(Malformed, "Field \"at\" must be from 0 to %d.", int(r.most()))
	case !r.playing() && e.At.Before(r.shown().floor()):
		return void(Stale, "Can't rewind the room past an action. Start a branch there instead.")
	}
	r.halt(*e.At)
	return Void{}
}
