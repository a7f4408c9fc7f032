package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// The methods in this file explain why a final read lacks a value that reached a key-value service.

func (p *spread) holds(call *serviceCall) bool {
	return mentions([]byte(call.value+"}"), p.isValue)
}

// lastStore returns the index of the last write that put the value in a key, or never.
func (p *spread) lastStore(key *serviceKey) int {
	for i, write := range slices.Backward(key.writes) {
		if p.holds(write) && p.carriers.carries(write.request, p.number) {
			return i
		}
	}
	return never
}

func (p *spread) citeStore(key *serviceKey, write *serviceCall) trace.Citation {
	return landed(write.request.ID, "%s stores a value with %s in %s.", write.node(), p.text, key)
}

// overwrittenInService finds a key that held the value and was then written without it.
func (p *spread) overwrittenInService(*trace.Op) explanation {
	for _, key := range p.keys {
		last := p.lastStore(key)
		if last == never || last == len(key.writes)-1 {
			continue
		}
		next := key.writes[last+1]
		hint := fmt.Sprintf("%s overwrote the key that held %s. Read, merge and update it with cas, and retry if that fails.",
			next.node(), p.text)
		return explanation{hint, []trace.Citation{
			p.citeStore(key, key.writes[last]),
			landed(next.request.ID, "%s overwrites it with a value that lacks %s.", next.node(), p.text),
		}}
	}
	return explanation{}
}

// staleInService finds that the node's last read of a key missed the value, which the key held.
func (p *spread) staleInService(read *trace.Op) explanation {
	for _, key := range p.keys {
		stale := staleRead(p.run, key, read)
		if stale == nil || !p.holds(stale.current) || p.holds(stale) {
			continue
		}
		return explanation{staleHint(key), []trace.Citation{
			p.citeStore(key, stale.current),
			sent(stale.response.ID, "%s reads that key and gets an older value, without %s: a stale read.",
				read.Node, p.text),
		}}
	}
	return explanation{}
}
