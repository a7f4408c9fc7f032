package main

import (
	"cmp"
	"sync"
	"time"
)

const callTimeout = time.Second

// call adds a msg_id to a request, sends it, and waits for the reply. Other handlers run meanwhile. An error reply and a
// timeout are both returned as an [rpcError].
func (n *node) call(dest string, request fields) (message, error) {
	n.lastMsgID++
	id := n.lastMsgID
	replies := make(chan message, 1)
	n.calls[id] = replies
	request["msg_id"] = id
	n.send(dest, request)

	n.turn.Unlock()
	reply, err := awaitReply(dest, replies)
	n.turn.Lock()

	delete(n.calls, id)
	return reply, err
}

func awaitReply(dest string, replies <-chan message) (message, error) {
	timeout := time.NewTimer(callTimeout)
	defer timeout.Stop()
	select {
	case <-timeout.C:
		return message{}, &rpcError{Code: codeTimeout, Text: dest + " did not reply in " + callTimeout.String()}
	case reply := <-replies:
		if reply.Body.Type != "error" {
			return reply, nil
		}
		failure, err := decode[rpcError](reply)
		if err != nil {
			return message{}, err
		}
		return message{}, &failure
	}
}

// deliverReply passes a reply to its call, unless the call has timed out.
func (n *node) deliverReply(reply message) {
	id := *reply.Body.InReplyTo
	if replies, waiting := n.calls[id]; waiting {
		delete(n.calls, id)
		replies <- reply
	}
}

// forEach runs f for all keys at once, so that their calls overlap. It waits for them all, and returns the first error.
func (n *node) forEach(keys []string, f func(key string) error) error {
	var running sync.WaitGroup
	var first error
	for _, key := range keys {
		running.Go(func() {
			n.turn.Lock()
			defer n.turn.Unlock()
			err := f(key)
			first = cmp.Or(first, err)
		})
	}
	n.turn.Unlock()
	running.Wait()
	n.turn.Lock()
	return first
}
