package host

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/protocols/internal/gocmd"
)

// buildWithoutSignals builds with an overlay for package os/signal. WASI has no signals, and the goroutine that waits for them spins,
// so that standard input is never polled. The overlay does not start that goroutine, and signal.Stop does not wait for it.
func buildWithoutSignals(ctx context.Context, goCommand gocmd.Go, target, out string, command []string) error {
	temp, err := os.MkdirTemp("", "quorumlab-overlay-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)

	goCommand, goRoot, err := goCommand.ReplaceableRoot(ctx, temp)
	if err != nil {
		return err
	}
	original := filepath.Join(goRoot, "src", "os", "signal", "signal.go")
	source, err := os.ReadFile(original)
	if err != nil {
		return err
	}
	edit := strings.NewReplacer("\tgo watchSignalLoop()\n", "\n", "\tsignalWaitUntilIdle()\n", "\n")
	overlay, err := gocmd.Overlay{original: edit.Replace(string(source))}.Write(temp)
	if err != nil {
		return err
	}
	return goCommand.Compile(ctx, out, target, append(command, overlay)...)
}
