package journal

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/server/internal/storage/filestore"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const (
	startTime   = 30 * time.Second // for a server to read what it has stored
	syncTime    = time.Minute      // for the disk to finish one write
	restartTime = 5 * time.Second  // between two restarts that the journal decides on

	// storeMax turns off NATS's own limit, which it would fix at startup from the space that is free then. See [Journal.Space].
	storeMax = 1 << 60
)

// embedded is the server inside this process. One that could not write, as on a full disk, writes no more for as long as it
// runs, whatever the disk has by then: another has to take its place, on the same files.
type embedded struct {
	dir  string
	log  *slog.Logger
	ctx  context.Context // the journal's
	lock *os.File        // the journal's, in dir

	// Lock in this order.
	restarting sync.Mutex   // held while the server stops or starts
	changing   sync.RWMutex // shared by the writes and purges in flight, until the inventory has them
	mu         sync.Mutex   // guards the next four fields

	server  *server.Server  // nil while none runs
	running context.Context // ends when that server stops
	halt    context.CancelFunc
	refusal error // why the last restart failed, if it did

	inventory atomic.Pointer[filestore.Inventory] // never nil after the first start
	behind    atomic.Bool                         // the inventory's file could not be written
	failed    atomic.Bool                         // it writes no more
	suspect   atomic.Bool                         // it has failed to read something that it should have
	repairs   atomic.Int64                        // starts that found damage
}

var errNoServer = errors.New("the log store is restarting")

// start repairs the files, and runs a server that listens nowhere and syncs each message before it acknowledges it.
func (m *embedded) start(acceptLoss bool) error {
	if !isInPlace(m.lock) {
		return fmt.Errorf("%w: %s was moved or deleted while the server was running. Stop the server, and put the directory back or restore a backup",
			ErrUnusable, m.dir)
	}
	store, err := filestore.Repair(m.dir, storedStreams(), acceptLoss)
	if err != nil {
		return err
	}
	if !store.IsNew() {
		defer debug.FreeOSMemory() // every block is read twice, into buffers that an idle server would hold for minutes
	}
	logRepair(m.log, store)
	if !store.Sound() {
		m.repairs.Add(1)
	}
	s, err := server.NewServer(&server.Options{
		ServerName:        "quorumlab",
		DontListen:        true,
		JetStream:         true,
		JetStreamMaxStore: storeMax,
		StoreDir:          m.dir,
		SyncAlways:        true,
		NoSigs:            true,
	})
	if err != nil {
		return err
	}
	m.failed.Store(false)
	m.suspect.Store(false)
	s.SetLoggerV2(serverLog{m}, false, false, false)
	s.Start()
	inventory, err := m.takeInventory(s, store)
	if err != nil {
		s.Shutdown()
		s.WaitForShutdown()
		return err
	}
	m.noteInventory(inventory.Maintain())
	m.inventory.Store(inventory)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.server = s
	m.running, m.halt = context.WithCancel(m.ctx)
	return nil
}

// takeInventory fails unless a server has recovered every stream. Creating a stream over one that it has skipped could delete its files.
func (m *embedded) takeInventory(s *server.Server, store *filestore.Store) (*filestore.Inventory, error) {
	if !s.ReadyForConnections(startTime) || !s.JetStreamEnabled() {
		return nil, fmt.Errorf("the log store in %s failed to start; see the server log", m.dir)
	}
	conn, err := nats.Connect("", nats.InProcessServer(s), nats.Timeout(startTime))
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(m.ctx, startTime)
	defer cancel()
	return store.Inventory(func(stream string) (map[string]uint64, error) { return subjectsOf(ctx, js, stream, ">") })
}

// noteInventory logs the first of a series of failures to write the inventory. The store works without it.
func (m *embedded) noteInventory(err error) {
	if err != nil && !m.behind.Swap(true) {
		m.log.Warn("journal: failed to update the inventory, retrying", slog.Any("error", err))
	}
}

