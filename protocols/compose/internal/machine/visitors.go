package machine

import (
	"math/bits"
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

const diskConfirmed = "confirmed"

// A ledger is what visitors remember, so that an audit can look for it.
type ledger struct {
	confirmed []confirmation `canon:"append-only"`
	failed    []confirmation // not persisted
	doubted   bool           // a statement of a visit has failed, so work for it may still be going on
	Audit     AuditState
}

type confirmation struct {
	Op      engine.OpID
	Handler int
	Key     string
}

func (p *Process) visit(op engine.OpID, v Visit, out *engine.Out) {
	service, id := p.machine.Service, RequestID(op)
	handler := service.Route(v.Route)
	if handler == nil {
		out.Return(op, Failed{id, service.UnknownRoute(v.Route)})
		return
	}
	key, index := p.drawKey(op, v, out), len(p.Evidence.Visits)
	p.Evidence.Visits = append(p.Evidence.Visits, VisitRecord{Op: op, Handler: handler.Index, Key: key, Keys: v.Keys, Start: p.now, Outcome: WasOpen})
	p.admit(task{Origin: fromVisit, Handler: handler.Index, Op: op, Visit: index, Vars: vars{ID: id, Key: key}}, out)
}

func (p *Process) drawKey(op engine.OpID, v Visit, out *engine.Out) string {
	if after := p.machine.Service.Route(v.After); after != nil {
		for _, c := range slices.Backward(p.confirmed) {
			if c.Handler == after.Index {
				return c.Key
			}
		}
	}
	n := int(op)
	switch {
	case v.Keys == 0:
	case v.Zipf:
		n = zipf(v.Keys, out)
	default:
		n = 1 + out.Choose(v.Keys)
	}
	return "key" + strconv.Itoa(n)
}

// zipf draws n from 1 to most with a probability proportional to 1/n. It picks a power of two, then a number from there to the next, and
// keeps that number with the probability power/n.
func zipf(most int, out *engine.Out) int {
	for {
		power := 1 << out.Choose(bits.Len(uint(most)))
		if n := power + out.Choose(power); n <= most && out.Choose(n) < power {
			return n
		}
	}
}

func (p *Process) visited(t *task, failure string, out *engine.Out) {
	c := confirmation{t.Op, t.Handler, t.Vars.Key}
	if p.doubted = p.doubted || t.InDoubt; failure != "" {
		p.failed = append(p.failed, c)
	}
	if failure != "" && !t.InDoubt && p.isRejection(failure) {
		out.Return(t.Op, Refused{t.Vars.ID, failure})
		return
	}
	if failure != "" {
		out.Return(t.Op, Failed{t.Vars.ID, failure})
		return
	}
	p.confirmed = append(p.confirmed, c)
	out.Append(diskConfirmed, &c)
	out.Return(t.Op, Confirmed{t.Vars.ID, t.Vars.Key, t.Vars.It})
}
