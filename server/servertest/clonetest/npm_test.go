package clonetest

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/web/tests/chromium"
)

const (
	figure = `<!doctype html><html lang="en"><title>Somebody's notes</title>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src 'self'; script-src 'self' 'wasm-unsafe-eval'; worker-src blob:; font-src data:">
<script type="module" src="SCRIPT"></script>
<quorum-lab scenario="raft/leader-crash" nodes="3" settings="PreVote=true"></quorum-lab>`

	// runs is true once the cluster has taken a few steps without any request to another origin.
	runs = `(() => {
	if (!window.steps) {
		window.steps = -1;
		document.addEventListener("ql-moment", (e) => (steps = e.detail.event));
	}
	[...document.querySelector("quorum-lab").shadowRoot?.querySelectorAll(".alive button") ?? []].find((b) => b.textContent === "Step")?.click();
	return steps > 5 && performance.getEntriesByType("resource").every((e) => ["data:", "blob:", location.origin].some((own) => e.name.startsWith(own)));
})()`
)

func TestTheNpmPackageRunsWhenSelfHosted(t *testing.T) {
	prereq.Require(t, prereq.Site, prereq.NodeModules, prereq.Program("npm", "npm"), prereq.Program("git", "git"), chromium.Installed)
	dir := t.TempDir()
	made := filepath.Join(dir, "made")
	command{root(t), nil}.must(t, "go", "run", "./server/cmd/assets", "-npm", made)
	c := command{dir, []string{"npm_config_cache=" + filepath.Join(dir, "cache"), "npm_config_offline=true", "GIT_AUTHOR_NAME=a", "GIT_AUTHOR_EMAIL=a@a", "GIT_COMMITTER_NAME=a", "GIT_COMMITTER_EMAIL=a@a"}}
	c.env = append(c.env, "GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=core.compression", "GIT_CONFIG_VALUE_0=0") // the modules are large
	archive := strings.TrimSpace(c.must(t, "npm", "pack", "--silent", made))
	installed := func(name, from string) string {
		app := filepath.Join(dir, "site", name)
		write(t, filepath.Join(app, "package.json"), `{"private": true, "type": "module"}`)
		command{app, c.env}.must(t, "npm", "install", "--no-audit", "--no-fund", from)
		return app
	}

	bundled := installed("bundled", filepath.Join(dir, archive))
	write(t, filepath.Join(bundled, "app.js"), `import "quorumlab";`)
	if r := api.Build(api.BuildOptions{
		AbsWorkingDir: bundled, EntryPoints: []string{"app.js"}, Outdir: "out", Write: true, Bundle: true, Splitting: true, Format: api.FormatESModule,
	}); len(r.Errors)+len(r.Warnings) > 0 {
		t.Fatalf("%v %v", r.Errors, r.Warnings)
	}
	write(t, filepath.Join(bundled, "index.html"), strings.ReplaceAll(figure, "SCRIPT", "out/app.js"))
	checkTypes(t, bundled)

	git := command{made, c.env}
	git.must(t, "git", "init", "--quiet")
	git.must(t, "git", "add", "--all")
	git.must(t, "git", "commit", "--quiet", "--message=The package")
	copied := installed("copied", "git+file://"+filepath.ToSlash(made))
	write(t, filepath.Join(copied, "index.html"), strings.ReplaceAll(figure, "SCRIPT", "node_modules/quorumlab/quorumlab.js"))

	site := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer site.Close()
	browser, end, err := chromium.Start(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer end()
	for _, name := range []string{"bundled", "copied"} {
		waitInPage(t, browser, site.URL+"/site/"+name+"/", runs)
	}
}

// waitInPage opens a page and waits until a JavaScript expression is true.
func waitInPage(t *testing.T, browser context.Context, url, holds string) {
	t.Helper()
	page, closePage := chromedp.NewContext(browser)
	defer closePage()
	err := chromedp.Do(page, chromedp.Navigate(url))
	if err == nil {
		_, err = chromedp.Run(page, chromedp.Poll[any](holds, chromedp.WithPollingInterval(100*time.Millisecond)))
	}
	if err != nil {
		text, _ := chromedp.Run(page, chromedp.Evaluate[string](`document.querySelector("quorum-lab")?.shadowRoot?.textContent ?? document.body.innerText`))
		t.Errorf("%s: %v\n%s", url, err, text)
	}
}

// checkTypes type-checks uses of the element in TypeScript and JSX, against a minimal stub of React's types.
func checkTypes(t *testing.T, app string) {
	t.Helper()
	for name, text := range map[string]string{
		"tag.ts":    `import "quorumlab"; document.querySelector("quorum-lab")?.setAttribute("at", "513ms");`,
		"react.tsx": `import "quorumlab/react"; export const tag = <quorum-lab scenario="raft/leader-crash" nodes={3} />;`,
		"wrong.ts":  `import type { QuorumLabAttributes } from "quorumlab"; export const a: QuorumLabAttributes = { theme: "blue" };`,
		"node_modules/react/index.d.ts": `export interface HTMLAttributes<T> { id?: string; ref?: (e: T) => void }
			export type DetailedHTMLProps<A, T> = A & { key?: string; of?: T };
			export namespace JSX { interface IntrinsicElements { p: HTMLAttributes<HTMLElement> } }`,
		"node_modules/react/jsx-runtime.d.ts": `export { JSX } from "./index.js";`,
		"node_modules/react/package.json":     `{"name": "react", "types": "index.d.ts"}`,
	} {
		write(t, filepath.Join(app, filepath.FromSlash(name)), text)
	}
	tsc := filepath.Join(root(t), "web", "node_modules", ".bin", "tsc")
	stdout, _, _ := command{app, nil}.run(t, tsc, "--noEmit", "--strict", "--jsx", "react-jsx", "--target", "es2022", "--module", "esnext", "--moduleResolution", "bundler", "--types", "", "tag.ts", "react.tsx", "wrong.ts")
	if !strings.HasPrefix(stdout, "wrong.ts(1,") || strings.Count(stdout, "error") != 1 {
		t.Errorf("expected one error, in wrong.ts; got\n%s", stdout)
	}
}

func write(t *testing.T, file, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
