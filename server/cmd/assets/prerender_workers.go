package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"

	"golang.org/x/sync/errgroup"

	"quorumlab/protocols/all"
	"quorumlab/protocols/all/registry"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/bridge/composed"
)

// maxRenderWorkers limits the number of Node processes that render at once.
const maxRenderWorkers = 4

// renderAll prerenders figures, with one Node process per CPU.
func renderAll(ctx context.Context, program []byte, figures []wanted) (map[string]json.RawMessage, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // runs allocate mostly short-lived garbage
	// Some figures are slow, so deal them out round robin. After the home page's figure they come in pairs that share a scenario.
	// Keep each pair in one process, which then computes the run only once.
	pictures := make([]map[string]json.RawMessage, min(runtime.NumCPU(), maxRenderWorkers))
	var workers errgroup.Group
	for i := range pictures {
		part := []wanted{}
		for j, f := range figures {
			if (j+1)/2%len(pictures) == i {
				part = append(part, f)
			}
		}
		workers.Go(func() (err error) {
			pictures[i], err = render(ctx, program, part)
			return err
		})
	}
	if err := workers.Wait(); err != nil {
		return nil, err
	}
	for _, more := range pictures[1:] {
		maps.Copy(pictures[0], more)
	}
	return pictures[0], nil
}

// render runs the renderer on some figures. It reads them from one temporary file and writes the pictures to another.
func render(ctx context.Context, program []byte, figures []wanted) (pictures map[string]json.RawMessage, err error) {
	dir, err := os.MkdirTemp("", "quorumlab-firsts-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	script, from, to := filepath.Join(dir, "firsts.mjs"), filepath.Join(dir, "figures.json"), filepath.Join(dir, "pictures.json")
	input, err := json.Marshal(figures)
	if err := errors.Join(err, os.WriteFile(script, program, 0o600), os.WriteFile(from, input, 0o600)); err != nil {
		return nil, err
	}
	// A young generation of this many MiB outlasts a figure's nodes, so few of them are copied.
	renderer := exec.CommandContext(ctx, "node", "--min-semi-space-size=64", "--max-semi-space-size=64", script, from, to)
	if err := runWithEngines(renderer); err != nil {
		return nil, err
	}
	data, err := os.ReadFile(to)
	if err != nil {
		return nil, err
	}
	return pictures, json.Unmarshal(data, &pictures)
}

// runWithEngines runs a command and serves the engine requests that it writes to stdout; see web/src/targets/build/engines.ts.
func runWithEngines(cmd *exec.Cmd) error {
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	requests, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	responses, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	if err := errors.Join(serveEngineRequests(requests, responses), responses.Close(), cmd.Wait()); err != nil {
		return fmt.Errorf("node: %w\n%s", err, stderr.String())
	}
	return nil
}

// serveEngineRequests handles requests natively until EOF. The tests of package wasm check that the modules return the same bytes.
func serveEngineRequests(requests io.Reader, responses io.Writer) error {
	bridges := make(map[string]*bridge.Bridge)
	for _, m := range all.Modules() {
		bridges[m.Name] = bridge.New(registry.Engines(m.Protocols)).WithMasses()
	}
	bridges[all.SystemModule], bridges[all.SystemRaftModule] = composed.Bridge(), composed.Bridge() // they have more requests
	for in := json.NewDecoder(requests); in.More(); {
		var request struct{ Module, Request string }
		if err := in.Decode(&request); err != nil {
			return err
		}
		b := bridges[request.Module]
		if b == nil {
			return fmt.Errorf("unknown module %q", request.Module)
		}
		if _, err := responses.Write(append(b.Handle([]byte(request.Request)), '\n')); err != nil {
			return err
		}
	}
	return nil
}
