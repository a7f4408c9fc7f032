// Command exacthost runs a test binary that was built for WASI, in a fresh instance for each request. See package exact.
//
// The host owns the guest's clock and its source of random bytes, and the guest has one thread. So the seed determines goroutine
// scheduling, select, map order and every random number, without any change to Go's runtime. The host also owns the
// metadata of the guest's files: see [mount].
package main

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/experimental"
	"github.com/tetratelabs/wazero/experimental/sysfs"
	"github.com/tetratelabs/wazero/imports/wasi_snapshot_preview1"
	"github.com/tetratelabs/wazero/sys"

	"quorumlab/protocols/internal/codecache"
	"quorumlab/protocols/simtest/internal/exact"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: exacthost TEST.wasm")
	}
	runtime.GOMAXPROCS(max(2, runtime.GOMAXPROCS(0))) // readRequests must run while a guest spins
	requests := make(chan exact.Request)
	go readRequests(requests)
	log.Fatal(serve(context.Background(), os.Args[1], requests))
}

// readRequests exits when the test does, however that ends.
func readRequests(requests chan<- exact.Request) {
	for decoder := json.NewDecoder(os.Stdin); ; {
		var r exact.Request
		if decoder.Decode(&r) != nil {
			os.Exit(0)
		}
		requests <- r
	}
}

func serve(ctx context.Context, path string, requests <-chan exact.Request) error {
	code, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	r := wazero.NewRuntimeWithConfig(ctx, codecache.With(wazero.NewRuntimeConfig(), "simtest", code))
	if _, err := wasi_snapshot_preview1.Instantiate(ctx, r); err != nil {
		return err
	}
	guest, err := r.CompileModule(experimental.WithCompilationWorkers(ctx, runtime.GOMAXPROCS(0)), code)
	if err != nil {
		return err
	}
	// A guest can't be preempted, so a collection during a busy loop would stop readRequests too. Collect between runs instead.
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(2 << 30)
	for status := "ready"; ; {
		runtime.GC()
		if err := json.NewEncoder(os.Stdout).Encode(status); err != nil {
			return err
		}
		if status, err = run(ctx, r, guest, <-requests); err != nil {
			return err
		}
	}
}

func run(ctx context.Context, r wazero.Runtime, guest wazero.CompiledModule, request exact.Request) (status string, err error) {
	output, err := os.Create(request.Output)
	if err != nil {
		return "", err
	}
	defer output.Close()
	instance, err := r.InstantiateModule(ctx, guest, configure(request, output))
	if exit, ok := errors.AsType[*sys.ExitError](err); ok {
		return fmt.Sprint("exit status ", exit.ExitCode()), nil
	}
	if err != nil {
		return err.Error(), nil // a trap, such as a stack overflow
	}
	return "exit status 0", instance.Close(ctx)
}

// clockStart is the start of the year 2000, where synctest's clock starts too.
const clockStart sys.EpochNanos = 946_684_800 * 1e9

func configure(request exact.Request, output io.Writer) wazero.ModuleConfig {
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], request.Seed)
	now := int64(1)                      // the runtime rejects 0
	output = struct{ io.Writer }{output} // hides the kind of file from the guest
	clock := func() sys.EpochNanos { return clockStart + now }
	files := wazero.NewFSConfig()
	files = files.(sysfs.FSConfig).WithSysFSMount(readOnlyMount(request.ModuleDir, 1, clock), exact.ModuleDir)
	files = files.(sysfs.FSConfig).WithSysFSMount(writableMount(request.RunDir, 2, clock), exact.RunDir)
	config := wazero.NewModuleConfig().WithName("").WithArgs(append([]string{"test"}, request.Args...)...).
		WithFSConfig(files).WithStdout(output).WithStderr(output).WithRandSource(rand.NewChaCha8(key)).
		WithNanotime(func() int64 { return now }, 1).
		WithWalltime(func() (int64, int32) { return clock() / 1e9, int32(clock() % 1e9) }, 1).
		WithNanosleep(func(ns int64) { now += ns })
	for _, variable := range request.Env {
		name, value, _ := strings.Cut(variable, "=")
		config = config.WithEnv(name, value)
	}
	return config
}
