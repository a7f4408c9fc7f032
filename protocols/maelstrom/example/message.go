package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
)

const lineBytesMax = 16 << 20

// A message is one line of input. Only the fields that every message can have are decoded.
type message struct {
	Src  string
	Body struct {
		Type      string
		MsgID     *int64 `json:"msg_id"`      // nil if the sender wants no reply
		InReplyTo *int64 `json:"in_reply_to"` // nil unless this is a reply
	}
	line []byte
}

// fields are the contents of a body to send.
type fields map[string]any

func parse(line []byte) (message, error) {
	m := message{line: bytes.Clone(line)}
	if err := json.Unmarshal(line, &m); err != nil {
		return message{}, fmt.Errorf("%.80q is not a message: %w", line, err)
	}
	return m, nil
}

// decode returns the body of a message as a Body.
func decode[Body any](m message) (Body, error) {
	var whole struct{ Body Body }
	err := json.Unmarshal(m.line, &whole)
	return whole.Body, err
}

// Some of Maelstrom's error codes. After a timeout or a crash, the request may still take effect. After the rest, it
// never will.
const (
	codeTimeout            = 0
	codeNotSupported       = 10
	codeMalformedRequest   = 12
	codeCrash              = 13
	codeKeyDoesNotExist    = 20
	codePreconditionFailed = 22
)

// An rpcError is the body of an error reply.
type rpcError struct {
	Code int
	Text string
}

func (e *rpcError) Error() string { return e.Text }

// errorCode returns the code that describes an error, which must not be nil.
func errorCode(err error) int {
	if e, ok := errors.AsType[*rpcError](err); ok {
		return e.Code
	}
	return codeCrash
}

func hasCode(err error, code int) bool { return err != nil && errorCode(err) == code }

// replyBody returns the reply to a request, given what its handler returned.
func replyBody(request message, result fields, err error) fields {
	if err != nil {
		return fields{"type": "error", "in_reply_to": *request.Body.MsgID, "code": errorCode(err), "text": err.Error()}
	}
	body := fields{"type": request.Body.Type + "_ok", "in_reply_to": *request.Body.MsgID}
	maps.Copy(body, result)
	return body
}
