package host

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/protocols/internal/wasi"
)

// buildWithoutSignals builds with an overlay for package os/signal. WASI has no signals, and the goroutine that waits for them spins,
// so that standard input is never polled. The overlay does not start that goroutine, and signal.Stop does not wait for it.
func buildWithoutSignals(ctx context.Context, goCommand wasi.Go, target, out string, command []string) error {
	temp, err := os.MkdirTemp("", "quorumlab-overlay-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)

	goCommand, goRoot, err := replaceableRoot(ctx, goCommand, temp)
	if err != nil {
		return err
	}
	original := filepath.Join(goRoot, "src", "os", "signal", "signal.go")
	source, err := os.ReadFile(original)
	if err != nil {
		return err
	}
	edit := strings.NewReplacer("\tgo watchSignalLoop()\n", "\n", "\tsignalWaitUntilIdle()\n", "\n")
	edited, overlay := filepath.Join(temp, "signal.go"), filepath.Join(temp, "overlay.json")
	index, err := json.Marshal(map[string]map[string]string{"Replace": {original: edited}})
	if err != nil {
		return err
	}
	err = errors.Join(os.WriteFile(edited, []byte(edit.Replace(string(source))), 0o666), os.WriteFile(overlay, index, 0o666))
	if err != nil {
		return err
	}
	return goCommand.Compile(ctx, out, target, append(command, "-overlay="+overlay)...)
}

// replaceableRoot returns a GOROOT whose files an overlay may replace, and the go command that uses it. A toolchain that the go
// command downloaded is in the module cache, where overlays are refused, so it gets a symbolic link in temp.
func replaceableRoot(ctx context.Context, goCommand wasi.Go, temp string) (wasi.Go, string, error) {
	values, err := goCommand.Run(ctx, "env", "GOROOT", "GOMODCACHE")
	if err != nil {
		return wasi.Go{}, "", err
	}
	goRoot, moduleCache, _ := strings.Cut(values, "\n")
	downloaded := moduleCache != "" && strings.HasPrefix(goRoot, filepath.Clean(moduleCache)+string(filepath.Separator))
	if !downloaded {
		return goCommand, goRoot, nil
	}
	link := filepath.Join(temp, "goroot")
	goCommand = goCommand.With("GOROOT="+link, "GOTOOLCHAIN=local")
	goCommand.Path = filepath.Join(link, "bin", "go")
	return goCommand, link, os.Symlink(goRoot, link)
}
