package zookeeper

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/realtest/internal/runner"
)

const (
	clientPort   = 2181
	quorumPort   = 2888
	electionPort = 3888
	// askTimeout is how long the observer waits for a server.
	askTimeout = 2 * time.Second
	// leaderMode is what srvr reports on a leader that a quorum has synchronized with.
	leaderMode = "leader"
)

// configuration is zoo.cfg without the servers. With standaloneEnabled, an ensemble of one would not run Zab.
const configuration = `tickTime=%d
initLimit=%d
syncLimit=%d
dataDir=%s
clientPort=%d
maxClientCnxns=0
standaloneEnabled=false
admin.enableServer=false
4lw.commands.whitelist=srvr,dump
forceSync=no
preAllocSize=64
`

func (d *driver) startServer(n *runner.Node) error {
	p := d.params()
	config := fmt.Sprintf(configuration, d.run.Wall(p.Tick).Milliseconds(), p.InitLimit, p.SyncLimit, n.Dir(), clientPort)
	for _, server := range d.run.Nodes(fleet.Server) {
		config += fmt.Sprintf("server.%s=%s:%d\n", myID(server), server.Addr(quorumPort), electionPort)
	}
	if err := errors.Join(os.WriteFile(n.Dir("zoo.cfg"), []byte(config), 0o600), os.WriteFile(n.Dir("myid"), []byte(myID(n)), 0o600)); err != nil {
		return err
	}
	// The hosts have no name server, and ZooKeeper would wait for one when it looks up a peer's name.
	if err := os.WriteFile(n.Dir("hosts"), nil, 0o600); err != nil {
		return err
	}
	java, classPath, _ := strings.Cut(d.run.Installation.Path, ":")
	return n.Start(nil, java, "-Xms8m", "-Xmx64m", "-Xmn4m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
		"-Djava.net.preferIPv4Stack=true", "-Djdk.net.hosts.file="+n.Dir("hosts"),
		"-Dzookeeper.jmx.log4j.disable=true", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-Dorg.slf4j.simpleLogger.showDateTime=true",
		"-cp", classPath, "org.apache.zookeeper.server.quorum.QuorumPeerMain", n.Dir("zoo.cfg"))
}

// myID returns a server's permanent ID in the ensemble.
func myID(n *runner.Node) string { return n.Host.Name[1:] }

// ask sends a server a four-letter command.
func (d *driver) ask(n *runner.Node, word string) (string, error) {
	ctx, cancel := context.WithTimeout(d.run.Observer.Context(), askTimeout)
	defer cancel()
	conn, err := d.run.Observer.Dialer()(ctx, "tcp", n.Addr(clientPort))
	if err != nil {
		return "", err
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	if _, err := io.WriteString(conn, word); err != nil {
		return "", err
	}
	response, err := io.ReadAll(conn)
	return string(response), err
}

// mode returns "leader" or "follower", or "" for a server that is not serving clients.
func (d *driver) mode(n *runner.Node) (string, error) {
	response, err := d.ask(n, "srvr")
	_, rest, _ := strings.Cut(response, "Mode: ")
	mode, _, _ := strings.Cut(rest, "\n")
	return mode, err
}

// Up waits for a restarted server's election port, which is the last that it opens.
func (d *driver) Up(n *runner.Node) error {
	if n.ID().Letter() != fleet.Server {
		return nil
	}
	conn, err := d.run.Observer.Dialer()(d.run.Observer.Context(), "tcp", n.Addr(electionPort))
	if err != nil {
		return err
	}
	return conn.Close()
}

func (d *driver) Leader() *runner.Node {
	for _, n := range d.run.Nodes(fleet.Server) {
		if !n.Running() {
			continue
		}
		if mode, _ := d.mode(n); mode == leaderMode { // a server that does not respond has no mode
			return n
		}
	}
	return nil
}

// anyServer reports whether the mode of the named server, or of any server if name is empty, meets a condition.
func (d *driver) anyServer(name string, meets func(mode string) bool) (v int64, err error) {
	for _, n := range d.run.Nodes(fleet.Server) {
		if !runner.Selects(name, n) || !n.Up() {
			continue
		}
		if !n.Running() { // a paused server can't be asked
			err = runner.ErrUnobserved
			continue
		}
		mode, askErr := d.mode(n)
		if askErr != nil {
			return 0, askErr
		}
		if meets(mode) {
			return 1, nil
		}
	}
	return 0, err
}

var sessionPattern = regexp.MustCompile(`(?m)^\t0x([0-9a-f]+)$`)

// sessionIDs returns the sessions in the leader's expiry queue. There are none without a leader.
func (d *driver) sessionIDs() (ids []int64, err error) {
	leader := d.Leader()
	if leader == nil {
		return nil, nil
	}
	dump, err := d.ask(leader, "dump")
	if err != nil {
		return nil, err
	}
	queue, _, complete := strings.Cut(dump, "ephemeral nodes dump:")
	if !complete {
		return nil, fmt.Errorf("unexpected response to dump: %q", dump)
	}
	for _, match := range sessionPattern.FindAllStringSubmatch(queue, -1) {
		id, err := strconv.ParseUint(match[1], 16, 64)
		if err != nil {
			return nil, err
		}
		ids = append(ids, int64(id))
	}
	return ids, nil
}

// countSessions counts the sessions of this run's instances and callers.
func (d *driver) countSessions() (count int64, err error) {
	ids, err := d.sessionIDs()
	for _, id := range ids {
		count += runner.Bool(!d.isShell(id) && !slices.Contains(d.earlier, id))
	}
	return count, err
}
