// Raftd runs one Raft server for the tests of package daemons.
package main

import (
	"log"
	"net"
	"os"
	"strconv"
	"sync"

	"course/daemons"
	"course/labrpc"
	"course/raft"
)

type daemon struct {
	ready     chan struct{} // closed once rf and server are set
	persister *raft.Persister
	rf        *raft.Raft
	server    *labrpc.Server

	mu      sync.Mutex
	applied []int
}

func main() {
	args := os.Args
	if len(args) < 4 {
		log.Fatal("usage: raftd SOCKET ME ENDNAME...")
	}
	me, err := strconv.Atoi(args[2])
	if err != nil {
		log.Fatal(err)
	}
	conn, err := net.Dial("unix", args[1])
	if err != nil {
		log.Fatal(err)
	}
	d := &daemon{ready: make(chan struct{}), persister: &raft.Persister{}}
	link := daemons.NewLink(conn, d.handle)
	data, ok := link.Call("", "Disk", nil)
	if !ok {
		log.Fatal("raftd: the tester is gone")
	}
	var disk daemons.Disk
	labrpc.Decode(data, &disk)
	d.persister.Save(disk.State, disk.Snapshot)

	applyCh := make(chan raft.ApplyMsg)
	d.rf = raft.Make(makePeers(link, args[3:]), me, d.persister, applyCh)
	d.server = labrpc.MakeServer(d.rf)
	close(d.ready)
	go d.consume(applyCh)
	<-link.Closed
}

func makePeers(link *daemons.Link, endnames []string) (peers []*labrpc.ClientEnd) {
	network := labrpc.MakeNetwork()
	for _, name := range endnames {
		end := network.MakeEnd(name)
		end.SetCall(func(svcMeth string, args []byte) ([]byte, bool) { return link.Call(name, svcMeth, args) })
		peers = append(peers, end)
	}
	return peers
}

func (d *daemon) consume(applyCh chan raft.ApplyMsg) {
	for msg := range applyCh {
		d.mu.Lock()
		d.applied = append(d.applied, msg.Command.(int))
		d.mu.Unlock()
	}
}

func (d *daemon) handle(_, method string, body []byte) ([]byte, bool) {
	<-d.ready
	switch method {
	case "Start":
		var command int
		labrpc.Decode(body, &command)
		index, _, _ := d.rf.Start(command)
		return labrpc.Encode(index), true
	case "Status":
		term, leads := d.rf.GetState()
		d.mu.Lock()
		defer d.mu.Unlock()
		return labrpc.Encode(daemons.Status{Term: term, Leads: leads, Applied: d.applied}), true
	case "Disk":
		saved := d.persister.Copy()
		return labrpc.Encode(daemons.Disk{State: saved.ReadRaftState(), Snapshot: saved.ReadSnapshot()}), true
	}
	return d.server.Serve(method, body)
}
