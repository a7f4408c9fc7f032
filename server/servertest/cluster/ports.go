package cluster

import (
	"fmt"
	"math/rand/v2"
	"net"
	"sync/atomic"
)

// Free uses ports below the ephemeral range, which by default starts at 32768 on Linux and at 49152 on macOS and Windows. The system can
// give an ephemeral port to any listener or outgoing connection before its server starts, or while that server is down.
const (
	firstPort = 20000
	portCount = 12000
)

// Each process starts at a random port and counts up from it, so it doesn't hand out a port whose server has yet to start.
var (
	portOffset = rand.Int64N(portCount)
	portsTried atomic.Int64
)

// Free returns n local addresses at which nothing listens. They are for servers that need an address before they start, or that restart.
func Free(n int) (addrs []string, err error) {
	for failures := 0; len(addrs) < n; {
		addr := fmt.Sprint("127.0.0.1:", firstPort+(portOffset+portsTried.Add(1))%portCount)
		l, err := net.Listen("tcp", addr)
		if err == nil {
			addrs, err = append(addrs, addr), l.Close()
		} else if failures++; failures < 100 {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("cluster: finding a free port: %w", err)
		}
	}
	return addrs, nil
}
