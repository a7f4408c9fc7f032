package journal

// live passes a message of any room to those who follow it here.
func (j *Journal) live(name string, s stored) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if s.body != nil {
		j.late.note(s.stamp)
	}
	r := j.rooms[name]
	if r == nil {
		return
	}
	for f := range r.followers {
		f.backlog = append(f.backlog, s)
		f.waiting += len(s.body) + perMessage
		switch {
		case s.body == nil:
			j.expel(f, ErrPurged)
		case f.waiting > backlogMax:
			j.expel(f, ErrSlow)
		}
		f.rouse()
	}
}

// expel ends a follower, whatever it is doing. The caller holds mu.
func (j *Journal) expel(f *follower, err error) {
	f.backlog = nil
	f.end(err)
	j.remove(f)
}

// lookAll makes all followers look into the store: while there was no connection, nothing live came.
func (j *Journal) lookAll() {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, r := range j.rooms {
		for f := range r.followers {
			f.look = true
			f.rouse()
		}
	}
}

func (f *follower) rouse() {
	select {
	case f.wake <- struct{}{}:
	default:
	}
}

// news returns what others have told the follower since it last asked.
func (j *Journal) news(f *follower) (live []stored, look bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	live, look = f.backlog, f.look
	f.backlog, f.waiting, f.look = nil, 0, false
	return live, look
}

func (j *Journal) join(f *follower) {
	j.mu.Lock()
	defer j.mu.Unlock()
	f.room = j.use(f.name)
	f.room.followers[f] = true
}

func (j *Journal) part(f *follower) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.remove(f)
}

// remove makes a room forget a follower, if it has not yet. The caller holds mu.
func (j *Journal) remove(f *follower) {
	if r := f.room; r.followers[f] {
		delete(r.followers, f)
		r.settle()
		j.leave(r)
	}
}

// note that the follower's reader has got all up to its last message.
func (j *Journal) note(f *follower) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if f.got = f.last; f.room != nil {
		f.room.settle()
	}
}
