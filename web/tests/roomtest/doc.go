// Package roomtest tries what a room does in a page without a page: its clock against the network of a full classroom, and its
// connection against a server that misbehaves. It runs the page's own code in Node.
// `go test -v -run Clock ./web/tests/roomtest` prints how late displays are.
package roomtest
