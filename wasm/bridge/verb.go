package bridge

import (
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

// A Verb handles a request that only some modules support. It returns the members of a JSON object, as [schema.Members] encodes
// them.
type Verb func(args []string, body string) (members []byte, err error)

// A SessionVerb is like a Verb, for a request whose first argument is a session. It gets the session's script, the recording of the branch
// shown, and the other arguments. It must not change the run.
type SessionVerb func(script *scenario.Script, rec *sim.Recording, args []string, body string) (schema.Response, error)

// WithSessionVerbs adds requests about a session that only this module answers.
func (b *Bridge) WithSessionVerbs(verbs map[string]SessionVerb) *Bridge {
	b.sessionVerb = func(s *session, r *schema.Request) (schema.Response, error) {
		own := verbs[r.Verb]
		if own == nil {
			return nil, nil
		}
		return own(s.script, s.rec, r.Args, r.Body)
	}
	return b
}

// encoded is a response whose members are already JSON.
type encoded []byte

func (e encoded) Encode(w *schema.Writer, key string) { w.Raw(key, "{"+string(e)+"}") }
