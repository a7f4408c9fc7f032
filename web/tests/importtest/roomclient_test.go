package importtest

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const roomClient = "room-client"

// roomClientInRoom lists the modules of room/ that belong to the room client's layer, and obey its rules.
var roomClientInRoom = []string{
	"room/clock.ts", "room/connection.ts", "room/elapsed.ts", "room/engines.ts", "room/frames.ts", "room/mirror.ts",
	"room/model.ts", "room/outbox.ts", "room/passes.ts", "room/past.ts", "room/ready.ts", "room/sessions.ts",
	"room/nickname.ts", "room/state.ts", "room/stored.ts", "room/page-path.ts",
}

// dirOf returns the folder that a module counts as part of, which may be a nested one.
func dirOf(module string) string {
	if slices.Contains(roomClientInRoom, module) {
		return roomClient
	}
	return path.Dir(module)
}

var domCode = regexp.MustCompile(`\b(?:document|window)\.\w+|\b(?:HTML|SVG)\w*Element\b|"\.\./dom/|\.css"`)

// allowedDOM removes the two uses of the document that the layer has. The connection asks whether its tab is visible,
// and ready.ts has a function for the teacher's pages, which the client doesn't call.
var allowedDOM = strings.NewReplacer(
	"document.hidden", "",
	`document.addEventListener("visibilitychange"`, "",
	`document.removeEventListener("visibilitychange"`, "",
	`document.querySelector<HTMLElement>("[data-ready]")`, "",
)

func TestTheRoomClientHasNoDOMCode(t *testing.T) {
	all := imports(t, os.DirFS("../../src"))
	for _, module := range roomClientInRoom {
		if _, ok := all[module]; !ok {
			t.Errorf("%s doesn't exist; remove it from roomClientInRoom", module)
		}
	}
	for module := range all {
		if folderOf(module) != roomClient {
			continue
		}
		text, err := os.ReadFile("../../src/" + module)
		if err != nil {
			t.Fatal(err)
		}
		if uses := domCode.FindAllString(allowedDOM.Replace(string(text)), -1); uses != nil {
			t.Errorf("%s uses %q, but the room client must run without a page. Move that to a subclass or a widget.", module, uses)
		}
	}
}
