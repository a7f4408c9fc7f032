package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/protocols/all"
	"quorumlab/protocols/configfile"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/catalog"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/modules"
)

// bundle makes the scripts and styles of web. Each bundle is told, by what its source names as __…__, where those made
// before it are: the worker where the modules are, the element where these, the worker, the styles and the frame are.
func bundle(web string, built, apart []output, id string) ([]output, error) {
	web, err := filepath.Abs(web)
	if err != nil {
		return nil, err
	}
	wasmExec, err := modules.Exec()
	if err != nil {
		return nil, err
	}
	urls, sizes := make(map[string]string), make(map[string]int)
	inWorker := slices.Clone(built)
	for _, name := range append(modules.Starters(), modules.Config) { // they run in the same script as the build's engines
		m, _ := find(apart, name+".wasm")
		inWorker = append(inWorker, m)
	}
	for _, m := range inWorker {
		name := strings.TrimSuffix(m.Name, ".wasm")
		urls[name], sizes[name] = m.Path, m.Size // beside the worker, wherever that is served
	}
	moduleURLs, err := json.Marshal(urls)
	if err != nil {
		return nil, err
	}
	moduleSizes, err := json.Marshal(sizes)
	if err != nil {
		return nil, err
	}
	moduleOf, err := json.Marshal(all.Families())
	if err != nil {
		return nil, err
	}
	grader, _ := find(apart, modules.LessonGrader+".wasm")
	defines := map[string]string{"__MODULE_OF__": strconv.Quote(string(moduleOf)), "__BUILD__": strconv.Quote(id), "__WASM_URLS__": string(moduleURLs), "__WASM_SIZES__": string(moduleSizes),
		"__CONFIGURABLE__": configurable(),
		"__PART_SIZE__":    strconv.Itoa(manifest.PartSize), "__BRIDGE__": strconv.Itoa(bridge.Version),
		"__LESSON_GRADER_URL__": strconv.Quote(grader.Path), "__LESSON_GRADER_SIZE__": strconv.Itoa(grader.Size),
		"__FIND_URL__": strconv.Quote(apart[0].Path), "__FIND_SIZE__": strconv.Itoa(apart[0].Size),
		"__RAFT_FIND_URL__": strconv.Quote(apart[1].Path), "__RAFT_FIND_SIZE__": strconv.Itoa(apart[1].Size),
		"__SCRIPT_FIND_URL__": strconv.Quote(apart[2].Path), "__SCRIPT_FIND_SIZE__": strconv.Itoa(apart[2].Size)}

	// The worker and what runs before the first paint are classic scripts: the one for every browser's worker, the other
	// since a module would come too late.
	classic := api.BuildOptions{
		EntryPoints: []string{"src/entry/worker.ts", "src/entry/pool-worker.ts", "src/entry/first.ts", "src/assembly/element/fold.ts", "src/entry/wrong-path.ts", "src/entry/embed-origin.ts"},
		Format:      api.FormatIIFE,
		Alias:       map[string]string{"wasm_exec": wasmExec},
		Define:      defines,
	}
	scripts, err := esbuild(web, classic)
	if err != nil {
		return nil, err
	}
	styles, err := esbuild(web, api.BuildOptions{
		EntryPoints: []string{"styles/quorumlab.css", "styles/site.css", "styles/home.css", "styles/lesson.css", "styles/markdown.css", "styles/interview.css", "styles/lists.css", "styles/map.css", "styles/glossary.css", "styles/evidence.css", "styles/labs.css", "styles/design.css", "styles/roles.css", "styles/room.css", "styles/results.css", "styles/assign.css", "styles/console.css",
			"styles/desk.css", "styles/gradebook.css", "styles/student.css", "styles/answers.css", "styles/manual.css"},
		Loader: map[string]api.Loader{".woff2": api.LoaderFile, ".svg": api.LoaderFile},
	})
	if err != nil {
		return nil, err
	}
	defines = maps.Clone(defines)
	if defines["__RECIPES__"], err = searchPresets(); err != nil {
		return nil, err
	}
	defines["__PLAY_URL__"] = strconv.Quote("/play/" + catalog.Featured)
	for name, made := range map[string]string{"__WORKER_URL__": "worker.js", "__POOL_WORKER_URL__": "pool-worker.js", "__STYLES_URL__": "quorumlab.css", "__LESSON_STYLES_URL__": "lesson.css"} {
		f, ok := find(slices.Concat(scripts, styles), made)
		if !ok {
			return nil, fmt.Errorf("the bundler did not produce %s", made)
		}
		defines[name] = strconv.Quote(f.URL())
	}
	sheet, _ := find(styles, "quorumlab.css")
	text, err := json.Marshal(string(sheet.data))
	if err != nil {
		return nil, err
	}
	defines["__STYLES_TEXT__"] = string(text)
	oneFile, err := standalone(web, built, id, defines)
	if err != nil {
		return nil, err
	}
	// The table of modules is a string, because the bundler would put an object in a chunk that every page loads.
	defines["__STANDALONE_URL__"], defines["__WASM_FILES__"] = strconv.Quote(oneFile.URL()), strconv.Quote(string(moduleURLs))
	frame, err := frame(web, defines)
	if err != nil {
		return nil, err
	}
	f, _ := find(frame, frameName)
	defines["__FRAME_URL__"] = strconv.Quote(f.URL())
	pool, err := esbuild(web, splitting("src/model/engine/pool.ts", defines))
	if err != nil {
		return nil, err
	}
	f, _ = find(pool, "pool.js")
	defines["__POOL_URL__"] = strconv.Quote(f.URL())
	page, err := together(web, "src/assembly/element/quorum-lab.ts", splitting("src/entry/quorum-lab.ts", defines))
	if err != nil {
		return nil, err
	}
	lesson, err := lessonPage(web, defines)
	if err != nil {
		return nil, err
	}
	interview, err := esbuild(web, splitting("src/entry/interview.ts", defines, "src/entry/practice.ts"))
	if err != nil {
		return nil, err
	}
	labs, err := esbuild(web, splitting("src/entry/lab.ts", defines, "src/entry/labs.ts"))
	if err != nil {
		return nil, err
	}
	design, err := esbuild(web, splitting("src/entry/design.ts", defines))
	if err != nil {
		return nil, err
	}
	roles, err := esbuild(web, splitting("src/entry/roles.ts", defines))
	if err != nil {
		return nil, err
	}
	results, err := esbuild(web, splitting("src/entry/results.ts", defines, "src/entry/gradebook.ts", "src/entry/desk.ts", "src/entry/student.ts", "src/entry/answers.ts"))
	if err != nil {
		return nil, err
	}
	assign, err := esbuild(web, splitting("src/entry/assign.ts", nil))
	if err != nil {
		return nil, err
	}
	finder, err := esbuild(web, splitting("src/entry/find.ts", nil))
	if err != nil {
		return nil, err
	}
	ofMap, err := esbuild(web, splitting("src/entry/map.ts", nil))
	if err != nil {
		return nil, err
	}
	begin, err := esbuild(web, splitting("src/pages/page/begin.ts", nil))
	if err != nil {
		return nil, err
	}
	forOlder, err := legacyScripts(web, page)
	if err != nil {
		return nil, err
	}
	offline, err := offlineScripts(web)
	if err != nil {
		return nil, err
	}
	return slices.Concat(scripts, styles, offline, []output{oneFile}, frame, pool, page, lesson, interview, labs, design, roles, results, assign, finder, ofMap, begin, forOlder), nil
}

