// Command assets builds everything that a browser loads, into server/assets/dist: the WASM modules, the scripts,
// the styles with their fonts, and the icon, each under a name that bears a hash of its content, each compressed once
// with brotli and, except for modules, gzip, and a manifest of them all. What the server alone reads, the marks of pages and the licences of what is shipped, lies there as well.
//
// It reads web/ and its node_modules, wasm/ and the Go toolchain; `make build` calls it when one of those has changed. With -npm it
// makes the npm package of the element; `make npm` calls it so. With -serve it starts the server first and builds behind it; `make run` calls
// it so.
// Run it from the root of the repository.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/licenses"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/modules"
)

func main() {
	var o options
	flag.StringVar(&o.dist, "dist", "server/assets/dist", "the output `directory`")
	flag.StringVar(&o.web, "web", "web", "the `directory` with the TypeScript sources and node_modules")
	flag.StringVar(&o.cache, "cache", "build/cache", "the cache `directory` for compressed files and prerendered figures")
	flag.IntVar(&o.quality, "brotli", manifest.QualityShipped, "the brotli `level`, 0 to 11; below 9 makes a development build, with fast gzip and fewer prerendered figures")
	flag.StringVar(&o.drafts, "drafts", "", "take the modules from the site of -serve in this `directory`, and print each manifest as JSON")
	var s serveOptions
	serving := flag.Bool("serve", false, "serve the site while building it, and rebuild it after edits; arguments are passed to quorumlab serve")
	flag.BoolVar(&s.built, "built", false, "with -serve: dist is up to date, so build only the server")
	flag.StringVar(&s.addr, "addr", ":8080", "with -serve: the site's `address`")
	flag.BoolVar(&s.standIn, "stand-in", false, "with -serve: web/standin has the address, and gives it up when a line is written to descriptor 3")
	pack := flag.String("npm", "", "only write the npm package to this `directory`, from the existing build")
	version := flag.String("version", "", "the `version` of the npm package (default: derived from the build ID)")
	flag.Parse()
	if *serving {
		if err := serve(o, s, flag.Args()); err != nil {
			fmt.Fprintln(os.Stderr, "assets:", err)
			os.Exit(1)
		}
		return
	}
	if flag.NArg() > 0 {
		fmt.Fprintf(os.Stderr, "assets: unexpected arguments %q\n", flag.Args())
		os.Exit(2)
	}
	if *pack != "" {
		if err := npm(o, *pack, *version); err != nil {
			fmt.Fprintln(os.Stderr, "assets:", err)
			os.Exit(1)
		}
		fmt.Printf("assets: wrote the npm package to %s\n", *pack)
		return
	}
	report := func(*manifest.Manifest) error { return nil }
	if o.drafts != "" {
		report = func(m *manifest.Manifest) error { return json.NewEncoder(os.Stdout).Encode(m) }
	}
	m, err := build(context.Background(), o, report)
	if err != nil {
		fmt.Fprintln(os.Stderr, "assets:", err)
		os.Exit(1)
	}
	o.say(fmt.Sprintf("%d files in %s, build %s", len(m.Files), o.dist, m.Build[:16]))
}

type options struct {
	dist, web, cache string
	drafts           string // a directory of modules that need not be compiled again; "" for none
	quality          int
}

// An output is a file on its way into dist.
type output struct {
	manifest.File
	data   []byte
	inputs []string // of a bundle: the sources that something of is in it, relative to web
}

