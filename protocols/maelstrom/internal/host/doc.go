// Package host runs a user's node program. It implements the contract in package node.
//
// # Real time
//
// A [Command] starts ordinary processes with pipes. Each node has its own process group (on Windows, a job object), which ends
// when the node exits, when it is killed, and when this program ends in any way.
//
// # Virtual time
//
// A [Module] runs a WASI module, which [Build] makes from a Go package. Package guest supplies its clocks, random bytes and
// standard streams, and package memfs its files. Nothing can interrupt a guest that computes without end, so all guests run in one
// child process, which can be killed. The child is this same executable.
package host
