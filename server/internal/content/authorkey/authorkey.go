// Package authorkey decides who may read the answers in teachers' own lessons and exercises.
//
// Anyone may be able to create a class or a room, so a class's key says nothing about who wrote the material. The author key does: it
// is in the server's data directory, and reaches only those to whom the operator gives it. It opens the answers of every folder. A
// folder's key is derived from it and opens only that folder's, so an author can hand it to one class while other work is still open.
package authorkey

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// FileName is the key's file in the data directory.
const FileName = "author-key"

// A Key is a site's author key. The empty one opens nothing.
type Key string

var valid = regexp.MustCompile(`^[A-Za-z0-9]{26,}$`)

// Load returns the key in dir, and creates one if there is none.
func Load(dir string) (Key, error) {
	file := filepath.Join(dir, FileName)
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(text) == 0 { // a power loss can leave a new file empty
		key := rand.Text()
		return Key(key), os.WriteFile(file, []byte(key+"\n"), 0o600)
	}
	key := strings.TrimSpace(string(text))
	if err == nil && !valid.MatchString(key) {
		return "", fmt.Errorf("%s: expected at least 26 letters and digits; delete the file to get a new key", file)
	}
	return Key(key), err
}

// Is reports whether given is the author key.
func (k Key) Is(given string) bool { return k != "" && hmac.Equal([]byte(k), []byte(given)) }

// For returns the key of one folder.
func (k Key) For(folder string) string {
	mac := hmac.New(sha256.New, []byte(k))
	mac.Write([]byte(folder))
	return base32.StdEncoding.EncodeToString(mac.Sum(nil)[:20])
}

// Opens reports whether given is the author key or the folder's key.
func (k Key) Opens(folder, given string) bool {
	return k.Is(given) || k != "" && hmac.Equal([]byte(k.For(folder)), []byte(given))
}
