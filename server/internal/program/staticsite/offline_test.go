package staticsite

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/assets/manifest"
)

// manifestFor exports a page, one of its variants and an attachment, and returns the manifest after checking it against the files.
func manifestFor(t *testing.T, text, attachment string) (m offlineManifest) {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir := t.TempDir()
	out, err := openFolder(dir)
	check(err)
	defer out.close()
	page := []byte("<script" + emptyID + "></script>" + text)
	check(out.write("lessons/index.html", page))
	check(out.write("lessons/way=new/index.html", page))
	check(out.write("lessons/x/files/notes.txt", []byte(attachment)))
	check(identify(t.Context(), out, "", nil))
	_, err = out.commit()
	check(err)

	page, err = os.ReadFile(filepath.Join(dir, "lessons", "index.html"))
	check(err)
	data, err := os.ReadFile(filepath.Join(dir, "offline", strings.Split(string(page), `"`)[1]+".json"))
	check(err)
	check(json.Unmarshal(data, &m))
	for name, hash := range m.Files {
		data, err := os.ReadFile(filepath.Join(dir, name))
		check(err)
		if hashOf(data) != hash {
			t.Errorf("%s has the hash %s, but the manifest says %s", name, hashOf(data), hash)
		}
	}
	return m
}

func TestTheExportsIDCoversAllItsContent(t *testing.T) {
	m := manifestFor(t, "a lesson", "notes")
	if again := manifestFor(t, "a lesson", "notes"); again.ID != m.ID {
		t.Errorf("the same content has the IDs %s and %s", m.ID, again.ID)
	}
	if manifestFor(t, "an edited lesson", "notes").ID == m.ID || manifestFor(t, "a lesson", "edited notes").ID == m.ID {
		t.Error("an edit did not change the ID")
	}
	if got := m.Pages["lessons/index.html"]; !slices.Equal(got, []string{"lessons/way=new/index.html"}) {
		t.Errorf("the page needs %v, want its variant", got)
	}
}

func TestAPageNeedsWhatItMayLoadLater(t *testing.T) {
	files := map[string]string{}
	for _, name := range []string{"scenarios/raft/a.json", "scenarios/raft/b.json", "scenarios/all.json", "lessons/x/files/a b.png", "find/entries.json", "assets/own.wasm"} {
		files[name] = "hash"
	}
	var built []manifest.File
	for _, name := range strings.Fields("core raft script system system-raft find raft-find script-find site-search config") {
		built = append(built, manifest.File{Name: name + ".wasm", Path: name, Type: manifest.ModuleType})
		files["assets/"+name] = "hash"
	}
	finder := newNeedsFinder("/course", built, files)
	for _, c := range []struct{ page, want string }{
		{`<p>seeds 5 &lt;quorum-lab module=&#34;core&#34;&gt;</p>`, ""},
		{`<quorum-lab module="core" scenario="lesson/x/a"><quorum-lab against="raft/b" module="raft" scenario="raft/a">`, "assets/core,assets/raft,scenarios/raft/a.json,scenarios/raft/b.json"},
		{`<quorum-lab module="own">`, "assets/own.wasm"},
		{`<quorum-lab module="core" view="cluster outcomes">`, "assets/core,assets/find"},
		{`<quorum-lab scenario="raft/a" module="raft" controls="full">`, "assets/raft,assets/raft-find,scenarios/all.json,scenarios/raft/,scenarios/raft/a.json"},
		{`<quorum-lab scenario="raft/sandbox" module="raft" controls="full">`, "assets/config,assets/raft,assets/raft-find,scenarios/all.json,scenarios/raft/"},
		{`<quorum-lab controls="full" module="system">`, "assets/find,assets/system,assets/system-raft,scenarios/all.json,scenarios/system/"},
		{"<quorum-lab module=\"core\"><pre>goal lost\nseeds 50</pre>", "assets/core,assets/find"},
		{"<quorum-lab module=\"core\"><input data-rules=\"judge\nseeds 200\">", "assets/core,assets/find"},
		{`<quorum-lab module="core"><p>Try other seeds too.</p>`, "assets/core"},
		{`<form data-experiment="x">`, "assets/find"},
		{`<div data-find="raft"><div data-find="paxos">`, "assets/find,assets/raft-find"},
		{`<div data-lab="x"><quorum-lab module="script">`, "assets/script,assets/script-find"},
		{`<img alt="" src="/course/lessons/x/files/a%20b.png">`, "lessons/x/files/a b.png"},
		{`<script type="module" src="/course/assets/find-ABCD2345.js">`, "assets/site-search,find/entries.json"},
	} {
		if got := strings.Join(slices.Sorted(slices.Values(finder.of([]byte(c.page)))), ","); got != c.want {
			t.Errorf("%s\nneeds %q\n want %q", c.page, got, c.want)
		}
	}
}
