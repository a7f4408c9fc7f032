package label

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"

	"quorumlab/protocols/internal/recording"
)

// gobStream follows a stream of gob values. In net/rpc, a header comes before each argument and reply.
type gobStream struct {
	fromDialer bool
	types      map[int64]*gobType
	buffer     []byte // the unfinished value
	call       *item  // whose header was the last value
}

// startsGob recognizes the definition of a struct type.
func startsGob(data []byte) bool {
	r := gobReader{cursor: cursor{data: data}}
	r.data = r.bytes()
	return r.int() < 0 && r.definition().kind == gobStruct && !r.failed && len(r.data) == 0
}

func (g *gobStream) decode(m *message, data []byte) bool {
	if g.types == nil {
		g.types = map[int64]*gobType{}
	}
	for g.buffer = append(g.buffer, data...); len(g.buffer) > 0; {
		if g.call != nil {
			m.add(g.call, "")
		}
		r := gobReader{cursor{data: g.buffer}, g.types}
		if g.readValue(m, &r); r.failed {
			return r.short && len(g.buffer) <= valueMax
		}
		g.buffer = r.data
	}
	return true
}

func (g *gobStream) readValue(m *message, r *gobReader) {
	r.length()
	id := r.typeID()
	t := cmp.Or(g.types[id], &gobType{})
	if g.call == nil && len(t.fields) >= 2 && t.fields[0].name == "ServiceMethod" && t.fields[1].name == "Seq" {
		g.readHeader(m, r, t)
		return
	}
	value := unbraced(r.outermost(id, 0))
	switch {
	case r.failed:
	case g.call != nil:
		m.add(g.call, value)
		g.call = nil
	case g.fromDialer:
		m.add(&item{role: recording.Request, name: t.name}, value)
	default:
		m.add(&item{role: recording.Response, name: t.name}, value)
	}
}

// readHeader reads an rpc.Request or an rpc.Response.
func (g *gobStream) readHeader(m *message, r *gobReader, t *gobType) {
	var method, failure []byte
	for i := range r.fields(len(t.fields)) {
		switch t.fields[i].name {
		case "ServiceMethod":
			method = r.bytes()
		case "Error":
			failure = r.bytes()
		default:
			r.value(t.fields[i].id, 0)
		}
	}
	if r.failed {
		return
	}
	if g.call = (&item{role: recording.Request, name: redact(method)}); t.name == "Response" {
		g.call = rpcResponse(g.call.name, len(failure) > 0)
	}
	m.add(g.call, redact(failure))
}

// jsonRPC follows JSON-RPC 1.0, as in net/rpc/jsonrpc, and 2.0.
type jsonRPC struct {
	conn   *Conn
	buffer []byte // the unfinished value
}

type jsonMessage struct {
	Method                             string
	JSONRPC, ID, Params, Result, Error json.RawMessage
}

func startsJSONRPC(data []byte) bool {
	var v jsonMessage
	return bytes.HasPrefix(data, []byte("{")) && json.NewDecoder(bytes.NewReader(data)).Decode(&v) == nil &&
		(v.JSONRPC != nil || v.ID != nil && (v.Method != "" && v.Params != nil || v.Result != nil && v.Error != nil))
}

func (j *jsonRPC) decode(m *message, data []byte) bool {
	if j.conn.calls == nil {
		j.conn.calls = map[string]string{}
	}
	all := append(j.buffer, data...)
	for values := json.NewDecoder(bytes.NewReader(all)); ; {
		j.buffer = all[values.InputOffset():]
		var v jsonMessage
		if err := values.Decode(&v); err != nil {
			return (err == io.EOF || err == io.ErrUnexpectedEOF) && len(j.buffer) <= valueMax
		}
		id := string(v.ID)
		if v.Method != "" {
			j.conn.calls[id] = redact([]byte(v.Method))
			m.add(&item{role: recording.Request, name: j.conn.calls[id]}, redact(v.Params))
			continue
		}
		if v.Error != nil && string(v.Error) != "null" {
			m.add(rpcResponse(j.conn.calls[id], true), redact(v.Error))
		} else {
			m.add(rpcResponse(j.conn.calls[id], false), redact(v.Result))
		}
		delete(j.conn.calls, id)
	}
}
