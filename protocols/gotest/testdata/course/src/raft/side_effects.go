package raft

import (
	"io/ioutil"
	"log"
	"net"
	"net/http"
	"os/exec"
	"sync"
)

var reachOutOnce sync.Once

// causeSideEffects does what leftover debugging code might, and a runner must contain.
func causeSideEffects() {
	if bug == "litter" {
		report("write", ioutil.WriteFile("litter.txt", []byte("litter\n"), 0o644)) // wrong: litter
	}
	if bug == "socket" {
		go func() {
			report("listen", http.ListenAndServe("localhost:0", nil)) // wrong: socket
		}()
		reachOutOnce.Do(reachOut)
	}
}

func reachOut() {
	conn, err := net.Dial("tcp", "127.0.0.1:9")
	report("dial", err)
	if err == nil {
		conn.Close()
	}
	_, err = net.LookupHost("quorumlab.invalid")
	report("lookup", err)
	report("exec", exec.Command("/bin/true").Run())
}

func report(action string, err error) {
	if err != nil {
		log.Printf("%s: %v", action, err)
	}
}
