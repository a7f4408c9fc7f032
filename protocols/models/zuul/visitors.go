package zuul

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/backoff"
	"quorumlab/protocols/kit/crowd"
)

// visitors is a pool of independent clients whose requests are spread over the gateways. Use a separate pool for each kind of traffic to
// measure it separately.
type visitors struct {
	engine.Config[Params]
	crowd.Calls
	devices map[int]device // retry state, by request ID
}

// A device holds what a client needs to retry a request.
type device struct {
	Gateway engine.NodeID
	Ask     Ask
	Pauses  backoff.Pauses
	Paused  bool // it has no request in flight
}

func (v *visitors) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		v.Start(e, out)
		v.devices = map[int]device{}
	case Ask:
		call, gateway := v.Ask(in.Op, v.Of('n'))
		if v.Params.DeviceRetries > 0 {
			v.devices[call] = device{Gateway: gateway, Ask: e}
		}
		if v.Params.Patience > 0 {
			out.SetTimer(patience{call}, v.Params.Patience)
		}
		out.Send(gateway, Request{call, e.Path, e.Priority})
	case Response:
		if e.Status != ok && v.scheduleRetry(e.Call, out) {
			return
		}
		out.CancelTimer(patience{e.Call})
		delete(v.devices, e.Call)
		if e.Status == ok {
			v.End(e.Call, Page{}, out)
		} else {
			v.End(e.Call, Failed{e.Status}, out)
		}
	case again:
		d := v.devices[e.Call]
		d.Paused = false
		v.devices[e.Call] = d
		out.Send(d.Gateway, Request{e.Call, d.Ask.Path, d.Ask.Priority})
	case engine.Closed:
		for _, call := range v.OpenAt(in.From) {
			if !v.devices[call].Paused && !v.scheduleRetry(call, out) {
				out.CancelTimer(patience{call})
				v.giveUp(call, out)
			}
		}
	case patience:
		out.CancelTimer(again(e))
		v.giveUp(e.Call, out)
	}
}

func (v *visitors) giveUp(call int, out *engine.Out) {
	delete(v.devices, call)
	v.End(call, GaveUp{}, out)
}

// scheduleRetry starts a device's backoff, or reports false if it has no retries left.
func (v *visitors) scheduleRetry(call int, out *engine.Out) bool {
	d, waits := v.devices[call]
	if !waits || d.Pauses.Made >= v.Params.DeviceRetries {
		return false
	}
	out.SetTimerIn(again{call}, d.Pauses.Next(v.Params.backoff(), out))
	d.Paused = true
	v.devices[call] = d
	return true
}

// TCPOptions implements engine.Dialer.
func (v *visitors) TCPOptions(engine.NodeID) engine.TCPOptions {
	return engine.TCPOptions{Pooled: true, GiveUpAfter: v.Params.Patience}
}
