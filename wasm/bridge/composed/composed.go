// Package composed is the bridge of the module system, which runs the texts of package protocols/compose.
//
// The requests that only this module answers are [schema.DesignRequests], which are methods of designer, and [schema.SystemRequests],
// which are methods of session. Responses to the latter have machine names (log.n1) in place of the kernel's node IDs (^3). For names
// in a request, use ResolveText of the protocol's System.
package composed

import (
	"quorumlab/protocols/compose"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/schema"
)

// Bridge returns a bridge that runs systems.
func Bridge() *bridge.Bridge {
	verbs := schema.Verbs[bridge.Verb](schema.ServeDesign(new(designer)))
	return bridge.New([]*engine.Protocol{compose.Language()}).WithMasses().With(verbs).WithSessionVerbs(sessionVerbs())
}

// A designer implements [schema.DesignRequests].
type designer struct{ verdicts }

// A session implements [schema.SystemRequests] for one run.
type session struct {
	*inspector // shared by all sessions
	script     *scenario.Script
	rec        *sim.Recording
}

func sessionVerbs() map[string]bridge.SessionVerb {
	i := new(inspector)
	verbs := map[string]bridge.SessionVerb{}
	for _, verb := range schema.ServeSystem(nil).Verbs {
		verbs[verb] = func(script *scenario.Script, rec *sim.Recording, args []string, body string) (schema.Response, error) {
			return schema.ServeSystem(session{i, script, rec}).Handle(&schema.Request{Verb: verb, Args: args, Body: body})
		}
	}
	return verbs
}
