package raftkv

import (
	"cmp"
	"encoding/binary"
	"strconv"
	"sync"

	"github.com/hashicorp/raft"
)

// A Disk keeps values across crashes. Each Save is atomic.
type Disk interface {
	Save(key string, value []byte)
	Load(key string) []byte
}

// storage is a raft.LogStore and a raft.StableStore. An entry is in the log once the saved bounds include it.
type storage struct {
	mu   sync.Mutex // guards the log
	disk Disk
}

// bounds are the first and last index of the log, or zeros if it is empty.
type bounds struct{ first, last uint64 }

func (s *storage) bounds() bounds {
	data := s.disk.Load("bounds")
	if data == nil {
		return bounds{}
	}
	return bounds{binary.BigEndian.Uint64(data), binary.BigEndian.Uint64(data[8:])}
}

func (s *storage) setBounds(b bounds) {
	s.disk.Save("bounds", binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, b.first), b.last))
}

func logKey(index uint64) string { return "log/" + strconv.FormatUint(index, 10) }

func (s *storage) FirstIndex() (uint64, error) { return s.bounds().first, nil }
func (s *storage) LastIndex() (uint64, error)  { return s.bounds().last, nil }

func (s *storage) GetLog(index uint64, entry *raft.Log) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if b := s.bounds(); index < max(b.first, 1) || index > b.last {
		return raft.ErrLogNotFound
	}
	data := s.disk.Load(logKey(index))
	*entry = raft.Log{Index: index, Type: raft.LogType(data[0]), Term: binary.BigEndian.Uint64(data[1:]), Data: data[9:]}
	return nil
}

func (s *storage) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }

// StoreLogs saves each entry's type, term and data. This service uses no other field.
func (s *storage) StoreLogs(entries []*raft.Log) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	b := s.bounds()
	for _, entry := range entries {
		header := binary.BigEndian.AppendUint64([]byte{byte(entry.Type)}, entry.Term)
		s.disk.Save(logKey(entry.Index), append(header, entry.Data...))
		b = bounds{cmp.Or(b.first, entry.Index), max(b.last, entry.Index)}
	}
	s.setBounds(b)
	return nil
}

// DeleteRange is only called for a prefix or a suffix of the log.
func (s *storage) DeleteRange(from, to uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch b := s.bounds(); {
	case from > b.first:
		s.setBounds(bounds{b.first, from - 1})
	case to < b.last:
		s.setBounds(bounds{to + 1, b.last})
	default:
		s.setBounds(bounds{})
	}
	return nil
}

func (s *storage) Set(key, value []byte) error {
	s.disk.Save("stable/"+string(key), value)
	return nil
}

func (s *storage) Get(key []byte) ([]byte, error) { return s.disk.Load("stable/" + string(key)), nil }

func (s *storage) SetUint64(key []byte, value uint64) error {
	return s.Set(key, binary.BigEndian.AppendUint64(nil, value))
}

func (s *storage) GetUint64(key []byte) (uint64, error) {
	data, err := s.Get(key)
	if data == nil {
		return 0, err
	}
	return binary.BigEndian.Uint64(data), nil
}
