package filestore

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	"github.com/nats-io/nats-server/v2/server"
)

// A Stream describes one of the store's streams.
type Stream struct {
	Name      string
	Documents bool // only the last message of each subject counts; otherwise each subject is a log
	Optional  bool // a directory from a release without an inventory may lack it
	Recent    bool // such a release never has it

	// Lists reports whether the inventory lists a subject, or any that a filter matches.
	Lists func(subject string) bool
}

// Paths are relative to the data directory, with forward slashes.
const (
	streamsDir    = "jetstream/$G/streams"
	inventoryFile = "inventory"
	// damagedDir has a folder for each repair that found damage.
	damagedDir = "damaged"
)

func (s Stream) dir() string            { return streamsDir + "/" + s.Name }
func (s Stream) metaFile() string       { return s.dir() + "/meta.inf" }
func (s Stream) metaSumFile() string    { return s.dir() + "/meta.sum" }
func (s Stream) indexFile() string      { return s.dir() + "/msgs/index.db" }
func (s Stream) blockFile(n int) string { return fmt.Sprintf("%s/msgs/%d.blk", s.dir(), n) }

func (s Stream) metaSum(meta []byte) []byte {
	return hex.AppendEncode(nil, newChecksummer(s.Name).of(meta))
}

// checkMeta reports whether a stream's configuration is intact, and whether it makes messages expire.
func (s Stream) checkMeta(meta, sum []byte) (intact, expires bool) {
	var info server.FileStreamInfo
	intact = bytes.Equal(s.metaSum(meta), sum) && json.Unmarshal(meta, &info) == nil
	return intact, info.MaxAge != 0
}

// safeMeta returns a configuration under which NATS recovers every message. The journal sets the rest once the server runs.
func (s Stream) safeMeta() ([]byte, error) {
	config := server.StreamConfig{Name: s.Name, Storage: server.FileStorage, Replicas: 1, Discard: server.DiscardNew}
	if s.Documents {
		config.MaxMsgsPer = 1
	}
	return json.Marshal(server.FileStreamInfo{Created: time.Now().UTC(), StreamConfig: config})
}

// indexIsCurrent reports whether NATS will use an index. It ends with the checksum of the stream's last record, and then its own.
func (s Stream) indexIsCurrent(index, lastBlock []byte) bool {
	if len(index) < 2*checksumBytes {
		return false
	}
	body, sum := index[:len(index)-checksumBytes], index[len(index)-checksumBytes:]
	return bytes.Equal(newChecksummer(s.Name).of(body), sum) && bytes.HasSuffix(lastBlock, body[len(body)-checksumBytes:])
}
