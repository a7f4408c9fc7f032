package labrpc

import (
	"math/rand"
	"sync"
	"time"
)

// A Network joins client ends to servers. It starts out reliable.
type Network struct {
	requests chan request
	closed   chan struct{}

	mu         sync.Mutex
	targets    map[interface{}]interface{} // server names, by end name
	enabled    map[interface{}]bool        // by end name
	servers    map[interface{}]*Server     // by server name
	unreliable bool
	holdsBack  bool
}

func MakeNetwork() *Network {
	rn := &Network{
		requests: make(chan request),
		closed:   make(chan struct{}),
		targets:  map[interface{}]interface{}{},
		enabled:  map[interface{}]bool{},
		servers:  map[interface{}]*Server{},
	}
	go func() {
		for {
			select {
			case req := <-rn.requests:
				go rn.processReq(req)
			case <-rn.closed:
				return
			}
		}
	}()
	return rn
}

// Close makes all later calls fail.
func (rn *Network) Close() { close(rn.closed) }

// MakeEnd returns an end that is neither connected nor enabled.
func (rn *Network) MakeEnd(endname interface{}) *ClientEnd {
	return &ClientEnd{endname: endname, network: rn}
}

func (rn *Network) Connect(endname interface{}, servername interface{}) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	rn.targets[endname] = servername
}

func (rn *Network) Enable(endname interface{}, enabled bool) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	rn.enabled[endname] = enabled
}

func (rn *Network) AddServer(servername interface{}, server *Server) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	rn.servers[servername] = server
}

func (rn *Network) DeleteServer(servername interface{}) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	delete(rn.servers, servername)
}

// SetFaults says whether messages are lost and delayed, and whether replies are held back for up to 2 s.
func (rn *Network) SetFaults(unreliable, holdsBack bool) {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	rn.unreliable, rn.holdsBack = unreliable, holdsBack
}

func (rn *Network) submit(req request) response {
	select {
	case rn.requests <- req:
		return <-req.replyCh
	case <-rn.closed:
		return response{}
	}
}

func (rn *Network) processReq(req request) {
	rn.mu.Lock()
	unreliable, holdsBack := rn.unreliable, rn.holdsBack
	rn.mu.Unlock()

	if unreliable {
		sleepUpTo(40 * time.Millisecond)
	}
	server := rn.route(req.endname)
	if server == nil || unreliable && oneIn(12) {
		sleepUpTo(200 * time.Millisecond)
		req.replyCh <- response{}
		return
	}
	res := server.serve(req)
	// A server that was deleted meanwhile may have saved its state too late, so its reply must not count.
	if rn.route(req.endname) != server || unreliable && oneIn(12) {
		req.replyCh <- response{}
		return
	}
	if holdsBack && oneIn(2) {
		sleepUpTo(2 * time.Second)
	} else if unreliable {
		sleepUpTo(20 * time.Millisecond)
	}
	req.replyCh <- res
}

// route returns the server that an end reaches now, or nil.
func (rn *Network) route(endname interface{}) *Server {
	rn.mu.Lock()
	defer rn.mu.Unlock()
	if !rn.enabled[endname] {
		return nil
	}
	return rn.servers[rn.targets[endname]]
}

func oneIn(n int) bool { return rand.Intn(n) == 0 }

func sleepUpTo(limit time.Duration) { time.Sleep(time.Duration(rand.Int63n(int64(limit)))) }