// change runs a write or a purge, with a context that lasts until the server stops.
func (m *embedded) change(do func(context.Context, *filestore.Inventory) error) error {
	m.changing.RLock()
	defer m.changing.RUnlock()
	m.mu.Lock()
	s, running := m.server, m.running
	m.mu.Unlock()
	if m.ctx.Err() != nil {
		return nats.ErrConnectionClosed
	}
	if s == nil || m.failed.Load() {
		return errNoServer
	}
	ctx, cancel := context.WithTimeout(running, syncTime)
	defer cancel()
	return do(ctx, m.inventory.Load())
}

// stop stops the server, if one runs. The caller holds restarting.
func (m *embedded) stop() {
	m.mu.Lock()
	s, halt := m.server, m.halt
	m.server = nil
	m.mu.Unlock()
	if s == nil {
		return
	}
	halt()
	m.changing.Lock()
	defer m.changing.Unlock()
	s.Shutdown()
	s.WaitForShutdown()
	m.inventory.Load().Close()
}

func (m *embedded) close() {
	m.restarting.Lock()
	defer m.restarting.Unlock()
	m.stop()
}

func (m *embedded) restart(acceptLoss bool) error {
	m.restarting.Lock()
	defer m.restarting.Unlock()
	if m.ctx.Err() != nil {
		return ErrClosed
	}
	m.stop()
	err := m.start(acceptLoss)
	if err != nil {
		m.failed.Store(true)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.refusal = err
	return err
}

// health returns why the server takes no writes, or nil.
func (m *embedded) health() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	switch {
	case errors.Is(m.refusal, ErrUnusable):
		return ErrUnusable
	case m.failed.Load():
		return ErrAway
	}
	return nil
}

func (m *embedded) maintainInventory() {
	m.restarting.Lock()
	defer m.restarting.Unlock()
	if m.failed.Load() {
		return
	}
	err := m.inventory.Load().Maintain()
	m.noteInventory(err)
	m.behind.Store(err != nil)
}

// InProcessConn connects to the server that runs now.
func (m *embedded) InProcessConn() (net.Conn, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.server == nil {
		return nil, errNoServer
	}
	return m.server.InProcessConn()
}

// mend restarts the embedded server after a read or write failure, once the disk has space. What was acknowledged is on
// the disk; what was not is sent again under its old id, and so is saved once.
func (j *Journal) mend() {
	m := j.server
	var restarted time.Time
	for pause(j.ctx, time.Second) == nil {
		if bytes, known := j.Free(); known && bytes < floorBytes {
			continue
		}
		m.maintainInventory()
		broken := m.failed.Load() || m.suspect.Load() || !isInPlace(m.lock)
		if !broken || time.Since(restarted) < restartTime {
			continue
		}
		m.log.Warn("journal: restarting the log store after a read or write error")
		if err := j.Repair(j.ctx, false); err != nil && j.ctx.Err() == nil {
			m.log.Error("journal: failed to restart the log store", slog.Any("error", err))
		}
		restarted = time.Now()
	}
}

// A serverLog passes on what an operator should know. What the server merely notes is for those who look for it.
type serverLog struct{ of *embedded }

func (l serverLog) Fatalf(format string, v ...any) {
	l.of.log.Error("nats: " + fmt.Sprintf(format, v...))
}

// Errorf also hears of what the server tells nobody else: that a file is lost to it, or that it stores nothing any more.
func (l serverLog) Errorf(format string, v ...any) {
	text := fmt.Sprintf(format, v...)
	if strings.Contains(text, "Critical write error") || strings.Contains(text, "will be DISABLED") {
		l.of.failed.Store(true)
	}
	l.of.log.Error("nats: " + text)
}

func (l serverLog) Warnf(format string, v ...any) {
	l.of.log.Warn("nats: " + fmt.Sprintf(format, v...))
}

func (l serverLog) Noticef(format string, v ...any) {
	l.of.log.Debug("nats: " + fmt.Sprintf(format, v...))
}
func (l serverLog) Debugf(string, ...any) {}
func (l serverLog) Tracef(string, ...any) {}
