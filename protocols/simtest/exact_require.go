//go:build simtest_require

package simtest

// No build includes this file. It makes go mod tidy and go mod vendor keep wazero in the user's module, where exact mode builds
// its host on demand.
import _ "quorumlab/protocols/simtest/internal/exacthost"
