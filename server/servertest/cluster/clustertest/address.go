// Package clustertest gives tests addresses for their servers.
package clustertest

import (
	"testing"

	"quorumlab/server/servertest/cluster"
)

// FreeAddress returns a local address, such as "127.0.0.1:20001", for a server that needs one before it starts, or that restarts.
// Any other server should listen on port 0.
func FreeAddress(t testing.TB) string {
	t.Helper()
	addrs, err := cluster.Free(1)
	if err != nil {
		t.Fatal(err)
	}
	return addrs[0]
}
