package plan

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/parts"
)

// A Place is where a call keeps or looks for data.
type Place struct {
	Part  *Part
	Table string
	Key   string // as written, such as "lock-$key"; "" unless it depends on $key and on no other variable
}

// A KeyUse says what a call means for the request's key. Nobody declares that: it is inferred from the command and the statements
// around it, so that package findings can tell a double booking from an update in any design. An ask has only a Place, that of its
// last call.
//
//	on book                                  Hold       Purpose
//	  call db select key=$key                           Checks    since a value makes the request fail
//	  missing
//	    call db insert key=$key value=$id    Exclusive            since that check is of the same Place; otherwise Replaceable
//	  else
//	    fail "taken"
//	on show
//	  call db select key=$key                           Finds
//	on cancel
//	  call db delete key=$key                           Frees
type KeyUse struct {
	Place   Place
	Access  parts.Access
	Hold    Hold
	Purpose Purpose

	Fallbacks []Place // where the handler looks next if this read finds nothing, as after a cache miss
	onMiss    []*Step
}

// A Hold is the right to a key that a call gives its request, by storing the request's own value at its Place.
type Hold uint8

// The kinds of holds.
const (
	NoHold      Hold = iota
	Replaceable      // a later request may overwrite the value
	Exclusive        // the key is meant for one request: the call is a claim, or a read on its route Checks its Place
	IfGranted        // exclusive too, but the handler deals with a claim that is denied, so only one that succeeds counts
)

// A Purpose says why a call reads or removes a key.
type Purpose uint8

// The purposes. The zero value stands for any other call.
const (
	Finds  Purpose = iota + 1 // a read that hopes for a value, and doesn't decide whether to write
	Checks                    // a read that hopes for none: the handler fails if the key is taken
	Frees                     // a delete, or an update that resets the value; one that compensates in a try's else doesn't count
)

// Holds reports whether the call gives its request any hold on its key.
func (u *KeyUse) Holds() bool { return u.Hold != NoHold }

// HoldsAlone reports whether the design means the call's key for one request.
func (u *KeyUse) HoldsAlone() bool { return u.Hold == Exclusive || u.Hold == IfGranted }

// Signed reports whether a call's command has $id, so that what it stores tells which request stored it.
func (s *Step) Signed() bool { return slices.Contains(s.Variables, "id") }

// Stores reports whether any call has a lasting effect.
func (p *Plan) Stores() bool { return slices.ContainsFunc(p.Steps, changesLastingData) }

// SignsKeys reports whether any call stores a request's ID under its key.
func (p *Plan) SignsKeys() bool {
	return slices.ContainsFunc(p.Steps, func(s *Step) bool { return s.Holds() && s.Signed() })
}

// traceKeys sets each step's KeyUse and Decided, and the Reach of the visitors' routes.
func (p *Plan) traceKeys() {
	for _, s := range p.Steps {
		if s.Verb == design.On || s.Verb == design.Every {
			describeBlock(s.Body, nil)
		}
	}
	for _, s := range p.Steps {
		if s.Verb != design.Ask {
			continue
		}
		for _, c := range s.calls() {
			s.Place = c.Place
		}
	}
	p.traceRoutes()
	for _, s := range p.Steps {
		if s.Hold == Replaceable && p.isChecked(s) {
			s.Hold = Exclusive
		}
	}
	p.traceReads()
}

// isChecked reports whether a route that makes a write also Checks its Place. Another route's write, as when a user edits what they have
// registered, is an update. If no route is known to lead to the write, any check counts.
func (p *Plan) isChecked(write *Step) bool {
	var calls []*Step
	for _, route := range p.Steps {
		if route.Reach != nil && slices.Contains(route.Reach.Calls, write) {
			calls = append(calls, route.Reach.Calls...)
		}
	}
	if calls == nil {
		calls = p.Steps
	}
	return slices.ContainsFunc(calls, func(read *Step) bool { return read.Purpose == Checks && read.Place == write.Place })
}

// A branch is a block of a statement.
type branch struct {
	of     *Step
	isElse bool
}

