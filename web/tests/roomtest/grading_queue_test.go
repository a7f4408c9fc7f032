package roomtest

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/web/tests/internal/testkit"
)

func TestOnlyASubmissionsOwnFaultCostsItPoints(t *testing.T) {
	const want = ": failed\n" + // without the material
		": failed\n" + // without the module
		"a: 2\n" + // two copies are graded once
		"c,crash,crash,crowded,crowded: 2, 1 Stopped during “check 2”: its worker ended unexpectedly (out of memory)., failed, 2\n" +
		"heavy: 1 Stopped during “check 2”: too much work.\n" +
		"slow: grading\n" +
		": 2, waiting\n" // canceled
	if got := string(testkit.Node(t, "grading-queue.ts")); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// When Go exits, as it does without memory, its function returns undefined.
func TestAPoolWorkerFailsARequestDuringWhichGoExits(t *testing.T) {
	prereq.Require(t, prereq.Node)
	defines := map[string]string{"__WASM_URLS__": "{}", "__WASM_SIZES__": "{}"}
	for _, module := range []string{"__FIND", "__RAFT_FIND", "__SCRIPT_FIND", "__LESSON_GRADER"} {
		defines[module+"_URL__"], defines[module+"_SIZE__"] = `""`, "0"
	}
	worker := testkit.Bundle(t, api.BuildOptions{EntryPoints: []string{"../../src/entry/pool-worker.ts"}, Format: api.FormatIIFE, Define: defines,
		Alias: map[string]string{"wasm_exec": "../../src/pages/grading/model.ts"}}) // any module without code
	node := exec.Command("node", "-")
	node.Stdin = strings.NewReader(`Object.assign(globalThis, {quorumlab() {}, postMessage: m => console.log(Object.keys(m)[0], m.failed),
		addEventListener: (_, receive) => receive({data: {request: "grade"}})});` + string(worker[0].Contents))
	if out, err := node.CombinedOutput(); string(out) != "failed The engine has exited.\n" {
		t.Errorf("got %v, %s", err, out)
	}
}
