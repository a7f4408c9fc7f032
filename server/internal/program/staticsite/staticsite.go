// Package staticsite writes the site as files for a static host. It asks the site's own handler for every page and file, so an
// export shows what the server would.
//
//	staticsite.go  the steps of an export
//	address.go     where the site will be published
//	fetch.go       requests to the handler, and what each response becomes
//	page.go        the changes to a page
//	query.go       URLs with a query
//	search.go      the entries for the site search
//	previews.go    the images for link previews
//	folder.go      writing the files without harming the user's
//	offline.go     the service worker and its manifest
package staticsite

import (
	"context"
	"errors"
	"sync"

	server "quorumlab/server/routes"
)

// A Site is what to export.
type Site struct {
	Server  *server.Server // made with Config.Static, and with Address.URL() as Config.URL
	Address Address

	// Progress, if not nil, is called after each file, one call at a time. total grows when a page links to something new.
	Progress func(stage string, done, total int)
}

// A Report describes a finished export.
type Report struct {
	Pages, Files int // Files includes the pages
	Bytes        int64
	Removed      int      // files of the previous export that this one does not have
	Warnings     []string // such as a link to a page that does not exist
}

// An export is one run of Write.
type export struct {
	Site
	folder *folder

	// head holds tags for the head of every page, with the base path in their URLs (see assetURL). Add to it before writePages runs.
	head []string

	queries queries

	wrongPath    []byte // the script that every page contains
	originScript string // the tag of the script that completes embed code

	mu       sync.Mutex // guards the fields below
	report   Report
	previews map[string]bool // by path
}

// Write exports the site to dir. Nothing in dir changes until every file is ready.
func Write(ctx context.Context, dir string, site Site) (_ Report, err error) {
	f, err := openFolder(dir)
	if err != nil {
		return Report{}, err
	}
	defer func() { err = errors.Join(err, f.close()) }()
	e := &export{Site: site, folder: f, previews: map[string]bool{}}
	// Files are moved into place in this order, so a page never refers to an asset that is not there yet.
	for _, step := range []func(context.Context) error{
		e.loadScripts,
		e.writeAssets,
		// Steps that add to e.head go here.
		e.writeServiceWorker,
		e.writeSearch,
		e.writeVariants,
		e.writePages,
		e.writeHostFiles,
		e.writePreviews,
		// Steps that need the list of all files, e.folder.files(), go here.
		e.writeOfflineManifest,
	} {
		if err := step(ctx); err != nil {
			return Report{}, err
		}
	}
	if err := ctx.Err(); err != nil {
		return Report{}, err
	}
	for _, written := range f.files() {
		e.report.Files++
		e.report.Bytes += int64(written.size)
	}
	e.report.Removed, err = f.commit()
	return e.report, err
}

// assetURL returns the URL of the asset with this name, such as "find.js", including the base path.
func (e *export) assetURL(name string) (string, error) {
	url, err := e.Server.Assets.URL(name)
	return e.Address.Base + url, err
}
