package board

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/audit"
	"quorumlab/protocols/kit/lives"
)

// lostPosts finds acknowledged posts that no server shows. Servers have no disks, so after a crash the last copy may be in flight.
func lostPosts(g *engine.Global, ops []engine.Op) []engine.Harm {
	name := func(author engine.NodeID, s Stamp) string { return author.String() + " " + s.String() }
	copies, seen := map[string]int{}, map[string]int{}
	for _, s := range engine.Each[*server](g) {
		for i := range s.posts {
			if e := &s.posts[i]; count(seen, e) == 1 {
				copies[name(e.Author, e.Stamp)]++
			}
		}
	}
	for _, m := range g.InFlight() {
		if c, ok := m.Body.(Copy); ok && count(seen, &c.Entry) == 1 {
			copies[name(c.Entry.Author, c.Entry.Stamp)]++
		}
	}
	return audit.LostMessages(ops, func(o *engine.Op) (string, bool) {
		w, ok := o.Out.(Written)
		return name(o.Client, w.Stamp), ok
	}, func(name string) int { return copies[name] })
}

// duplicatedPosts finds posts that a server shows more than once, which happens only if a link duplicates messages.
func duplicatedPosts(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	reported := map[string]int{}
	for id, s := range engine.Each[*server](g) {
		seen := map[string]int{}
		for i := range s.posts {
			e := &s.posts[i]
			if post := (Entry{Author: e.Author, Number: e.Number}); count(seen, &post) == 2 && count(reported, &post) == 1 {
				text := say.Sprintf("%v shows %v's post %d more than once", id, e.Author, lives.Count(e.Number))
				duplicated = append(duplicated, engine.Harm{Op: writeOf(e, s.posts, ops), Text: text})
			}
		}
	}
	return duplicated
}

// writeOf returns the operation that was acknowledged with the timestamp of some copy of a post, or 0.
func writeOf(post *Entry, posts []Entry, ops []engine.Op) engine.OpID {
	for i := range posts {
		if e := &posts[i]; e.Author == post.Author && e.Number == post.Number {
			if k := slices.IndexFunc(ops, func(o engine.Op) bool { return o.Client == e.Author && o.Out == any(Written{e.Stamp}) }); k >= 0 {
				return ops[k].ID
			}
		}
	}
	return 0
}

// count tallies an entry by its author, number and timestamp, and returns the new total.
func count(tally map[string]int, e *Entry) int {
	key := say.Sprintf("%v %d %s", e.Author, e.Number, e.Stamp.String())
	tally[key]++
	return tally[key]
}
