package world

import (
	"runtime"
	"slices"
)

// Save stores a copy of value, or deletes the key if value is nil. The process may crash just before or after that: see [trap].
func (p *Process) Save(key string, value []byte) {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	t := p.springTrap(key)
	if t != nil && t.hit.before {
		p.crashInSave(t)
	}
	if p.crashed() {
		p.loseSave()
	}
	if p.firstSave == nil {
		p.firstSave = new(p.w.now())
	}
	p.host.durable = p.host.durable || !p.crashed() && p.w.now() > *p.firstSave
	if value == nil {
		delete(p.disk, key)
	} else {
		p.disk[key] = slices.Clone(value)
	}
	if t != nil && !t.hit.before {
		p.crashInSave(t)
	}
}

// loseSave deals with a Save that will have no effect. If it returns, its caller carries on as if the value were durable, and may say
// so in memory that it shares with the test. That can't happen in a real crash, so the run takes note.
func (p *Process) loseSave() {
	p.checkStaleUse()
	if !p.crashedAtSave {
		return
	}
	if !p.lostSave {
		p.lostSave = true
		p.w.note(note{LostSave: true})
	}
	if p.w.HaltAtSave {
		runtime.Goexit()
	}
}

// Load returns a copy of what was saved, or nil.
func (p *Process) Load(key string) []byte {
	p.w.mu.Lock()
	defer p.w.mu.Unlock()
	if p.crashed() {
		p.checkStaleUse()
	}
	return slices.Clone(p.disk[key])
}
