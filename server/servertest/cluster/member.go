// Package cluster runs servers in processes of their own on this machine, as `make cluster` shows them and as tests treat them
// badly: NATS servers that keep the logs of shared rooms together, and whatever uses them.
package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"github.com/nats-io/nats-server/v2/server"
)

// A Member is one NATS server of a cluster. It syncs what it keeps before it acknowledges it.
type Member struct {
	Name   string
	Dir    string   // what it keeps; its log is in a file beside it
	Addr   string   // for clients, "127.0.0.1:4222"
	Peers  string   // for the other members
	Routes []string // where it finds them
	Told   string   // what they tell each other to be its address for members; "" for Peers
}

// URL is where clients find the member.
func (m Member) URL() string { return "nats://" + m.Addr }

// Members are so many on free ports of this machine, each with a folder in dir, which know each other.
func Members(n int, dir string) (all []Member, err error) {
	addrs, err := Free(2 * n)
	if err != nil {
		return nil, err
	}
	for i := range n {
		name := fmt.Sprint("nats", i+1)
		all = append(all, Member{Name: name, Dir: filepath.Join(dir, name), Addr: addrs[2*i], Peers: addrs[2*i+1]})
	}
	for i := range all {
		for j := range all {
			if j != i {
				all[i].Routes = append(all[i].Routes, all[j].Peers)
			}
		}
	}
	return all, nil
}

// Serve runs the member in this process until ctx ends. ready is called once it listens.
func (m Member) Serve(ctx context.Context, ready func()) error {
	if err := os.MkdirAll(m.Dir, 0o700); err != nil {
		return err
	}
	o := &server.Options{
		ServerName: m.Name, NoSigs: true, LogFile: m.Dir + ".log", Logtime: true,
		JetStream: true, StoreDir: m.Dir, SyncAlways: true,
		Cluster: server.ClusterOpts{Name: "quorumlab", NoAdvertise: true, Advertise: m.Told}, // clients are told of no other member
	}
	var err error
	if o.Host, o.Port, err = split(m.Addr); err != nil {
		return err
	}
	if o.Cluster.Host, o.Cluster.Port, err = split(m.Peers); err != nil {
		return err
	}
	for _, r := range m.Routes {
		o.Routes = append(o.Routes, &url.URL{Scheme: "nats", Host: r})
	}
	s, err := server.NewServer(o)
	if err != nil {
		return err
	}
	s.ConfigureLogger()
	s.Start()
	defer s.WaitForShutdown()
	defer s.Shutdown()
	if !s.ReadyForConnections(30 * time.Second) {
		return errors.New("cluster: " + m.Name + " failed to start; see its log")
	}
	ready()
	<-ctx.Done()
	return nil
}

// Run serves the member that a text has as JSON, in a process that Start has started for it, and says when it is ready.
func Run(ctx context.Context, text string) error {
	var m Member
	if err := json.Unmarshal([]byte(text), &m); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	go func() { Orphaned(); cancel() }()
	return m.Serve(ctx, func() { fmt.Println("ready") })
}

func split(addr string) (host string, port int, err error) {
	a, err := net.ResolveTCPAddr("tcp", addr)
	if err != nil {
		return "", 0, err
	}
	return a.IP.String(), a.Port, nil
}
