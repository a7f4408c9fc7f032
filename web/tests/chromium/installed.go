package chromium

import (
	"errors"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/web/tests/internal/browserpath"
)

// Installed is the [prereq.Check] of tests that call [Start]. A wrong value of [BrowserEnv] fails them.
func Installed() error {
	_, err := browserpath.FindWith(prereq.LookPath)
	if errors.Is(err, browserpath.ErrNotInstalled) {
		return &prereq.Missing{Reason: err.Error()}
	}
	return err
}
