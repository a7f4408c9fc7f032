package parts

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/envoy"
	"quorumlab/protocols/models/hystrix"
)

const httpOK, httpInternalError = 200, 500

func envoyKind() *Kind {
	return &Kind{Protocol: &envoy.Protocol, Title: "Envoy", Icon: engine.ProxyIcon, Headline: "rotation", Caption: "% in rotation",
		Gate: &Gate{Front: "visitors", Middle: "proxy", Back: "host",
			Request: func(id int) any { return envoy.Request{Call: id} },
			Response: func(id int, ok bool) any {
				if ok {
					return envoy.Response{Call: id, Status: httpOK}
				}
				return envoy.Response{Call: id, Status: httpInternalError}
			},
			Read: func(message any) (t Traffic) {
				switch m := message.(type) {
				case envoy.Request:
					t.ID, t.IsRequest = m.Call, true
				case envoy.Response:
					if t.ID, t.IsResponse = m.Call, true; m.Status != httpOK {
						t.Failure, t.FromHost = "HTTP "+strconv.Itoa(m.Status), m.Status == httpInternalError
					}
				case envoy.HealthCheck:
					t.Reply = envoy.Health{Check: m.Check, Status: httpOK}
				}
				return t
			}}}
}

func hystrixKind() *Kind {
	return &Kind{Protocol: &hystrix.Protocol, Title: "Hystrix", Icon: engine.BreakerIcon, Headline: "tripped", Caption: "% open",
		Defaults: "fallback=none", // a handler writes its own, with try and else
		Gate: &Gate{Front: "visitors", Middle: "caller", Back: "shard", Inline: true,
			Request: func(id int) any { return hystrix.Request{Call: id} },
			Response: func(id int, ok bool) any {
				if ok {
					return hystrix.Response{Call: id, Run: hystrix.Success}
				}
				return hystrix.Response{Call: id, Run: hystrix.Failure}
			},
			Read: func(message any) (t Traffic) {
				switch m := message.(type) {
				case hystrix.Request:
					t.ID, t.IsRequest = m.Call, true
				case hystrix.Response:
					if t.ID, t.IsResponse = m.Call, true; m.Run != hystrix.Success && m.Fallback != hystrix.FallbackSuccess {
						t.Failure = string(m.Run)
					}
				}
				return t
			}}}
}
