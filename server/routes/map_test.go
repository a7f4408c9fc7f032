package routes

import (
	"strings"
	"testing"

	"quorumlab/server/catalog"
)

func TestTheMapIsCompleteWithoutJavaScript(t *testing.T) {
	were := catalog.AwaitedLessons
	defer func() { catalog.AwaitedLessons = were }()
	catalog.AwaitedLessons = []catalog.Awaited{{ID: "to-come", Name: "A lesson to come", In: "Systems"}}
	s := start(t, nil)
	page := s.ask(t, "GET", "/map").body
	for what, want := range map[string]string{
		"a protocol, with its page":        `<li id="protocol-mutex">`,
		"an autoplay link":                 `href="/play/raft/leader-crash?at=513ms&amp;play="`,
		"a planned lesson, without a link": `<h4>A lesson to come</h4>`,
		"its script":                       `src="/assets/map-XXXXXXXX.js"`,
		"a link to the text version":       `href="/map?as=text"`,
	} {
		if !strings.Contains(page, want) {
			t.Errorf("%s: expected %s", what, want)
		}
	}
	if text := s.ask(t, "GET", "/map?as=text").body; strings.Contains(text, "map-XXXXXXXX.js") || !strings.Contains(text, `<li id="protocol-mutex">`) {
		t.Error("the text version loads the map script or lacks content")
	}
}

func TestALinkCanRequestAutoplay(t *testing.T) {
	s := start(t, nil)
	for query, want := range map[string]string{"?play=": `data-begins=""`, "?at=513ms&play=1/40": `data-begins="1/40"`, "?play=<b>": `data-begins=""`} {
		if page := s.ask(t, "GET", "/play/raft/leader-crash"+query).body; !strings.Contains(page, want) || !strings.Contains(page, "begin-YYYYYYYY.js") {
			t.Errorf("%s: expected %s, and the script", query, want)
		}
	}
	if page := s.ask(t, "GET", "/play/raft/leader-crash?at=513ms").body; strings.Contains(page, "begin-YYYYYYYY.js") || strings.Contains(page, "data-begins") {
		t.Error("the run autoplays without the play parameter")
	}
}
