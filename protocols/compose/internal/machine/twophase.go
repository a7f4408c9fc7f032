package machine

import (
	"slices"
	"strconv"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// resolvePause is the time between attempts at phase two on one database.
const resolvePause = engine.Second

// A coordinator is a process's transaction manager. It runs two-phase commit with presumed abort, on one database after the other.
type coordinator struct {
	globals   map[int]*global // by the ID of their frame, which they may outlive
	branches  map[int]*branch
	scanners  map[int]*scanner
	decisions []decision // as on disk
}

// A global is a transaction across databases.
type global struct {
	GID, Job string
	Step     int
	Branches []int // those that have not ended
	Outcome  globalOutcome
}

type globalOutcome uint8

const (
	undecided globalOutcome = iota
	toCommit
	toAbort
)

// A branch is a global's transaction on one database. It keeps its connection until it ends, so that phase two never waits for the pool.
type branch struct {
	Global, Part int
	Connection   int // 1 + its index
	State        branchState
}

type branchState uint8

const (
	opening branchState = iota
	active
	preparing
	prepared // or it may be
	resolving
	retrying
)

func (p *Process) beginGlobal(id int, step *plan.Step, job string, out *engine.Out) {
	gid := p.machine.Name + " " + strconv.Itoa(id)
	if step.Recovery {
		gid = p.recoveryPrefix() + strconv.Itoa(id)
	}
	if len(job) <= maxJobInGID {
		gid += " " + job
	}
	p.globals[id] = &global{GID: gid, Job: job, Step: step.Index}
	p.openNext(id, out)
}

// openNext begins the next branch, or else the block.
func (p *Process) openNext(id int, out *engine.Out) {
	g := p.globals[id]
	all := p.plan.Participants(p.plan.Steps[g.Step])
	if len(g.Branches) == len(all) {
		p.advance(id, out)
		return
	}
	part := all[len(g.Branches)]
	p.lastID++
	p.branches[p.lastID], g.Branches = &branch{Global: id, Part: part.Index}, append(g.Branches, p.lastID)
	p.pools[part.Index].Waiting = append(p.pools[part.Index].Waiting, p.lastID)
	p.dispatch(part, out)
}

// branchOn returns a frame's branch on a part, or nil.
func (p *Process) branchOn(frame int, part *plan.Part) *branch {
	if g := p.globals[frame]; g != nil {
		for _, id := range g.Branches {
			if b := p.branches[id]; b.Part == part.Index {
				return b
			}
		}
	}
	return nil
}

// prepareNext takes phase one a step further, and decides to commit once every branch is prepared.
func (p *Process) prepareNext(id int, out *engine.Out) {
	g, next := p.globals[id], 0
	for _, bid := range slices.Backward(g.Branches) {
		b := p.branches[bid]
		switch c := &p.pools[b.Part].Connections[b.Connection-1]; {
		case c.Busy != 0:
			p.finish(id, "a statement of its transaction is still running", out)
			return
		case c.Aborted != "":
			p.finish(id, c.Aborted, out)
			return
		case b.State == active:
			next = bid
		}
	}
	if b := p.branches[next]; b != nil {
		part := p.plan.Parts[b.Part]
		b.State = preparing
		out.Aside("Phase one: % asks % to prepare %.", p.machine.ID, part.Name, g.Job)
		p.issue(part, b.Connection-1, next, part.Kind.Transaction.Prepare(g.GID), out)
		return
	}
	if g.Outcome = toCommit; p.plan.Steps[g.Step].Recovery {
		p.logDecision(g, out)
		out.Aside("% decides to commit %, and forces the decision to its disk.", p.machine.ID, g.Job)
	} else {
		out.Aside("% decides to commit %. The decision is only in its memory.", p.machine.ID, g.Job)
	}
	p.commitNext(id, out)
}

// commitNext tries phase two on the next branch. After one attempt on each, the statement succeeds, and retries go on without it.
func (p *Process) commitNext(id int, out *engine.Out) {
	if g := p.globals[id]; g != nil {
		for _, bid := range g.Branches {
			if p.branches[bid].State == prepared {
				p.resolve(bid, out)
				return
			}
		}
	}
	p.finish(id, "", out)
}

// abortGlobal is called when a global's frame ends. It rolls back, unless the decision to commit has been made.
func (p *Process) abortGlobal(id int, out *engine.Out) {
	g := p.globals[id]
	if g == nil {
		return
	}
	if p.abandoned[id] = (running{g.Job, g.Step}); g.Outcome == toCommit {
		return
	}
	g.Outcome = toAbort
	for _, bid := range slices.Clone(g.Branches) {
		switch p.branches[bid].State {
		case opening, active:
			p.endBranch(bid, true, out)
		case prepared:
			p.resolve(bid, out)
		}
	}
}

// resolve sends the outcome to a branch.
func (p *Process) resolve(id int, out *engine.Out) {
	b := p.branches[id]
	g, part := p.globals[b.Global], p.plan.Parts[b.Part]
	b.State = max(b.State, resolving)
	if g.Outcome == toCommit {
		out.Aside("Phase two: % asks % to commit %.", p.machine.ID, part.Name, g.Job)
	} else {
		out.Aside("Phase two: % asks % to roll back %.", p.machine.ID, part.Name, g.Job)
	}
	p.issue(part, b.Connection-1, id, part.Kind.Transaction.Resolve(g.GID, g.Outcome == toCommit), out)
}

func (p *Process) branchReturned(id int, result any, out *engine.Out) {
	b := p.branches[id]
	g, part := p.globals[b.Global], p.plan.Parts[b.Part]
	commands, failed := part.Kind.Transaction, part.Kind.Fails(result)
	switch b.State {
	case opening:
		if b.State = active; failed {
			p.finish(b.Global, part.Name+" returned "+engine.TextOf(result), out)
		} else {
			p.openNext(b.Global, out)
		}
	case preparing:
		b.State = prepared
		if _, refused := result.(engine.Refusal); refused {
			p.endBranch(id, true, out)
		} else if g.Outcome == toAbort {
			p.resolve(id, out)
		}
		if failed {
			p.finish(b.Global, part.Name+" did not confirm PREPARE TRANSACTION ("+commands.Explain(result)+")", out)
		} else if g.Outcome == undecided {
			p.prepareNext(b.Global, out)
		}
	default:
		first := b.State == resolving
		if commands.Resolved(result) {
			p.endBranch(id, false, out)
		} else {
			b.State = retrying
			out.SetTimer(resume{id}, resolvePause)
		}
		if first && g.Outcome == toCommit {
			p.commitNext(b.Global, out)
		}
	}
}

// endBranch returns a branch's connection, and forgets the global with its last branch.
func (p *Process) endBranch(id int, rollback bool, out *engine.Out) {
	b := p.branches[id]
	g := p.globals[b.Global]
	delete(p.branches, id)
	if g.Branches = slices.DeleteFunc(g.Branches, func(other int) bool { return other == id }); len(g.Branches) == 0 {
		delete(p.globals, b.Global)
		delete(p.abandoned, b.Global)
		p.forget(func(d decision) bool { return d.GID == g.GID }, out)
	}
	if b.Connection != 0 {
		p.pools[b.Part].Connections[b.Connection-1].Aborted = ""
		p.release(p.plan.Parts[b.Part], b.Connection-1, rollback, out)
	}
}
