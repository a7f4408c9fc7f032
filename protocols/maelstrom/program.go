package maelstrom

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/cluster"
	"quorumlab/protocols/maelstrom/internal/host"
)

// probeMessages is the length of the run that shows whether a program works in virtual time.
const probeMessages = 200

// prepare builds the node if necessary, and chooses the time mode.
func (t *tester) prepare(ctx context.Context) error {
	path, err := filepath.Abs(t.Bin)
	if err != nil {
		return err
	}
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return t.missing(path)
	}
	if err != nil {
		return fmt.Errorf("--bin: %w", err)
	}
	switch {
	case info.IsDir() || filepath.Ext(path) == ".go":
		return t.prepareGo(ctx, path)
	case filepath.Ext(path) == ".wasm" && t.Time == realTime:
		return errors.New("--time: a WASI module runs only in virtual time")
	case filepath.Ext(path) == ".wasm":
		return t.loadModule(ctx, path)
	case t.Time == virtualTime:
		return errors.New("--time: virtual time needs a Go package's folder or a .wasm file in --bin; other programs run in real time")
	}
	if t.Time == autoTime && host.IsGoBinary(path) {
		t.notes = append(t.notes, "This is a Go program. Give --bin its package's folder to try many seeds, and repeat a failure exactly.")
	}
	t.program = path
	return nil
}

// missing explains a program that does not exist. Like Maelstrom, we never run one from PATH: a node is often named echo.
func (t *tester) missing(path string) error {
	if interpreter, err := exec.LookPath(t.Bin); err == nil && len(t.Args) > 0 {
		return fmt.Errorf("--bin: %s does not exist; give the whole path, %s, or an executable script with a #! line", path, interpreter)
	}
	return fmt.Errorf("--bin: %s does not exist; build the node first, or give the folder of its Go package", path)
}

func (t *tester) prepareGo(ctx context.Context, source string) error {
	var obstacle error
	if t.Time != realTime {
		obstacle = t.prepareVirtualGo(ctx, source)
		if obstacle == nil || t.Time == virtualTime || ctx.Err() != nil {
			return obstacle
		}
		t.closeModule()
		reason, _, _ := strings.Cut(obstacle.Error(), "\n")
		t.notes = append(t.notes, "This ran in real time, because in virtual time "+reason+". For details, add --time virtual.")
	}
	t.report("compiling " + t.Bin)
	t.program = filepath.Join(t.tempDir, "node.exe") // Windows needs the extension
	return host.Build(ctx, source, t.program, false)
}

func (t *tester) prepareVirtualGo(ctx context.Context, source string) error {
	t.report("compiling " + t.Bin + " to WebAssembly")
	module := filepath.Join(t.tempDir, "node.wasm")
	if err := host.Build(ctx, source, module, true); err != nil {
		return err
	}
	if err := t.loadModule(ctx, module); err != nil || t.Time == virtualTime {
		return err
	}
	return t.probe(ctx)
}

func (t *tester) loadModule(ctx context.Context, path string) (err error) {
	t.report("loading " + t.Bin)
	t.module, err = host.Load(ctx, path, t.Args)
	return err
}

func (t *tester) closeModule() {
	if t.module != nil {
		t.module.Close()
		t.module = nil
	}
}

// probe runs the start of one seed twice, and says why virtual time does not suit the program, if it doesn't.
func (t *tester) probe(ctx context.Context) error {
	config := t.config
	config.Module, config.Seed, config.MessagesMax = t.module, max(1, t.Seed), probeMessages
	var runs [2]*trace.Run
	for i := range runs {
		run, err := cluster.Run(ctx, config)
		if err != nil {
			return err
		}
		if run.Stopped != nil && run.Stopped.Kind == cluster.Stalled {
			t.stall = run.Stopped.Text
			return errors.New(t.stall)
		}
		runs[i] = run
	}
	if !reflect.DeepEqual(runs[0], runs[1]) {
		return errors.New("two runs of one seed differed")
	}
	return nil
}

// command returns the program for one run in real time. As in Maelstrom, its nodes share a temporary working directory, so an
// argument that names a file in ours becomes an absolute path.
func (t *tester) command() (*host.Command, error) {
	dir, err := os.MkdirTemp(t.tempDir, "run-")
	if err != nil {
		return nil, err
	}
	args := slices.Clone(t.Args)
	for i, arg := range args {
		info, err := os.Stat(arg)
		if isFile := err == nil && info.Mode().IsRegular() && filepath.Ext(arg) != ""; !isFile {
			continue
		}
		if args[i], err = filepath.Abs(arg); err != nil {
			return nil, err
		}
	}
	return &host.Command{Path: t.program, Args: args, Dir: dir}, nil
}

// describe adds what the node printed to an error that says that it can't start.
func describe(err error) error {
	start, ok := errors.AsType[*cluster.StartError](err)
	if !ok {
		return err
	}
	text := fmt.Sprintf("cannot start the node: %s\n%s", start.Text, start.Hint)
	if start.Detail != "" {
		text += "\nIts standard error has:\n    " + strings.ReplaceAll(recording.PlainLines(start.Detail), "\n", "\n    ")
	}
	return errors.New(text)
}
