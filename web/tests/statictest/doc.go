// Package statictest tests the output of `quorumlab export` on a plain file server, under a sub-path.
package statictest
