package rooms

import (
	"context"
	"net/http"
	"regexp"
	"strings"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

// pagePath matches the paths of the pages that can show a room. Guests are sent there, so it admits no other site, no
// query and no dot segment. The browser gets it from make generate.
var pagePath = regexp.MustCompile(`^/(design|(play|labs|roles)(/(\w|%[89A-F][0-9A-F])([\w.~-]|%[89A-F][0-9A-F])*){1,6})$`)

const maxPageLength = 300

var errPage = refused(http.StatusBadRequest, string(roomlog.Malformed), `Field "page" must be the path of a sandbox, scenario, design, lab or role play on this site, such as /play/raft.`)

// isPage reports whether a path can show a room. Browsers send it with the site's base path, and other clients may not.
func (h *Rooms) isPage(path string) bool {
	matches := func(page string) bool { return len(page) <= maxPageLength && pagePath.MatchString(page) }
	return matches(path) || matches(strings.TrimPrefix(path, h.base))
}

// notePage records the page of the scenario that an entry has just begun. The caller holds r.mu.
func (r *room) notePage(e *roomlog.Entry) {
	if r.isPage(e.Page) {
		r.pages[r.fold.Len()] = e.Page
	}
}

// page returns the path of the page that shows the room now, or "" for the room's own page. The caller holds r.mu.
func (r *room) page() string {
	if r.fold.Branches() == 0 || r.fold.Ended() {
		return ""
	}
	origin, _ := r.fold.Origin(r.fold.Branch())
	return r.pages[origin.N]
}

// leadsTo says how to enter the room with this ID. It is a class unless its guests control playback.
func (h *Rooms) leadsTo(ctx context.Context, id string) (wire.Leads, error) {
	r, err := h.room(ctx, id)
	if err != nil {
		return wire.Leads{}, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	page := r.page()
	isClass := r.fold.Usual().Can&roomlog.CanDrive == 0
	return wire.Leads{Page: page, Named: page != "" && isClass}, nil
}
