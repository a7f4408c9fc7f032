package label

import (
	"slices"
	"strings"
)

// TLSAlert is the name of a message that ends a handshake.
const TLSAlert = "TLS alert"

// IsUnrouted reports whether the label of an HTTP, gRPC or net/rpc error says that the request reached no handler.
func IsUnrouted(name, detail string) bool {
	status, _, _ := strings.Cut(name, " ")
	return slices.Contains([]string{"404", "405", "501", "Unimplemented"}, status) || strings.Contains(detail, "rpc: can't find ")
}
