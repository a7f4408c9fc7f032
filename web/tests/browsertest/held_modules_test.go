package browsertest

import (
	"context"
	"fmt"
	"sync"

	"quorumlab/server/assets"
	"quorumlab/wasm/modules"
	"quorumlab/web/tests/internal/testkit"
)

// moduleBinding is the function with which a page tells its profile the name of a module that it uses.
const moduleBinding = "usesModule"

// reportModules calls moduleBinding once for each module that the page asks a worker to run.
const reportModules = `{
	const post = Worker.prototype.postMessage, reported = new Set();
	Worker.prototype.postMessage = function (message, ...more) {
		const pooled = {raft: '` + modules.RaftFind + `', script: '` + modules.ScriptFind + `'}[message?.kind];
		const name = pooled ?? message?.kind ?? message?.module;
		if (typeof name === 'string' && !reported.has(name)) window.` + moduleBinding + `?.(name);
		reported.add(name);
		post.call(this, message, ...more);
	};
}`

var siteFiles = sync.OnceValues(assets.Embedded)

// holdModules makes a tab compile modules of the site and keep them, unless it has them already.
func holdModules(ctx context.Context, names []string) error {
	const hold = `((window.modules ??= {})[%[1]s] ??= WebAssembly.compileStreaming(fetch(%[1]s))).then(Boolean)`
	files, err := siteFiles()
	if err != nil {
		return err
	}
	for _, name := range names {
		url, err := files.URL(name + ".wasm")
		if err != nil {
			continue // some tests ask for a module that does not exist
		}
		if _, err := testkit.Evaluate[bool](ctx, fmt.Sprintf(hold, text(url))); err != nil {
			return err
		}
	}
	return nil
}
