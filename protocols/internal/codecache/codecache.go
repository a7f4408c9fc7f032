// Package codecache keeps the machine code that wazero makes for a WASI module, because compiling one takes seconds.
package codecache

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/tetratelabs/wazero"
)

// cachedGuests is how many compiled guests are kept. Each takes tens of megabytes, and every edit makes a new one.
const cachedGuests = 8

// With keeps the guest's machine code in the named part of the user's cache folder. If that is not possible, the guest is just
// compiled again.
func With(config wazero.RuntimeConfig, name string, code []byte) wazero.RuntimeConfig {
	root, err := os.UserCacheDir()
	if err != nil {
		return config
	}
	root = filepath.Join(root, "quorumlab", name)
	dir := filepath.Join(root, fmt.Sprintf("%.12x", sha256.Sum256(code)))
	cache, err := wazero.NewCompilationCacheWithDir(dir)
	if err != nil || os.Chtimes(dir, time.Time{}, time.Now()) != nil {
		return config
	}
	evict(root)
	return config.WithCompilationCache(cache)
}

// evict removes the least recently used entries, except those that another test may still be writing. After an error, the next
// host tries again.
func evict(root string) {
	entries, _ := os.ReadDir(root)
	var all []os.FileInfo
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil {
			all = append(all, info)
		}
	}
	slices.SortFunc(all, func(a, b os.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, info := range all[min(cachedGuests, len(all)):] {
		if time.Since(info.ModTime()) > 10*time.Minute {
			_ = os.RemoveAll(filepath.Join(root, info.Name()))
		}
	}
}