func (b branch) decides() bool  { return b.of.Verb == design.Missing || b.of.Verb == design.Above }
func (b branch) attempts() bool { return b.of.Verb == design.Try && !b.isElse }
func (b branch) recovers() bool { return b.of.Verb == design.Try && b.isElse }

// describeBlock describes the statements of a block, given the blocks around it, outermost first.
func describeBlock(block []*Step, around []branch) {
	for i, s := range block {
		for _, b := range around {
			if b.decides() || b.recovers() {
				s.Decided = b.decides()
			}
		}
		s.following = block[i+1:]
		if s.Verb == design.Call {
			s.describeCall(s.test(around), around)
		}
		describeBlock(s.Body, append(slices.Clip(around), branch{of: s}))
		describeBlock(s.Else, append(slices.Clip(around), branch{of: s, isElse: true}))
	}
}

// test returns the missing or above that tests a statement's result, or nil. It may follow a block that the statement ends.
func (s *Step) test(around []branch) *Step {
	rest := s.following
	for len(rest) == 0 && len(around) > 0 {
		rest, around = around[len(around)-1].of.following, around[:len(around)-1]
	}
	if len(rest) > 0 && (branch{of: rest[0]}).decides() {
		return rest[0]
	}
	return nil
}

// describeCall sets a call's KeyUse, as far as its own handler tells. test is the statement that tests its result, or nil.
func (s *Step) describeCall(test *Step, around []branch) {
	s.Place = Place{s.Part, s.use.Table, s.keyTemplate()}
	s.Hold = s.hold(test, around)
	switch {
	case s.Access == parts.Looks && (s.ByKey || s.ByID):
		s.Purpose = purposeOfRead(test)
		if test != nil && test.Verb == design.Missing {
			s.onMiss = test.Body
		}
	case s.clearsValue() && !slices.ContainsFunc(around, branch.recovers):
		s.Purpose = Frees
	}
}

func (s *Step) hold(test *Step, around []branch) Hold {
	isForeign := func(variable string) bool { return variable != "key" && variable != "id" && variable != "token" }
	hasAlternative := func(b branch) bool { return b.attempts() && len(b.of.Body) == 1 && b.of.Else != nil }
	volatile := s.Part.Kind.Volatile
	switch {
	case !s.storesValue() || s.Place.Key == "":
		return NoHold
	case slices.ContainsFunc(s.Variables, isForeign): // it stores what it has read, and not the request's own value
		return NoHold
	case slices.Contains(s.Variables, "token") && !s.Signed(): // a fence, which each holder of the lock raises in turn
		return NoHold
	case s.Access == parts.Overwrites && volatile && !s.Signed(): // it fills a cache
		return NoHold
	case s.Access == parts.Overwrites:
		return Replaceable
	case volatile && slices.ContainsFunc(around, branch.attempts): // a lock that the handler can do without
		return NoHold
	case test != nil || slices.ContainsFunc(around, hasAlternative):
		return IfGranted
	}
	return Exclusive
}

func purposeOfRead(test *Step) Purpose {
	switch {
	case test == nil:
		return Finds
	case test.Verb == design.Missing && slices.ContainsFunc(test.Else, isFail):
		return Checks
	case slices.ContainsFunc(test.calls(), changesLastingData):
		return 0
	}
	return Finds
}

func (s *Step) storesValue() bool { return s.Access == parts.Overwrites || s.Access == parts.Claims }

// clearsValue reports whether a call deletes, or updates a row to a value that names no request.
func (s *Step) clearsValue() bool {
	return s.Access == parts.Deletes || s.use.Updates && s.storesValue() && !s.Signed()
}

func isFail(s *Step) bool { return s.Verb == design.Fail }

func changesLastingData(s *Step) bool { return s.Access.Changes() && !s.Part.Kind.Volatile }

// keyTemplate returns a call's key as it is written, if $key is the only variable in it.
func (s *Step) keyTemplate() string {
	key := s.keyWord()
	if s.Command[0].Value == "sql" {
		key = parts.KeyInSQL(s.Command[1].Value)
	}
	if !strings.Contains(key, "$key") || strings.Count(key, "$") > 1 {
		return ""
	}
	return key
}
