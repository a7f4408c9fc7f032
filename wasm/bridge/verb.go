package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

// A Verb handles a request that only some modules support. It returns the members of a JSON object, as [Object.Members] encodes
// them.
type Verb func(args []string, body string) (members []byte, err error)

// A SessionVerb is like a Verb, for a request whose first argument is a session. It gets the session's script, the recording of the branch
// shown, and the other arguments. It must not change the run.
type SessionVerb func(script *scenario.Script, rec *sim.Recording, args []string, body string) (Object, error)

// WithSessionVerbs adds requests about a session that only this module answers.
func (b *Bridge) WithSessionVerbs(verbs map[string]SessionVerb) *Bridge {
	b.sessionVerb = func(s *session, r *schema.Request) (schema.Response, error) {
		own := verbs[r.Verb]
		if own == nil {
			return nil, nil
		}
		response, err := own(s.script, s.rec, r.Args, r.Body)
		return encoded(response.members(r.Names)), err
	}
	return b
}

// An Object encodes as a JSON object with its members in order.
type Object []Member

// A Member is one key and value. The value is a string, int64, bool, Object, List or Encoder, or raw JSON as []byte.
type Member struct {
	Name  string
	Value any
}

// A List encodes as a JSON array of the same kinds of values.
type List []any

// Members encodes the object's members, without the braces.
func (o Object) Members() []byte { return o.members(nil) }

// VerdictOf encodes a challenge verdict as JSON.
func VerdictOf(v *challenge.Verdict) []byte { return schema.Marshal(new(convert.Verdict(v)), nil) }

// An Encoder is a value of a response that writes itself.
type Encoder struct {
	encode func(w *schema.Writer, key string)
}

// StageOf encodes a scene as the stage of a frame.
func StageOf(s *engine.Scene) Encoder {
	return Encoder{func(w *schema.Writer, key string) { convert.Stage(s).Encode(w, key) }}
}

// encoded is a response whose members are already JSON.
type encoded []byte

func (e encoded) Encode(w *schema.Writer, key string) { w.Raw(key, "{"+string(e)+"}") }

func (o Object) members(names *engine.Protocol) []byte {
	w := schema.NewWriter(nil, names)
	for _, m := range o {
		if whole, ok := m.Value.(schema.Response); ok { // from a SessionVerb of ours, whose response is in the schema
			return schema.Members(whole, names)
		}
		writeValue(w, `"`+m.Name+`":`, m.Value)
	}
	return w.Bytes()
}

func writeValue(w *schema.Writer, key string, v any) {
	switch v := v.(type) {
	case string:
		w.String(key, v)
	case bool:
		w.Bool(key, v)
	case int64:
		w.Int(key, v)
	case []byte:
		w.Raw(key, string(v))
	case Encoder:
		v.encode(w, key)
	case Object:
		w.Open(key, '{')
		for _, m := range v {
			writeValue(w, `"`+m.Name+`":`, m.Value)
		}
		w.Close('}')
	case List:
		w.Open(key, '[')
		for _, one := range v {
			writeValue(w, "", one)
		}
		w.Close(']')
	default:
		panic("bridge: unsupported value type in a response")
	}
}
