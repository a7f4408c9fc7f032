package importtest

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

var domCode = regexp.MustCompile(`\b(?:document|window)\.\w+|\b(?:HTML|SVG)\w*Element\b|/base/dom/|\.css"`)

// allowedDOM removes the two uses of the document that the layer has. The connection asks whether its tab is visible,
// and ready.ts has a function for the teacher's pages, which the client doesn't call.
var allowedDOM = strings.NewReplacer(
	"document.hidden", "",
	`document.addEventListener("visibilitychange"`, "",
	`document.removeEventListener("visibilitychange"`, "",
	`document.querySelector<HTMLElement>("[data-ready]")`, "",
)

func TestTheRoomClientHasNoDOMCode(t *testing.T) {
	for module := range imports(t, os.DirFS("../../src")) {
		if groupOf(module) != "clients/room-client" {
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
