// Package roomtest runs a room's pages in Node, without a browser: their clock against the network of a full classroom, their
// connection against a server that misbehaves, and which run and moment their figures show.
// `go test -v -run Clock ./web/tests/roomtest` prints how late displays are.
package roomtest
