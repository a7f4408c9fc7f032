package cluster

import (
	"fmt"
	"net"
	"net/netip"
	"testing"
)

func TestFreePortsAreDistinctUnusedAndNotEphemeral(t *testing.T) {
	next := fmt.Sprint("127.0.0.1:", firstPort+(portOffset+portsTried.Load()+1)%portCount)
	if taken, err := net.Listen("tcp", next); err == nil { // otherwise something else has it
		defer func() { _ = taken.Close() }()
	}
	seen := map[string]bool{next: true}
	for range 3 {
		addrs, err := Free(2)
		if err != nil || len(addrs) != 2 {
			t.Fatalf("got %v, %v", addrs, err)
		}
		for _, addr := range addrs {
			if seen[addr] || netip.MustParseAddrPort(addr).Port() >= 32768 {
				t.Errorf("got %s, which is ephemeral or one of %v", addr, seen)
			}
			seen[addr] = true
		}
	}
}
