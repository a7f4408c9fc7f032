// Package desk has the teacher's desk, /teach, and the setup guide, /setup.
//
// The desk's HTML lists every class plan, so it works without scripts and in an exported site. It has nothing about any
// class: web/src/pages/desk adds those that the browser has a key for.
package desk

import (
	"fmt"
	"strings"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// Page is the teacher's desk.
type Page struct {
	pages.Frame
	Groups    []catalog.Part
	Outlines  map[string]Outline // by lesson ID
	General   string             // the ID of the plan that belongs to no lesson, or ""
	Addresses []string           // where phones can reach the site, the likeliest first
}

// An Outline says what a class plan contains. It is zero for a lesson with nothing to do in a room.
type Outline struct {
	Minutes, Polls   int
	Roles, Challenge bool
}

// String returns a summary such as "42 min · poll, play a node, challenge".
func (o Outline) String() string {
	if o.Minutes == 0 {
		return "no polls or challenges"
	}
	var steps []string
	switch {
	case o.Polls == 1:
		steps = append(steps, "poll")
	case o.Polls > 1:
		steps = append(steps, fmt.Sprintf("%d polls", o.Polls))
	}
	if o.Roles {
		steps = append(steps, "play a node")
	}
	if o.Challenge {
		steps = append(steps, "challenge")
	}
	return fmt.Sprintf("%d min · %s", o.Minutes, strings.Join(steps, ", "))
}

// searchText is what the desk's search matches a topic by.
func searchText(l catalog.Lesson) string {
	return strings.Join(append([]string{l.ID, l.Name, l.Title, l.Part, l.Kills}, l.Asked...), " ")
}

func groupID(index int) string { return fmt.Sprintf("group-%d", index+1) }

// joinAddress is what a student types to reach the join form.
func joinAddress(site string) string {
	_, host, _ := strings.Cut(site, "://")
	return host + "/room"
}

// The paths of icons, as in web/src/drawing/draw/icons.ts.
const (
	playIcon = "M6 4L16 10L6 16Z"
	addIcon  = "M10 3.5V16.5M3.5 10H16.5"
	findIcon = "M8.5 3.5a5 5 0 1 0 .01 0ZM12.2 12.2L17 17"
	okIcon   = "M4 10.5L8.2 14.7L16 5.7"
)
