package label

import (
	"go/token"
	"runtime"
	"slices"
	"strings"
)

// A callStack is the innermost part of a writer's stack, padded with zeros.
type callStack [32]uintptr

// caller returns the innermost exported function on the stack that isn't plumbing, such as Raft's RequestVote, or "".
func (c *Conn) caller(stack []uintptr) string {
	var key callStack
	stack = stack[:copy(key[:], stack)]
	name, known := c.callers[key]
	if known {
		return name
	}
	frames := runtime.CallersFrames(stack)
	for more := len(stack) > 0; more && name == ""; {
		var frame runtime.Frame
		frame, more = frames.Next()
		name = operation(frame.Function)
	}
	if c.callers == nil {
		c.callers = map[callStack]string{}
	}
	c.callers[key] = name
	return name
}

// operation returns the last part of a qualified function name, or "" if that says nothing about a message.
func operation(function string) string {
	function = strings.ReplaceAll(function, "[...]", "")
	name := function[strings.LastIndexByte(function, '.')+1:]
	root := function[:max(0, strings.IndexAny(function, "./"))]
	if !token.IsExported(name) || slices.Contains(plumbingPackages, root) || slices.Contains(plumbingNames, name) ||
		strings.HasPrefix(function, "quorumlab/protocols/simtest.") || strings.HasPrefix(function, "golang.org/x/") ||
		strings.HasPrefix(function, "google.golang.org/grpc") {
		return ""
	}
	return name
}

var (
	plumbingPackages = strings.Fields(`bufio bytes compress context crypto encoding fmt html internal io log mime net
		reflect runtime strings sync testing text time`)
	plumbingNames = strings.Fields(`Call Close Copy Do Encode EncodeValue Flush Go Invoke MustEncode Read ReadFrom
		RoundTrip Run Send SendMsg Serve ServeHTTP Write WriteByte WriteFrame WriteJSON WriteMessage WriteMsg WriteRequest
		WriteResponse WriteString WriteTo`)
)