// configurable is the definition of __CONFIGURABLE__ for the site's own scripts.
func configurable() string { return strconv.Quote(strings.Join(configfile.Protocols(), " ")) }

// lessonPage bundles what a lesson's page loads besides. It shares no file with the element, which other pages would then
// have to fetch in two steps, and speaks to it only through the DOM.
func lessonPage(web string, defines map[string]string) ([]output, error) {
	return together(web, "src/entry/lesson.ts", splitting("src/entry/lesson.ts", defines))
}

// splitting bundles a script that loads parts of itself only when they are wanted, with others that share some of them.
func splitting(entry string, defines map[string]string, more ...string) api.BuildOptions {
	return api.BuildOptions{
		EntryPoints: append([]string{entry}, more...),
		Format:      api.FormatESModule,
		Splitting:   true,
		Define:      defines,
		Loader:      map[string]api.Loader{".css": api.LoaderText}, // of parts that are loaded later
	}
}

func find(files []output, name string) (output, bool) {
	i := slices.IndexFunc(files, func(f output) bool { return f.Name == name })
	if i < 0 {
		return output{}, false
	}
	return files[i], true
}

// esbuild runs one build and gives what comes of it.
func esbuild(web string, o api.BuildOptions) ([]output, error) {
	built, meta, err := bundled(web, o)
	if err != nil {
		return nil, err
	}
	var files []output
	for _, f := range built {
		path := filepath.Base(f.Path)
		contentType, ok := contentTypes[filepath.Ext(path)]
		if !ok {
			return nil, fmt.Errorf("bundling: %s: unknown content type", path)
		}
		files = append(files, output{manifest.File{
			Name: unhashed(path), Path: path, Type: contentType, Size: len(f.Contents),
			Needs: meta.needs("dist/" + path),
		}, f.Contents, slices.Sorted(maps.Keys(meta.Outputs["dist/"+path].Inputs))})
	}
	return files, nil
}

