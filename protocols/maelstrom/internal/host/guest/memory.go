package guest

import (
	"encoding/binary"
	"fmt"

	"github.com/tetratelabs/wazero/experimental"
)

const (
	pageSize         = 64 << 10
	guestMemoryLimit = 512 << 20
	totalMemoryLimit = 2 << 30 // of all guests, so that many nodes with a leak don't exhaust the machine
)

// A linearMemory is a guest's memory, and its allocator. Where the system allows, it is a mapping outside Go's heap: growing then
// copies nothing, untouched pages cost nothing, and the pages go back to the system as soon as the guest ends.
type linearMemory struct {
	machine *Machine
	data    []byte // counted in machine.memory
	mapping []byte // data is a prefix of it; nil if data is in Go's heap
	refusal string // the limit that the last attempt to grow ran into, or ""
}

// Allocate implements [experimental.MemoryAllocator]. A module has only one memory.
func (m *linearMemory) Allocate(_, _ uint64) experimental.LinearMemory {
	m.mapping = reserve(guestMemoryLimit)
	m.data = m.mapping[:0]
	return m
}

// Reallocate grows the memory, or returns nil. wazero does not allow that for the initial size.
func (m *linearMemory) Reallocate(size uint64) []byte {
	growth := size - uint64(len(m.data))
	initial := len(m.data) == 0
	switch {
	case size > guestMemoryLimit:
		m.refusal = fmt.Sprintf("a node may have %d MiB", guestMemoryLimit>>20)
		return nil
	case !initial && m.machine.memory+growth > totalMemoryLimit:
		m.refusal = fmt.Sprintf("all nodes together may have %d MiB", totalMemoryLimit>>20)
		return nil
	case m.mapping != nil:
		m.data = m.mapping[:size]
	default:
		m.data = append(m.data, make([]byte, growth)...)
		m.machine.collector.check()
	}
	m.machine.memory += growth
	m.refusal = ""
	return m.data
}

// Free may be called more than once.
func (m *linearMemory) Free() {
	if m.mapping != nil {
		release(m.mapping)
	}
	m.machine.memory -= uint64(len(m.data))
	m.data, m.mapping = nil, nil
}

// bytes returns part of the guest's memory, which stays valid until the WASI function returns. A bad address ends the guest. Neither
// number is near overflow, because both come from 32-bit values.
func (g *Guest) bytes(address, size uint64) []byte {
	if address+size > uint64(len(g.memory.data)) {
		g.end("crashed (it passed WASI an address outside its memory)")
	}
	return g.memory.data[address : address+size : address+size]
}

// zeroed is like bytes, for a structure that the caller fills in.
func (g *Guest) zeroed(address, size uint64) []byte {
	data := g.bytes(address, size)
	clear(data)
	return data
}

func (g *Guest) get32(address uint64) uint64 {
	return uint64(binary.LittleEndian.Uint32(g.bytes(address, 4)))
}

func (g *Guest) put32(address uint64, value int) {
	binary.LittleEndian.PutUint32(g.bytes(address, 4), uint32(value))
}

func (g *Guest) put64(address uint64, value int64) {
	binary.LittleEndian.PutUint64(g.bytes(address, 8), uint64(value))
}
