// Package composed is the bridge of the module system, which runs the texts of package protocols/compose.
//
// To add a request that only this module answers, write it in a file of this package and add it to verbs or sessionVerbs. Responses of
// session verbs have machine names (log.n1) in place of the kernel's node IDs (^3), in every string that [bridge.Object] encodes. For
// names in a request, use ResolveText of the protocol's System.
package composed

import (
	"quorumlab/protocols/compose"
	"quorumlab/protocols/engine"
	"quorumlab/wasm/bridge"
)

// Bridge returns a bridge that runs systems.
func Bridge() *bridge.Bridge {
	return bridge.New([]*engine.Protocol{compose.Language()}).WithMasses().With(verbs()).WithSessionVerbs(sessionVerbs())
}

// verbs are the requests that need no session: VERB ARGS…, and a body.
func verbs() map[string]bridge.Verb {
	v := new(verdicts)
	return map[string]bridge.Verb{"verdict": v.answer, "breaks": breaks, "describe": describe, "edit": applyGesture, "exercise": answerExercise}
}

// sessionVerbs are the requests about a figure's run: VERB S ARGS…, and a body. inspect.go describes them.
func sessionVerbs() map[string]bridge.SessionVerb {
	i := new(inspector)
	return map[string]bridge.SessionVerb{"results": results, "follow": i.follow, "blame": i.blame, "part": i.part}
}