// build makes all outputs, and puts them into dist. The manifest comes last, and what it no longer names is removed
// after that, so a dist that was whole stays whole if anything fails on the way.
// It calls usable with a manifest of the files in dist: once when pages and rooms can run on them, and again at the end.
func build(ctx context.Context, o options, usable func(*manifest.Manifest) error) (*manifest.Manifest, error) {
	o.say("compiling the engines to WebAssembly")
	built, err := loadModules(ctx, o)
	if err != nil {
		return nil, err
	}
	engines, apart := splitModules(built)
	id, whyPlain := buildID(engines), modules.WhyPlain(engines[0].data)
	if whyPlain != "" {
		fmt.Fprintln(os.Stderr, "assets: building plain modules, which run more slowly, because "+whyPlain)
	}
	sources, err := manifest.SourcesOf(os.DirFS("."))
	if err != nil {
		return nil, err
	}
	manifestWith := func(files ...[]output) *manifest.Manifest {
		m := manifestOf(slices.Concat(files...), id)
		m.Quality, m.Plain, m.Sources = o.quality, whyPlain != "", sources
		return m
	}

	o.say("bundling and compressing")
	var pages []output
	var g errgroup.Group
	g.Go(func() error { return store(built, o) })
	g.Go(func() (err error) {
		if pages, err = pageFiles(o.web, engines, apart, id); err != nil {
			return err
		}
		pages = append(pages, placeholders()...)
		return store(pages, o)
	})
	if err := g.Wait(); err != nil {
		return nil, err
	}
	if err := usable(manifestWith(built, pages)); err != nil {
		return nil, err
	}

	o.say("prerendering figures")
	pages = pages[:len(pages)-len(placeholders())]
	rest, err := slowFiles(ctx, o, engines, pages)
	if err != nil {
		return nil, err
	}
	m := manifestWith(built, pages, rest)
	if err := m.Write(o.dist); err != nil {
		return nil, err
	}
	return m, errors.Join(usable(m), sweep(o.dist, m), prune(o.cache, cacheBytes))
}

// slowFiles makes and stores what the site can start without: the pictures, the files of exported sites, and the
// license texts.
func slowFiles(ctx context.Context, o options, engines, pages []output) ([]output, error) {
	pictures := make([]output, 2)
	var others []output
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() (err error) {
		if pictures[0], err = firsts(ctx, o, engines); err != nil {
			return err
		}
		if pictures[1], err = thumbnails(ctx, o, engines); err != nil {
			return err
		}
		return store(pictures, o)
	})
	g.Go(func() error {
		static, err := staticFiles(ctx, o.web)
		if err != nil {
			return err
		}
		texts, err := licenseList(o.web, slices.Concat(pages, static))
		if err != nil {
			return err
		}
		others = append(static, texts)
		return store(others, o)
	})
	err := g.Wait()
	return slices.Concat(pictures, others), err
}

// placeholders are empty versions of the slow files that the server needs to start.
func placeholders() []output {
	return []output{hashed(licenses.FileName, serverOnly, []byte("[]")), hashed("firsts.json", serverOnly, []byte("{}"))}
}

// pageFiles are the scripts, styles, fonts, icon and marks. The scripts name the modules and the build.
func pageFiles(web string, engines, apart []output, id string) ([]output, error) {
	bundles, err := bundle(web, engines, apart, id)
	if err != nil {
		return nil, err
	}
	icon, err := icon()
	if err != nil {
		return nil, err
	}
	drawn, err := marks(web)
	if err != nil {
		return nil, err
	}
	fonts, err := previewFonts(web)
	if err != nil {
		return nil, err
	}
	return append(bundles, icon, drawn, fonts), nil
}

func manifestOf(files []output, id string) *manifest.Manifest {
	m := &manifest.Manifest{Build: id, Bridge: bridge.Version}
	for _, f := range files {
		m.Files = append(m.Files, f.File)
	}
	slices.SortFunc(m.Files, byPath)
	m.Files = slices.CompactFunc(m.Files, func(a, b manifest.File) bool { return a.Path == b.Path }) // two bundles can have the same chunk
	return m
}

func byPath(a, b manifest.File) int { return strings.Compare(a.Path, b.Path) }

// say prints progress, except with -drafts, whose output a program reads.
func (o options) say(what string) {
	if o.drafts == "" {
		fmt.Println("assets: " + what)
	}
}

// sweep removes from dist what the manifest does not name, but for the committed .gitignore.
func sweep(dist string, m *manifest.Manifest) error {
	keep := map[string]bool{manifest.FileName: true, ".gitignore": true}
	for _, f := range m.Files {
		keep[f.Path], keep[f.Path+".gz"], keep[f.Path+".br"] = !f.CompressedOnly(), f.Gz > 0, f.Br > 0
	}
	entries, err := os.ReadDir(dist)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if !keep[e.Name()] {
			if err := os.RemoveAll(filepath.Join(dist, e.Name())); err != nil {
				return err
			}
		}
	}
	return nil
}
