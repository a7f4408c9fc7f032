package workload

import "math/rand/v2"

// A keyPool chooses keys as Elle's generator does: each active key is twice as likely as the one before it, and a key that has had
// its last write is replaced by a new one. The values of a key count from 1.
type keyPool struct {
	random    *rand.Rand
	active    []activeKey
	unused    int // the lowest key that has never been active
	writesMax int
}

type activeKey struct{ key, writes int }

func newKeyPool(c Config, random *rand.Rand) *keyPool {
	p := &keyPool{random: random, active: make([]activeKey, c.KeyCount), unused: c.KeyCount, writesMax: c.MaxWritesPerKey}
	for i := range p.active {
		p.active[i].key = i
	}
	return p
}

func (p *keyPool) choose() *activeKey {
	last := len(p.active) - 1
	i := last
	for p.random.IntN(2) == 0 {
		i--
		if i < 0 {
			i = last
		}
	}
	return &p.active[i]
}

func (p *keyPool) toRead() int { return p.choose().key }

func (p *keyPool) toWrite() (key, value int) {
	k := p.choose()
	if k.writes == p.writesMax {
		*k = activeKey{key: p.unused}
		p.unused++
	}
	k.writes++
	return k.key, k.writes
}
