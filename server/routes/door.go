package routes

import (
	"net/http"
	"net/url"
	"strings"

	"quorumlab/server/internal/pages"
	"quorumlab/server/internal/pages/qr"
	"quorumlab/server/rooms/journal"
)

// door asks for a room's code. One that was typed leads on to the room's own page, also where there are no scripts.
func (s *Server) door(w http.ResponseWriter, r *http.Request) {
	typed := strings.TrimSpace(r.URL.Query().Get("code"))
	code, ok := journal.ReadCode(typed)
	if ok {
		http.Redirect(w, r, "/room/"+code, http.StatusSeeOther)
		return
	}
	words := &s.words.Door
	s.page(w, r, http.StatusOK, pages.Door{Frame: s.roomed(s.figured(s.reader(r, words.Title, words.Description))), Typed: typed}.Page())
}

// room is the page in which a room opens. Whether there is such a room is for the room's own script to ask: whoever guesses
// codes is counted there.
func (s *Server) room(w http.ResponseWriter, r *http.Request) {
	s.roomPage(w, r, false)
}

// screen is the same for all to look at.
func (s *Server) screen(w http.ResponseWriter, r *http.Request) {
	s.roomPage(w, r, true)
}

func (s *Server) roomPage(w http.ResponseWriter, r *http.Request, screen bool) {
	typed := r.PathValue("code")
	code, ok := journal.ReadCode(typed)
	if !ok {
		http.Redirect(w, r, "/room?"+url.Values{"code": {typed}}.Encode(), http.StatusSeeOther)
		return
	}
	if code != typed {
		path := "/room/" + code
		if screen {
			path += "/screen"
		}
		http.Redirect(w, r, path, http.StatusSeeOther)
		return
	}
	words := &s.words.Door
	frame := s.figured(s.frame(r, pages.Put(words.Of, "code", pages.Groups(code)), words.Description))
	frame.Canonical = "" // a room is nobody's business but its class's
	s.page(w, r, http.StatusOK, pages.Door{Frame: s.roomed(frame), Code: code, Screen: screen, Ways: s.ways(r, code)}.Page())
}

// namesRoom reports whether a page is to show a room instead of its own run. The page's script checks the code.
func namesRoom(r *http.Request) bool { return r.URL.Query().Get("room") != "" }

// roomed is the frame of a page that has a room, or leads into one.
func (s *Server) roomed(f pages.Frame) pages.Frame {
	f.Styles = append(f.Styles, s.files.RoomStyles)
	return f
}

// ways are how phones come to a room.
func (s *Server) ways(r *http.Request, code string) []pages.Way {
	var all []pages.Way
	for i, at := range s.reachable(r) {
		_, host, _ := strings.Cut(at, "://")
		way := pages.Way{Host: host, Address: at + "/room/" + code, Picture: "/room/" + code + "/qr.svg", Near: isNear(host)}
		if i > 0 {
			way.Picture += "?" + url.Values{"at": {host}}.Encode()
		}
		all = append(all, way)
	}
	return all
}

// picture is a room's address for the cameras of phones: at the likeliest address of this server, or at another of its own.
func (s *Server) picture(w http.ResponseWriter, r *http.Request) {
	code, ok := journal.ReadCode(r.PathValue("code"))
	ways := s.ways(r, code)
	if !ok || len(ways) == 0 {
		http.Error(w, "no QR code: the room code is invalid, or other devices cannot reach this server", http.StatusNotFound)
		return
	}
	way := ways[0]
	for _, other := range ways {
		if other.Host == r.URL.Query().Get("at") {
			way = other
		}
	}
	drawn, err := qr.SVG(way.Address)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "image/svg+xml")
	s.answer(w, r, http.StatusOK, drawn)
}
