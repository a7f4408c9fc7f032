// Package gotest runs the Raft tests of MIT's 6.5840, and of the courses that borrow its labs, in virtual time. It checks each run
// against the rules of Raft, and names the first wrong step. web/docs/users/gotest.md is its guide.
//
// The checkout is built once, under an overlay (internal/checkout) that gives it a seeded runtime (internal/seeded) and calls of hooks
// (internal/instrument, internal/guest). Each test and seed then runs in a new process, which writes what happens to a file of events.
// internal/check reads those, and for a run that is reported, internal/tracer turns them into a recording. So no run is made twice.
package gotest
