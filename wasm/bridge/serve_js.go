package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/serve"
)

// Serve answers the page by a bridge to those protocols.
func Serve(protocols []*engine.Protocol) { New(protocols).Serve() }

// Serve answers the page for as long as the module lives: it sets the global function quorumlab, which takes a request as
// a Uint8Array and returns the answer as one. Then it calls the global function quorumlabReady, if there is one. The heap is
// small and replay allocates in bursts: with GOGC=400 in the environment, which the worker sets, it is a fifth faster.
func (b *Bridge) Serve() { serve.Requests(b.Handle) }
