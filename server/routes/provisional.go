package routes

import (
	"encoding/json"
	"net/http"

	"quorumlab/server/rooms/wire"
)

// Replace hands all new requests of a running server to next, which must not be run itself. Run then stops next and closes its rooms.
// Call it on the server that runs, as often as the assets change. Once a server has rooms, its successors must have the same.
func (s *Server) Replace(next *Server) {
	if address := s.listening.Load(); address != nil {
		next.listening.Store(address)
	}
	s.successor.Store(next)
}

// current returns the server that handles new requests.
func (s *Server) current() *Server {
	if next := s.successor.Load(); next != nil {
		return next
	}
	return s
}

// stillCompiling says why there are no rooms yet: a room records the build ID, which is a hash of all engines.
const stillCompiling = "the server is still compiling its engines"

// refuseRooms responds to the rooms' API while the assets are provisional.
func refuseRooms(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(http.StatusServiceUnavailable)
	refusal := wire.Refusal{Code: string(wire.Down), Say: "Rooms are not available yet: " + stillCompiling + ". Try again in a minute."}
	_ = json.NewEncoder(w).Encode(map[string]wire.Refusal{"error": refusal}) // an error means that the client has gone
}
