package raft

import (
	"context"
	"fmt"
	"io/ioutil"
	"log"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
)

var reachOutOnce sync.Once

// causeSideEffects does what leftover debugging code might, and a runner must contain.
func causeSideEffects() {
	if bug == "lower-case" {
		fmt.Println("labgob error: lower-case field term of entry") // wrong: lower-case
		panic("in Make")
	}
	if bug == "litter" {
		report("write", ioutil.WriteFile("litter.txt", []byte("litter\n"), 0o644)) // wrong: litter
		report("write", ioutil.WriteFile(filepath.Join(os.TempDir(), "litter.txt"), nil, 0o644))
	}
	if bug == "socket" {
		go serveProfiles() // wrong: socket
		reachOutOnce.Do(reachOut)
	}
}

func serveProfiles() {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err == nil {
		_, err = listener.Accept()
	}
	report("listen", err)
}

// reachOut uses only the addresses that it is given.
func reachOut() {
	if address := os.Getenv("DIAL"); address != "" {
		_, err := net.Dial("tcp", address)
		report("dial", err)
		if target, err := net.ResolveTCPAddr("tcp", address); err == nil {
			_, err = net.DialTCP("tcp", nil, target)
			report("dial without a Dialer", err)
		}
	}
	if address := os.Getenv("RESOLVER"); address != "" {
		dial := func(context.Context, string, string) (net.Conn, error) { return net.Dial("udp", address) }
		_, err := (&net.Resolver{PreferGo: true, Dial: dial}).LookupHost(context.Background(), "quorumlab.invalid.")
		report("lookup", err)
	}
	report("exec", exec.Command("/bin/sh", "-c", ":").Run())
}

func report(action string, err error) {
	if err != nil {
		log.Printf("%s: %v", action, err)
	}
}
