package staticsite

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/server/assets/manifest"
)

const (
	// serviceWorkerName is at the top of the export, because a service worker controls only the URLs below its own.
	serviceWorkerName = "service-worker.js"
	// emptyID stands for the export's ID in a page, until all content is known. It cannot match user text, whose quotes are escaped.
	emptyID = ` data-export=""`
)

// variantSuffix matches the end of a name such as "lessons/way=new/index.html" (see query.go). A page is saved together with its variants.
var variantSuffix = regexp.MustCompile(`[^/]+=[^/]+/index\.html$`)

// An offlineManifest tells the service worker what belongs to an export. web/src/targets/offline/manifest.ts reads it.
type offlineManifest struct {
	ID     string              `json:"id"`
	Files  map[string]string   `json:"files"`  // the hash of every file, by name
	Common []string            `json:"common"` // the scripts, styles and fonts
	Pages  map[string][]string `json:"pages"`  // what else each page may load; a name that ends in a slash is a whole folder
}

// writeServiceWorker writes the service worker, and adds the script that registers it to every page.
func (e *export) writeServiceWorker(context.Context) error {
	worker, err := e.Server.Assets.Data("offline-worker.js")
	if err != nil {
		return err
	}
	script, err := e.assetURL("offline.js")
	if err != nil {
		return err
	}
	e.head = append(e.head, fmt.Sprintf(`<script defer src="%s"%s data-root="%s/"></script>`, script, emptyID, e.Address.Base))
	return e.folder.write(serviceWorkerName, worker)
}

// writeOfflineManifest must be the last step, because the export's ID covers all files.
func (e *export) writeOfflineManifest(ctx context.Context) error {
	return identify(ctx, e.folder, e.Address.Base, e.Server.Assets.Files())
}

// identify derives the export's ID from the files written so far, puts it into the pages, and writes offline/ID.json.
func identify(ctx context.Context, out *folder, base string, built []manifest.File) error {
	m := offlineManifest{Files: map[string]string{}, Pages: map[string][]string{}}
	files := out.files()
	var listing bytes.Buffer
	for _, f := range files {
		fmt.Fprintf(&listing, "%s %q\n", f.hash, f.name)
		m.Files[f.name] = f.hash
		if strings.HasPrefix(f.name, "assets/") && !strings.HasSuffix(f.name, ".wasm") && !strings.HasSuffix(f.name, ".txt") {
			m.Common = append(m.Common, f.name)
		}
	}
	m.ID = hashOf(listing.Bytes())

	needs := newNeedsFinder(base, built, m.Files)
	for i := range out.written {
		f := &out.written[i]
		if err := ctx.Err(); err != nil {
			return err
		}
		if !strings.HasSuffix(f.name, ".html") {
			continue
		}
		page, err := out.root.ReadFile(f.staged)
		if err != nil {
			return err
		}
		before, after, ok := bytes.Cut(page, []byte(emptyID))
		if !ok { // a redirect, or a lesson's attachment
			continue
		}
		page = slices.Concat(before, fmt.Appendf(nil, ` data-export="%s"`, m.ID), after)
		if err := out.root.WriteFile(f.staged, page, 0o644); err != nil {
			return err
		}
		f.hash, f.size = hashOf(page), len(page)
		m.Files[f.name] = f.hash
		if f.name != "404.html" {
			m.Pages[f.name] = append(m.Pages[f.name], needs.of(page)...)
		}
		if main := variantSuffix.ReplaceAllString(f.name, "index.html"); main != f.name {
			m.Pages[main] = append(m.Pages[main], append(needs.of(page), f.name)...)
		}
	}
	for name, all := range m.Pages {
		m.Pages[name] = append([]string{}, slices.Compact(slices.Sorted(slices.Values(all)))...) // never null
	}
	data, err := json.Marshal(m)
	if err != nil {
		return err
	}
	return out.write("offline/"+m.ID+".json", data)
}
