package staticsite

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"quorumlab/server/assets"
	"quorumlab/server/assets/manifest"
)

// A response is what the site's handler wrote.
type response struct {
	status int
	header http.Header
	body   bytes.Buffer
}

func (r *response) Header() http.Header         { return r.header }
func (r *response) WriteHeader(status int)      { r.status = cmp.Or(r.status, status) }
func (r *response) Write(b []byte) (int, error) { r.WriteHeader(http.StatusOK); return r.body.Write(b) }

func (r *response) isHTML() bool { return strings.HasPrefix(r.header.Get("Content-Type"), "text/html") }

// request asks the site for target, an escaped path with an optional query and without the base path.
func (e *export) request(ctx context.Context, target string) (*response, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, e.Address.URL()+target, nil)
	if err != nil {
		return nil, err
	}
	// Modules are stored gzipped under their usual names, because a host may not compress them. web/src/model/engine/download.ts inflates them.
	if strings.HasPrefix(target, manifest.URLPrefix) && strings.HasSuffix(target, ".wasm") {
		req.Header.Set("Accept-Encoding", "gzip")
	}
	r := &response{header: http.Header{}}
	e.Server.Handler().ServeHTTP(r, req)
	return r, ctx.Err()
}

// get is like request, but any status other than 200 is an error.
func (e *export) get(ctx context.Context, target string) (*response, error) {
	r, err := e.request(ctx, target)
	if err == nil && r.status != http.StatusOK {
		err = statusError(target, r)
	}
	return r, err
}

func statusError(target string, r *response) error {
	why := http.StatusText(r.status)
	if !r.isHTML() {
		why = strings.TrimSpace(r.body.String())
	}
	return fmt.Errorf("cannot export %s: status %d: %s", target, r.status, why)
}

func escaped(path string) string { return (&url.URL{Path: path}).EscapedPath() }

// each calls do for the paths in parallel, and reports progress. done is the number of paths that the stage has finished before.
func (e *export) each(ctx context.Context, stage string, done int, paths []string, do func(ctx context.Context, path string) error) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(runtime.GOMAXPROCS(0))
	var mu sync.Mutex
	total := done + len(paths)
	for _, path := range paths {
		group.Go(func() error {
			if err := ctx.Err(); err != nil {
				return err
			}
			if err := do(ctx, path); err != nil {
				return err
			}
			mu.Lock()
			defer mu.Unlock()
			if done++; e.Progress != nil {
				e.Progress(stage, done, total)
			}
			return nil
		})
	}
	return group.Wait()
}

// copyFile writes the response for path to the file of the same name.
func (e *export) copyFile(ctx context.Context, path string) error {
	r, err := e.get(ctx, escaped(path))
	if err != nil {
		return err
	}
	body := r.body.Bytes()
	if r.isHTML() { // the frame that runs the engines for other origins
		body = bytes.Replace(body, []byte("<title>"), []byte(policyTag(r.header)+"<title>"), 1)
	}
	return e.folder.write(path[1:], body)
}

// writeAssets writes the scripts, styles, fonts and modules.
func (e *export) writeAssets(ctx context.Context) error {
	var paths []string
	for _, f := range e.Server.Assets.Files() {
		switch {
		case f.Name == assets.Own+".wasm":
			paths = append(paths, manifest.URLPrefix+f.Name) // the worker does not know its hash
		case f.Type != "application/json" && f.Type != "application/zip": // only the server reads those
			paths = append(paths, f.URL())
		}
	}
	return e.each(ctx, "Engines and scripts", 0, paths, e.copyFile)
}

// writePages writes the server's list of paths, and then whatever else those pages link to.
func (e *export) writePages(ctx context.Context) error {
	const stage = "Pages and scenarios"
	listed := e.Server.StaticPaths()
	linkedFrom := map[string]string{} // "" for a listed path
	for _, path := range listed {
		linkedFrom[path] = ""
	}
	var mu sync.Mutex
	for done, paths := 0, listed; len(paths) > 0; {
		var next []string
		err := e.each(ctx, stage, done, paths, func(ctx context.Context, path string) error {
			mu.Lock()
			from := linkedFrom[path]
			mu.Unlock()
			links, err := e.writePath(ctx, path, from)
			mu.Lock()
			defer mu.Unlock()
			for _, link := range links {
				if _, seen := linkedFrom[link]; !seen {
					linkedFrom[link], next = path, append(next, link)
				}
			}
			return err
		})
		if err != nil {
			return err
		}
		done, paths = done+len(paths), next
	}
	slices.Sort(e.report.Warnings)
	return nil
}

// writePath writes one page, redirect or file, and returns the paths that it links to. from is the page that links to it, if any.
func (e *export) writePath(ctx context.Context, path, from string) (links []string, _ error) {
	r, err := e.request(ctx, escaped(path))
	switch {
	case err != nil:
		return nil, err
	case r.status == http.StatusNotFound && from != "":
		e.mu.Lock()
		defer e.mu.Unlock()
		e.report.Warnings = append(e.report.Warnings, fmt.Sprintf("%s links to %s, which does not exist", from, path))
		return nil, nil
	case r.header.Get("Location") != "":
		page := e.redirectPage(r.header.Get("Location"))
		return e.links(page), e.folder.write(pageFile(path), page)
	case r.status != http.StatusOK:
		return nil, statusError(path, r)
	case r.isHTML():
		return e.links(r.body.Bytes()), e.writePage(path, r)
	}
	return nil, e.folder.write(path[1:], r.body.Bytes())
}

// writePage writes r as the page at path, such as "/lessons/elections".
func (e *export) writePage(path string, r *response) error {
	e.mu.Lock()
	e.report.Pages++
	e.mu.Unlock()
	return e.folder.write(pageFile(path), e.page(path, r))
}

// pageFile returns the name of the file that a static host serves for the page at path.
func pageFile(path string) string {
	return strings.TrimPrefix(strings.TrimSuffix(path, "/")+"/index.html", "/")
}

// writeHostFiles writes the files that hosts and crawlers look for.
func (e *export) writeHostFiles(ctx context.Context) error {
	r, err := e.request(ctx, "/404.html")
	if err != nil {
		return err
	}
	if err := e.folder.write("404.html", e.page("", r)); err != nil {
		return err
	}
	if e.Address.Origin != "" {
		if r, err = e.get(ctx, "/sitemap.xml"); err != nil {
			return err
		}
		if err := e.folder.write("sitemap.xml", sitemapLocation.ReplaceAll(r.body.Bytes(), []byte("$1/</loc>"))); err != nil {
			return err
		}
	}
	return e.folder.write(".nojekyll", nil) // GitHub Pages would run Jekyll, which omits some files
}

// sitemapLocation matches the end of a page's URL that has no final slash.
var sitemapLocation = regexp.MustCompile(`([^/])</loc>`)
