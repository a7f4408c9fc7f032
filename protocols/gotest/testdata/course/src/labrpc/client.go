// Package labrpc carries RPCs over a simulated network that can lose, delay and reorder them.
package labrpc

import (
	"bytes"
	"encoding/gob"
)

type request struct {
	endname interface{}
	svcMeth string
	args    []byte
	replyCh chan response
}

type response struct {
	ok    bool
	reply []byte
}

// A Carrier takes an encoded request elsewhere, and returns the encoded reply if there is one.
type Carrier func(svcMeth string, args []byte) ([]byte, bool)

// A ClientEnd sends requests to one server.
type ClientEnd struct {
	endname interface{}
	network *Network
	carrier Carrier
}

// SetCall makes Call use carrier instead of the network. It must precede the first Call.
func (e *ClientEnd) SetCall(carrier Carrier) { e.carrier = carrier }

// Call runs a handler such as "Raft.RequestVote", and reports whether its reply arrived.
func (e *ClientEnd) Call(svcMeth string, args, reply interface{}) bool {
	req := request{endname: e.endname, svcMeth: svcMeth, args: Encode(args)}
	var res response
	if e.carrier != nil {
		res.reply, res.ok = e.carrier(svcMeth, req.args)
	} else {
		req.replyCh = make(chan response, 1)
		res = e.network.submit(req)
	}
	if res.ok {
		Decode(res.reply, reply)
	}
	return res.ok
}

// Forward sends a request that another process has encoded.
func (e *ClientEnd) Forward(svcMeth string, args []byte) ([]byte, bool) {
	req := request{endname: e.endname, svcMeth: svcMeth, args: args}
	req.replyCh = make(chan response, 1)
	res := e.network.submit(req)
	return res.reply, res.ok
}

// Encode returns value as a gob, or panics.
func Encode(value interface{}) []byte {
	var buf bytes.Buffer
	if err := gob.NewEncoder(&buf).Encode(value); err != nil {
		panic(err)
	}
	return buf.Bytes()
}

// Decode reads a gob into the value that target points to, or panics.
func Decode(data []byte, target interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(target); err != nil {
		panic(err)
	}
}
