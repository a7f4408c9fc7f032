package main

import (
	"fmt"
	"time"
	"unsafe"
)

//go:wasmimport wasi_snapshot_preview1 poll_oneoff
func pollOneoff(in, out unsafe.Pointer, count uint32, events unsafe.Pointer) uint32

//go:wasmimport wasi_snapshot_preview1 sched_yield
func schedYield() uint32

//go:wasmimport wasi_snapshot_preview1 random_get
func randomGet(address, size uint32) uint32

type subscription struct{ userData, kind, subject, timeout, precision, flags uint64 }

type event struct {
	userData uint64
	errno    uint16
	_        [22]byte
}

// poll prints the user data and the error number of each event.
func poll(subscriptions ...subscription) {
	events := make([]event, len(subscriptions))
	var count uint32
	pollOneoff(unsafe.Pointer(&subscriptions[0]), unsafe.Pointer(&events[0]), uint32(len(events)), unsafe.Pointer(&count))
	for _, e := range events[:count] {
		fmt.Printf("%d:%d ", e.userData, e.errno)
	}
	fmt.Println()
}

func runOnPlatform(name, argument string) {
	const clock, read, write, realtime, monotonic, absolute = 0, 1, 2, 0, 1, 1
	switch name {
	case "poll-clocks":
		at, _ := time.Parse(time.DateTime, argument)
		poll(subscription{1, clock, monotonic, uint64(time.Hour), 0, 0},
			subscription{2, clock, realtime, uint64(at.UnixNano()), 0, absolute},
			subscription{3, clock, monotonic, uint64(5 * time.Second), 0, absolute},
			subscription{4, clock, monotonic, 1<<64 - 1, 0, 0},
			subscription{userData: 5, kind: read})
	case "poll-files":
		poll(subscription{userData: 1, kind: read}, subscription{userData: 2, kind: write, subject: 1},
			subscription{userData: 3, kind: read, subject: 99})
	case "yield":
		for {
			schedYield()
		}
	case "poll-zero":
		for events := [1]event{}; ; {
			var count uint32
			pollOneoff(unsafe.Pointer(&subscription{subject: monotonic}), unsafe.Pointer(&events), 1, unsafe.Pointer(&count))
		}
	case "trap":
		fmt.Println(*(*byte)(unsafe.Add(unsafe.Pointer(unsafe.StringData(name)), 1<<30)))
	case "bad-address":
		randomGet(1<<32-8, 16)
	default:
		panic("unknown command " + name)
	}
}
