package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"

	"quorumlab/server/internal/storage/filelock"
)

const (
	accessFile = "admin.json"
	retryTime  = 2 * time.Second
)

// ErrNoServer is returned when no server is running on a data directory.
var ErrNoServer = errors.New("no server is running")

// Access is what a server leaves in its data directory for the administrator.
type Access struct {
	Address string `json:"address"` // the admin address, as HOST:PORT; "" if it is disabled
	Secret  string `json:"secret"`  // new at each start
	Site    string `json:"site"`    // the site's URL
}

// Publish keeps the access file in a directory until withdraw is called. While the disk is full, or another server has the file, it keeps
// trying in the background.
func (a Access) Publish(dir string, log *slog.Logger) (withdraw func()) {
	file, err := a.write(dir)
	if err != nil {
		log.Warn("admin: failed to write the secret for `quorumlab admin`, retrying", slog.Any("error", err))
	}
	ctx, cancel := context.WithCancel(context.Background())
	var retrying sync.WaitGroup
	retrying.Go(func() {
		for file == nil && ctx.Err() == nil {
			select {
			case <-time.After(retryTime):
				file, _ = a.write(dir) // the first failure was logged
			case <-ctx.Done():
			}
		}
	})
	return func() {
		cancel()
		retrying.Wait()
		if file != nil {
			_ = file.Truncate(0) // the secret is useless from now on
			file.Close()
		}
	}
}

// write returns the file, locked.
func (a Access) write(dir string) (*os.File, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	f, err := os.OpenFile(filepath.Join(dir, accessFile), os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	if err := filelock.TryLock(f); err != nil {
		f.Close()
		return nil, fmt.Errorf("another server is using %s: %w", dir, err)
	}
	if err := errors.Join(f.Chmod(0o600), f.Truncate(0), json.NewEncoder(f).Encode(a)); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// ReadAccess reads a data directory's access file.
func ReadAccess(dir string) (a Access, err error) {
	name := filepath.Join(dir, accessFile)
	text, err := os.ReadFile(name)
	switch {
	case errors.Is(err, fs.ErrNotExist), err == nil && len(text) == 0:
		return a, ErrNoServer
	case err != nil:
		return a, fmt.Errorf("%w; run this command as the server's user or as root", err)
	}
	if err := json.Unmarshal(text, &a); err != nil {
		return a, fmt.Errorf("%s is damaged; restart the server to replace it: %w", name, err)
	}
	return a, nil
}
