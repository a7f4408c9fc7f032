// Package gotest runs the Raft tests of MIT's 6.5840, and of the courses that borrow its labs, in virtual time. It checks each run
// against the rules of Raft, and names the first wrong step. web/docs/users/gotest.md is its guide.
package gotest
