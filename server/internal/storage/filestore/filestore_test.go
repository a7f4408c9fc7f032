package filestore

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

var docs = Stream{Name: "DOCS", Documents: true, Lists: func(string) bool { return true }}

// A bench is a directory on which the real NATS server is started and stopped.
type bench struct {
	*testing.T
	dir       string
	js        jetstream.JetStream
	stream    jetstream.Stream
	inventory *Inventory // nil for a start without a repair, as in earlier releases
	stop      func()
}

func (b *bench) must(err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

func newBench(t *testing.T) *bench {
	t.Parallel()
	return &bench{T: t, dir: t.TempDir()}
}

func (b *bench) startNATS(maxAge time.Duration) {
	s, err := server.NewServer(&server.Options{DontListen: true, JetStream: true, StoreDir: b.dir, NoSigs: true})
	b.must(err)
	s.Start()
	conn, err := nats.Connect("", nats.InProcessServer(s), nats.Timeout(time.Minute))
	b.must(err)
	b.stop = func() { conn.Close(); s.Shutdown(); s.WaitForShutdown() }
	b.Cleanup(b.stop)
	b.js, err = jetstream.New(conn, jetstream.WithDefaultTimeout(time.Minute))
	b.must(err)
	config := jetstream.StreamConfig{Name: docs.Name, Subjects: []string{"doc.>"}, MaxMsgsPerSubject: 1, MaxAge: maxAge}
	b.stream, err = b.js.CreateOrUpdateStream(b.Context(), config)
	b.must(err)
}

func (b *bench) start() Report {
	store, err := Repair(b.dir, []Stream{docs}, false)
	b.must(err)
	b.startNATS(0)
	b.inventory, err = store.Inventory(func(string) (map[string]uint64, error) { return b.subjects(), nil })
	b.must(err)
	b.must(b.inventory.Maintain())
	b.Cleanup(b.inventory.Close)
	return store.Report
}

// crash leaves the files as a kill does, without a current index.
func (b *bench) crash() {
	b.stop()
	b.must(os.RemoveAll(filepath.Join(b.dir, docs.indexFile())))
}

func (b *bench) subjects() map[string]uint64 {
	info, err := b.stream.Info(b.Context(), jetstream.WithSubjectFilter(">"))
	b.must(err)
	return info.State.Subjects
}

func (b *bench) put(subject, text string, options ...jetstream.PublishOpt) {
	ack, err := b.js.Publish(b.Context(), subject, []byte(text), options...)
	b.must(err)
	if b.inventory != nil {
		b.must(b.inventory.Stored(docs.Name, subject, ack.Sequence, []byte(text), false))
	}
}

// fill overwrites one document, and overwrites and purges another.
func (b *bench) fill() (want map[string]string) {
	b.put("doc.a", "old")
	b.put("doc.gone", "first")
	b.put("doc.b", "with a header", jetstream.WithMsgID("id"))
	b.put("doc.gone", "second")
	if b.inventory != nil {
		b.must(b.inventory.Purging(docs.Name, "doc.gone", 4))
	}
	b.must(b.stream.Purge(b.Context(), jetstream.WithPurgeSubject("doc.gone")))
	b.put("doc.a", "new")
	return map[string]string{"doc.a": "new", "doc.b": "with a header"}
}

func (b *bench) has(want map[string]string) {
	b.Helper()
	got := map[string]string{}
	for subject := range b.subjects() {
		m, err := b.stream.GetLastMsgForSubject(b.Context(), subject)
		b.must(err)
		got[subject] = string(m.Data)
	}
	if !maps.Equal(got, want) {
		b.Fatalf("NATS has %.40q, want %.40q", got, want)
	}
}

func (b *bench) read(name string) []byte {
	data, err := os.ReadFile(filepath.Join(b.dir, name))
	b.must(err)
	return data
}

func (b *bench) write(name string, data []byte) {
	b.must(os.WriteFile(filepath.Join(b.dir, name), data, 0o600))
}

func TestEachWrongByteCostsAtMostItsOwnRecord(t *testing.T) {
	b := newBench(t)
	b.start()
	b.fill()
	b.stop()
	block, c := b.read(docs.blockFile(1)), blockChecksummer(docs.Name, 1)
	want, gaps := c.split(block)
	if len(want) != 6 || len(gaps) > 0 || !bytes.Equal(c.encode(want), block) {
		t.Fatalf("NATS's block is read as %+v with the gaps %+v; has its format changed?", want, gaps)
	}
	if index := b.read(docs.indexFile()); !docs.indexIsCurrent(index, block) || docs.indexIsCurrent(index, c.encode(want[:5])) {
		t.Error("NATS's index is not recognized")
	}
	for n := range 256 * len(block) {
		damaged := bytes.Clone(block)
		damaged[n/256] ^= byte(n)
		got, _ := c.split(damaged)
		intact := slices.DeleteFunc(got, func(r record) bool { return !bytes.Contains(block, c.encode([]record{r})) })
		if len(intact) < len(want)-1 {
			t.Errorf("flipping %#x in byte %d leaves %d of %d records", byte(n), n/256, len(intact), len(want))
		}
	}
}

func TestNATSRecoversEveryDocumentAfterARepair(t *testing.T) {
	for name, harm := range map[string]func(block []byte, at int) []byte{
		"flipped": func(block []byte, at int) []byte { block[at] ^= 1 << (at % 8); return block },
		"cut off": func(block []byte, at int) []byte { return block[:at] },
		"zeroed":  func(block []byte, at int) []byte { clear(block[at:min(at+60, len(block))]); return block },
	} {
		for at := 0; at < 260; at += 20 {
			t.Run(fmt.Sprint(name, " at ", at), func(t *testing.T) {
				b := newBench(t)
				b.start()
				want := b.fill()
				b.crash()
				damaged := harm(b.read(docs.blockFile(1)), at)
				b.write(docs.blockFile(1), damaged)
				report := b.start()
				if report.Sound() || len(report.Lost) > 0 {
					t.Errorf("the report is %+v", report)
				}
				for _, d := range report.Damage {
					saved, _ := os.ReadFile(filepath.Join(report.Saved, fmt.Sprint("DOCS-msgs-1.blk.at-", d.Offset)))
					if !bytes.Equal(saved, damaged[d.Offset:d.Offset+d.Size]) {
						t.Errorf("the bytes at %d were not saved", d.Offset)
					}
				}
				b.has(want)
				want["doc.gone"] = "written again"
				b.put("doc.gone", "written again")
				b.crash()
				if report := b.start(); !report.Sound() {
					t.Errorf("the next start reports %+v", report)
				}
				b.has(want)
			})
		}
	}
}

func TestALostDocumentStaysLostUntilItIsWrittenAgain(t *testing.T) {
	b := newBench(t)
	b.start()
	b.put("doc.large", string(make([]byte, copyMax+1)))
	b.crash()
	b.must(os.RemoveAll(filepath.Join(b.dir, "jetstream")))
	if _, err := Repair(b.dir, []Stream{docs}, false); !errors.Is(err, ErrUnusable) {
		t.Fatalf("a missing stream: %v", err)
	}
	store, err := Repair(b.dir, []Stream{docs}, true)
	if err != nil || !slices.Equal(store.Lost, []string{"doc.large"}) {
		t.Fatalf("accepting the loss: %+v, %v", store, err)
	}
	for range 2 {
		b.start()
		if !b.inventory.Lost(docs.Name, "doc.*") {
			t.Error("the loss is forgotten")
		}
		b.crash()
	}
	b.start()
	b.put("doc.large", "again")
	if b.inventory.Lost(docs.Name, "doc.*") {
		t.Error("the document is still lost")
	}
}

func TestAnEarlierReleasesStoreNeitherExpiresNorRevives(t *testing.T) {
	b := newBench(t)
	b.startNATS(90 * 24 * time.Hour)
	want := b.fill()
	b.crash()
	c := blockChecksummer(docs.Name, 1)
	records, _ := c.split(b.read(docs.blockFile(1)))
	for i := range records {
		records[i].time -= uint64(365 * 24 * time.Hour)
	}
	b.write(docs.blockFile(1), c.encode(records))
	if report := b.start(); !report.Sound() || !report.NoInventory {
		t.Errorf("the report is %+v", report)
	}
	b.has(want)
}

func TestAnUnfinishedWriteIsNoLossAndItsTextIsNotReadAsRecords(t *testing.T) {
	b := newBench(t)
	b.start()
	want := b.fill()
	b.crash()
	c := blockChecksummer(docs.Name, 1)
	inner := c.encode([]record{{seq: 6, time: 1, subject: "doc.a", data: []byte("from a user's text")}})
	outer := c.encode([]record{{seq: 6, time: 1, subject: "doc.c", data: inner}})
	b.write(docs.blockFile(1), append(b.read(docs.blockFile(1)), outer[:len(outer)-3]...))
	if report := b.start(); !report.Sound() || len(report.Damage) != 1 {
		t.Errorf("the report is %+v", report)
	}
	b.has(want)
}

func TestASnapshotIgnoresLaterWrites(t *testing.T) {
	b := newBench(t)
	b.start()
	b.fill()
	snapshot, err := Take(b.dir, []Stream{docs})
	b.must(err)
	defer snapshot.Close()
	var before, after bytes.Buffer
	b.must(snapshot.WriteArchive(&before))
	b.put("doc.a", "later")
	b.must(b.stream.Purge(b.Context(), jetstream.WithPurgeSubject("doc.*"))) // which removes the block
	b.must(snapshot.WriteArchive(&after))
	if !bytes.Equal(before.Bytes(), after.Bytes()) {
		t.Error("the archive has changed")
	}
}

func TestTheInventoryStaysSmall(t *testing.T) {
	b := newBench(t)
	b.start()
	b.must(b.inventory.Purging(docs.Name, "doc.*", 2))
	b.must(b.inventory.Stored(docs.Name, "doc.overtaken", 2, nil, false))
	for seq := range uint64(2 * appendedMin) {
		b.must(b.inventory.Stored(docs.Name, "doc.a", 3+seq, nil, false))
	}
	b.must(b.inventory.Maintain())
	file := b.read(inventoryFile)
	read, gaps := parseInventory(file, []Stream{docs})
	if bytes.Count(file, []byte("\n")) != 2 || len(gaps) > 0 || !read.Expects(docs.Name, "doc.a") {
		t.Errorf("the file is %.500s", file)
	}
}
