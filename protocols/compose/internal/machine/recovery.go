package machine

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/parts"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// Recovery follows JBoss Transaction Service (Narayana): each global identifier has its coordinator's node identifier, and a coordinator
// resolves only its own.
const (
	diskDecisions = "decisions"
	// recoveryPeriod is a chosen number, short enough for a run of some seconds.
	recoveryPeriod = 2 * engine.Second
	// maxJobInGID keeps a global identifier below PostgreSQL's 200 bytes.
	maxJobInGID = 120
)

// A decision records that a global transaction commits. One without a record is presumed to have aborted.
type decision struct {
	GID     string
	Pending plan.PartSet // where it may still be prepared
}

// A scanner resolves in-doubt transactions on one database. It reserves the pool's last connection, because the others may all be
// waiting for the locks of those transactions.
type scanner struct {
	Part int
	Left []string // to resolve; the first is in flight. While it is empty, the scanner lists them
}

func (p *Process) recoveryPrefix() string { return "xa " + p.machine.Name + " " }

func (p *Process) startCoordinator(disk *engine.Disk, out *engine.Out) {
	p.globals, p.branches, p.scanners = map[int]*global{}, map[int]*branch{}, map[int]*scanner{}
	for _, step := range p.machine.Service.Steps {
		if !step.Recovery {
			continue
		}
		for _, part := range p.plan.Participants(step) {
			all := p.pools[part.Index].Connections
			if c := &all[len(all)-1]; !c.Held {
				p.lastID++
				c.Held, p.scanners[p.lastID] = true, &scanner{Part: part.Index}
				if lives.Began(p.lastID) == 0 { // nothing is in doubt before the first restart
					out.SetTimer(resume{p.lastID}, recoveryPeriod)
				} else {
					p.scan(p.lastID, out)
				}
			}
		}
	}
	if len(p.scanners) > 0 {
		disk.Get(diskDecisions, &p.decisions)
	}
}

// logDecision writes a decision. Messages that are sent after it wait until it is on disk.
func (p *Process) logDecision(g *global, out *engine.Out) {
	d := decision{GID: g.GID}
	for _, id := range g.Branches {
		d.Pending |= p.plan.Parts[p.branches[id].Part].Set()
	}
	p.decisions = append(p.decisions, d)
	out.Persist(diskDecisions, slices.Clone(p.decisions))
}

func (p *Process) forget(done func(decision) bool, out *engine.Out) {
	if slices.ContainsFunc(p.decisions, done) {
		p.decisions = slices.DeleteFunc(p.decisions, done)
		out.Persist(diskDecisions, slices.Clone(p.decisions))
	}
}

func (p *Process) isDecided(gid string) bool {
	return slices.ContainsFunc(p.decisions, func(d decision) bool { return d.GID == gid })
}

func (p *Process) isLive(gid string) bool {
	return slices.ContainsFunc(sortedIDs(p.globals), func(id int) bool { return p.globals[id].GID == gid })
}

// scan gives a scanner's next command.
func (p *Process) scan(id int, out *engine.Out) {
	s := p.scanners[id]
	part := p.plan.Parts[s.Part]
	command := part.Kind.Transaction.InDoubt
	if len(s.Left) > 0 {
		command = part.Kind.Transaction.Resolve(s.Left[0], p.isDecided(s.Left[0]))
	}
	p.issue(part, len(p.pools[s.Part].Connections)-1, id, command, out)
}

func (p *Process) scannerReturned(id int, result any, out *engine.Out) {
	s := p.scanners[id]
	part := p.plan.Parts[s.Part]
	switch failed := part.Kind.Fails(result); {
	case len(s.Left) > 0:
		if gid := s.Left[0]; !failed && p.isDecided(gid) {
			out.Note("Recovery: % commits '%' on %, because its log has the decision.", p.machine.ID, gid, part.Name)
		} else if !failed {
			out.Note("Recovery: % rolls back '%' on %, because its log has no decision (presumed abort).", p.machine.ID, gid, part.Name)
		}
		s.Left = s.Left[1:]
	case !failed:
		listed := part.Kind.Read(result).Values
		for _, gid := range listed {
			if strings.HasPrefix(gid, p.recoveryPrefix()) && !p.isLive(gid) {
				s.Left = append(s.Left, gid)
			}
		}
		for i, d := range p.decisions {
			if !p.isLive(d.GID) && !slices.Contains(listed, d.GID) {
				p.decisions[i].Pending &^= part.Set()
			}
		}
		p.forget(func(d decision) bool { return d.Pending == 0 }, out)
	}
	if len(s.Left) > 0 {
		p.scan(id, out)
	} else {
		out.SetTimer(resume{id}, recoveryPeriod)
	}
}

// coordinatedJob returns the $id for which a branch or a scanner gives a command, or "".
func (p *Process) coordinatedJob(id int) (job string) {
	if b := p.branches[id]; b != nil {
		return p.globals[b.Global].Job
	}
	if s := p.scanners[id]; s != nil && len(s.Left) > 0 {
		_, job, _ = strings.Cut(strings.TrimPrefix(s.Left[0], p.recoveryPrefix()), " ")
	}
	return job
}

// markInDoubt reports a request as waiting if a transaction of it is still prepared, whatever its visitor saw. No read can show that.
func (p *Process) markInDoubt(v *Verdict) {
	for _, at := range p.Audit.survey.Held.Places[v.Op] {
		if v.Waiting == "" && strings.HasPrefix(at.Text, parts.PreparedShare) {
			v.Waiting = at.Text
		}
	}
}
