// Package schema describes every request that a page can send to a WebAssembly module, and every response. From it, make generate
// writes the Go encoders and dispatchers (generated.go) and the TypeScript types (web/src/base/bridge/schema.ts), with these comments.
// web/docs/contributors/wasm.md shows how to add a request.
//
// # Requests
//
// An interface whose name ends in Requests is a table of requests. Each method is one request, whose verb is the method's name in
// lower case. It takes a [*Request], and returns a pointer to its response and an error. Its comment begins with its syntax.
//
// # Responses
//
// A response is a struct. Its fields have json tags, which mean what they do to encoding/json, except that a nil slice encodes as [].
// That package is not used, because it would make every module larger and slower to start.
//
//	Go                                 JSON                            TypeScript
//	string, bool, any integer          the value                       string, boolean, number
//	a string type that has constants   the value                       the union of the constants
//	[]T, [2]T                          an array                        T[], [T, T]
//	*T                                 the value, or null              T | null
//	`json:"x,omitempty"`               absent if zero, nil or empty    x?: T
//	`json:"x,omitzero"`                absent if zero or nil           x?: T
//	`oneof:"yes no"`                   the value                       "yes" | "no"; a hyphen stands for ""
//	`ts:"optional"`                    always present                  x?: T
//	an embedded struct                 its members                     extends T
//	an embedded pointer                its members, unless it is nil   extends Partial<T>
//
// The tag ts is for a member that older modules lack, or that the page leaves out when it builds such a value itself.
//
// A struct whose first field is "_ tuple" encodes as an array of its other fields. One whose first field is "_ union" encodes as the first
// of its other fields that is not nil. See also [Source] and [Dictionary].
//
// Times are integer microseconds of simulated time, and events are numbered from 1.
//
// # Compatibility
//
// A stored room runs the modules that it was opened with, under today's page. So a member is never renamed or removed, and one that is
// added to a released response must be optional in TypeScript. A page must also expect such a module to refuse a newer request.
package schema

// These mark a struct for the generator.
type (
	tuple struct{}
	union struct{}
)
