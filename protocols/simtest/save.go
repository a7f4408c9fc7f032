package simtest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/shell"
)

const failuresDir = "simtest-failures"

// save writes a recording as text and, if possible, as a page. It returns the lines that say where they are.
func (j *job) save(r *recording.Recording) string {
	name, text := j.fileName(r.Seed), []byte(r.String())
	base := filepath.Join(startDir, failuresDir, name)
	err := errors.Join(os.MkdirAll(filepath.Dir(base), 0o777), os.WriteFile(base+".txt", text, 0o666))
	if err != nil { // the source may be read-only
		if dir, tempErr := os.MkdirTemp("", failuresDir); tempErr == nil {
			base = filepath.Join(dir, name)
			err = os.WriteFile(base+".txt", text, 0o666)
		}
	}
	if err != nil {
		return fmt.Sprint("cannot save the recording: ", err)
	}
	if len(r.Hosts) == 0 { // there is nothing to step through
		return "saved: " + base + ".txt"
	}
	saved, command := "saved: "+base+".txt\n", []string{"quorumlab", "run", base + ".txt", "--format", "html"}
	if err := writePage(base+".html", command); err != nil {
		return saved + "open:  " + err.Error() + "\n       " + shell.Line(command...) + " > " + shell.Line(base+".html")
	}
	return saved + "open:  " + base + ".html"
}

// fileName returns a portable name, without an extension, that differs for different jobs.
func (j *job) fileName(seed uint64) string {
	const limit = 100
	name := strings.ReplaceAll(regexp.MustCompile(`[^\w/-]`).ReplaceAllString(j.t.Name(), "_"), "/", ".")
	if len(name) > limit || strings.ReplaceAll(name, ".", "/") != j.t.Name() {
		name = fmt.Sprintf("%.*s_%.3x", limit, name, sha256.Sum256([]byte(j.t.Name())))
	}
	return fmt.Sprint(name, "-", seed)
}

// writePage saves the output of the quorumlab command, because a module download does not include the built player.
func writePage(path string, command []string) error {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) { // it would show another run
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Stderr = &stderr
	page, err := cmd.Output()
	switch {
	case errors.Is(err, exec.ErrNotFound):
		return errors.New("to step through it, install quorumlab (make install in a clone) and run")
	case !bytes.HasSuffix(bytes.TrimSpace(page), []byte("</html>")): // the exit status only repeats the run's verdict
		reason, _, _ := strings.Cut(strings.TrimSpace(fmt.Sprint(stderr.String(), "\n", err)), "\n")
		return fmt.Errorf("quorumlab made no page (%s); update it and run", reason)
	}
	return os.WriteFile(path, page, 0o666)
}
