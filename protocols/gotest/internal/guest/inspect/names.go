package inspect

import "quorumlab/protocols/gotest/internal/guest/event"

// The names of a Raft's fields.
var (
	termNames   = names(`\.(current|curr?|now)term(id)?$`, `^\.(my)?term(id)?$`, `\.term(id)?$`)
	voteNames   = names(`\.voted?(for|to)(id)?$`, `\.(voted?(id|peer|candidate)?|\w*votedfor|(my|current|last)vote)$`)
	logNames    = names(`\.(logs?|logentr(y|ies))$`, `\.ent(ry|ries|s)?$`, `log|entr`)
	commitNames = names(`\.commit(t?ed)?(index|idx)$`, `\.(last)?commit(t?ed)?(log)?(index|idx|id)?$`)
	roleNames   = names(`\.(current|curr?|server|raft|node|peer)?(role|state|status|identity)$`)
	matchNames  = names(`\.match(ed)?(index|idx)?(es|s)?$`)

	// The index at which a log was compacted.
	baseNames = names(`^\.\w*includ\w*(index|idx)$`, `includ\w*(index|idx)$`, `\.lastincluded?$`, `snap[\w.]*(index|idx)$`,
		`\.(log)?(base|first|start|head|zero|offset)(log)?(index|idx)$`, `\.(log|index)?(base|offset|start|index0)$`)
)

// The names of the fields of entries and RPCs.
var (
	entryTermNames  = names(`^\.term$`, `^\.\w*term\w*$`, `term$`)
	entryIndexNames = names(`^\.(log|entry)?(index|idx)$`, `^\.command(index|idx)$`)

	rpcTermNames = names(`^\.term(id)?$`, `\.(current|curr?|leaders?|candidates?|followers?|reply|response|my)term$`, `\.term(id)?$`)
	prevNames    = names(`\.pre[\w.]*(index|idx)$`)
	successNames = names(`grant`, `suc+e`, `\.(ok|accept(ed)?|voted?(for)?|agree)$`)
	preVoteNames = names(`pre`)
)

// otherRPCNames match RPCs that sound like a candidate's or a leader's request, but are not.
var otherRPCNames = names(`prevote|forward|propos|fetch|pull`, `(reply|resp|response|result|ack)(handler|rpc)?$`)

// PartOf returns the part of Raft's state that a field with some name probably is.
func PartOf(name string) (part event.Part, ok bool) {
	patterns := []pattern{event.TermPart: termNames, event.VotePart: voteNames, event.LogPart: logNames[:2], event.CommitPart: commitNames,
		event.RolePart: roleNames, event.MatchPart: matchNames}
	for part, p := range patterns {
		if p.matches("." + plain(name)) {
			return event.Part(part), true
		}
	}
	return 0, false
}
