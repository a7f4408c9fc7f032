//go:build js && wasm

// Command raft-starter is the starter module for Raft: a subset of the module raft.
package main

import (
	"quorumlab/protocols/all/raftstarter"
	"quorumlab/wasm/bridge"
)

func main() { bridge.New(raftstarter.Protocols()).Serve() }