// promised are the oldest browsers in which everything runs. What older ones are told says the same: web/src/base/words/old-browser.ts.
var promised = []api.Engine{{Name: api.EngineSafari, Version: "16.4"}, {Name: api.EngineIOS, Version: "16.4"}, {Name: api.EngineFirefox, Version: "121"}, {Name: api.EngineChrome, Version: "111"}}

// bundled makes files as the site serves them, each under a name that bears its content, and gives them with the bundler's report.
func bundled(web string, o api.BuildOptions) ([]api.OutputFile, metafile, error) {
	o.PublicPath = manifest.URLPrefix
	o.External = []string{manifest.URLPrefix + "*"} // a script that several others share
	o.EntryNames, o.ChunkNames, o.AssetNames = "[name]-[hash]", "[name]-[hash]", "[name]-[hash]"
	return run(web, o)
}

// run runs the bundler, with what all builds share.
func run(web string, o api.BuildOptions) ([]api.OutputFile, metafile, error) {
	o.AbsWorkingDir = web
	o.Outdir = filepath.Join(web, "dist") // never written: it only gives the outputs their relative names
	o.Bundle, o.Metafile, o.Write = true, true, false
	o.MinifyWhitespace, o.MinifyIdentifiers, o.MinifySyntax = true, true, true
	if o.Target == api.DefaultTarget {
		o.Engines = promised
	}
	o.Charset = api.CharsetUTF8
	o.LegalComments = api.LegalCommentsLinked
	o.LogLevel = api.LogLevelSilent

	r := api.Build(o)
	var meta metafile
	if len(r.Errors)+len(r.Warnings) > 0 {
		text := api.FormatMessages(append(r.Errors, r.Warnings...), api.FormatMessagesOptions{Kind: api.ErrorMessage})
		return nil, meta, fmt.Errorf("bundling %s:\n%s", strings.Join(o.EntryPoints, ", "), strings.Join(text, ""))
	}
	if err := json.Unmarshal([]byte(r.Metafile), &meta); err != nil {
		return nil, meta, fmt.Errorf("bundling: cannot parse the esbuild metafile: %w", err)
	}
	return r.OutputFiles, meta, nil
}

var contentTypes = map[string]string{
	".js":    "text/javascript; charset=utf-8",
	".css":   "text/css; charset=utf-8",
	".woff2": "font/woff2",
	".svg":   "image/svg+xml",
	".txt":   "text/plain; charset=utf-8",
}

// unhashed undoes "[name]-[hash]": quorum-lab-AB12CD34.js is quorum-lab.js.
func unhashed(path string) string {
	stem, ext, _ := strings.Cut(path, ".")
	if i := strings.LastIndexByte(stem, '-'); i > 0 {
		stem = stem[:i]
	}
	return stem + "." + ext
}

// A metafile is the part of esbuild's report that tells what a page loads at once, what each output is made of, and what
// sources import.
type metafile struct {
	Inputs map[string]struct {
		Imports []struct{ Path, Kind string }
	}
	Outputs map[string]struct {
		Imports []struct{ Path, Kind string }
		Inputs  map[string]any
	}
}

// needs returns what a script imports statically, itself or through others.
func (m metafile) needs(path string) []string {
	seen := make(map[string]bool)
	var visit func(string)
	visit = func(path string) {
		for _, i := range m.Outputs[path].Imports {
			if i.Kind == "import-statement" && !seen[i.Path] {
				seen[i.Path] = true
				visit(i.Path)
			}
		}
	}
	visit(path)
	var names []string
	for _, path := range slices.Sorted(maps.Keys(seen)) {
		names = append(names, filepath.Base(path))
	}
	return names
}

// writeFile puts data at path in one step, so that no reader, a second build among them, sees half of it.
func writeFile(path string, data []byte) error {
	f, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path)+"-*.part")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	_, err = f.Write(data)
	if err := errors.Join(err, f.Chmod(0o644), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), path)
}
