package hystrix

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/crowd"
)

// visitors is a pool of independent clients whose requests are spread over the callers.
type visitors struct {
	engine.Config[Params]
	crowd.Calls
}

func (v *visitors) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		v.Start(e, out)
	case Get:
		call, caller := v.Ask(in.Op, v.Of('n'))
		out.Send(caller, Request{call})
		if v.Params.Patience > 0 {
			out.SetTimer(patience{call}, v.Params.Patience)
		}
	case Response:
		out.CancelTimer(patience{e.Call})
		switch {
		case e.Run == Success:
			v.End(e.Call, Answered{}, out)
		case e.Fallback == FallbackSuccess:
			v.End(e.Call, FellBack{e.Run}, out)
		default:
			v.End(e.Call, Threw{e.Run, e.Fallback}, out)
		}
	case engine.Closed:
		for _, call := range v.OpenAt(in.From) {
			out.CancelTimer(patience{call})
			v.End(call, GaveUp{}, out)
		}
	case patience:
		v.End(e.Call, GaveUp{}, out)
	}
}

// TCPOptions implements engine.Dialer.
func (v *visitors) TCPOptions(engine.NodeID) engine.TCPOptions {
	return engine.TCPOptions{GiveUpAfter: v.Params.Patience}
}
