package roomlog

// refer points the class to a part of its plan that the run doesn't show.
func (r *Room) refer(e *Entry) Void {
	if !r.Legible(e.Text) {
		return void(Malformed, "Field \"text\" must have 1 to %d visible characters.", QuestionMax)
	}
	r.referred = r.n
	return Void{}
}

// Referred returns the number of the last refer entry, or 0 if the room has started a poll or a scenario since.
func (r *Room) Referred() int { return r.referred }
