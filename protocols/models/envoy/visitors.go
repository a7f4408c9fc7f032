package envoy

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/crowd"
)

// visitors is a pool of independent clients whose requests are spread over the proxies.
type visitors struct {
	engine.Config[Params]
	crowd.Calls
	failed int
}

func (v *visitors) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		v.Start(e, out)
	case Get:
		call, proxy := v.Ask(in.Op, v.Of('p'))
		out.Send(proxy, Request{call})
		out.SetTimer(patience{call}, 2*v.Params.RouteTimeout)
	case Response:
		out.CancelTimer(patience{e.Call})
		if e.Status == ok {
			v.End(e.Call, Page{}, out)
		} else {
			v.fail(e.Call, Failed{e.Status}, out)
		}
	case engine.Closed:
		for _, call := range v.OpenAt(in.From) {
			out.CancelTimer(patience{call})
			v.fail(call, Failed{noResponse}, out)
		}
	case patience:
		v.fail(e.Call, Failed{noResponse}, out)
	}
}

func (v *visitors) fail(call int, how Failed, out *engine.Out) {
	if v.End(call, how, out) {
		v.failed++
	}
}

// View draws the clients with their in-flight and failed requests.
func (v *visitors) View(view *engine.View) {
	v.Calls.View(view)
	switch waiting := v.Open(); {
	case v.failed > 0 && waiting > 0:
		view.Tally("% waiting, % failed", waiting, v.failed)
	case v.failed > 0:
		view.Tally("% failed", v.failed)
	}
	view.Field("failed", v.failed)
}

// TCPOptions implements engine.Dialer.
func (v *visitors) TCPOptions(engine.NodeID) engine.TCPOptions {
	return engine.TCPOptions{GiveUpAfter: 2 * v.Params.RouteTimeout}
}
