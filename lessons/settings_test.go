package lessons_test

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

// notSettings look like configuration keys in the lessons, but are variables, functions, metrics, values or the like.
const notSettings = `
BoundedStaleness ConsistentPrefix HorizontalPodAutoscaler LockIndex ReadOnlyLeaseBased ReadOnlySafe Rpl_semi_sync_source_status
SnapshotTooOld WarmUpRoute append_to_stream appliedIndex basic.ack io.debezium.transforms.outbox.EventRouter isUpToDate leaderCommit
matchIndex maybeCommit nextIndex nf.node non_idempotent outbox.event.order parentbased_always_on parentbased_traceidratio
pg_prepared_xacts prevTerm proposals_pending remote_apply sent_at sort_by stores.xml
unknown_service votedFor wal_fsync_duration_seconds withDeleteEventsOnSnapshot`

var (
	codeBlock = regexp.MustCompile("(?s)```.*?```")
	// keyInCode matches `key`, `key=value` and `key: value`.
	keyInCode = regexp.MustCompile("`((?:--)?[A-Za-z][\\w.-]*)(?: ?[=:] ?([^` ]+))?`")
	// realStyle distinguishes a real system's key from a plain word, an upper-case value or a scenario's own name.
	realStyle = regexp.MustCompile(`^--|[a-z][._][a-z0-9]|[a-z][A-Z]`)
	// keyInGlossary matches keys in text that has no code spans.
	keyInGlossary = regexp.MustCompile(`\b[a-z]{2,}(?:[._][a-z]{2,})+\b`)
)

// handled reports whether some engine accepts the setting or says that it is not modeled. An empty value stands for any.
func handled(key, value string) bool {
	return slices.ContainsFunc(all.Protocols(), func(e registry.Entry) bool {
		p := e.Protocol
		if fields, _ := engine.Describe(p.Params); engine.FieldIndex(fields, key) < 0 {
			return p.NotModeled(key) != nil
		}
		if value == "" {
			return true
		}
		_, err := scenario.Parse("cluster "+p.Name+" "+key+"="+value, all.Protocol)
		return err == nil
	})
}

func TestEverySettingThatALessonNamesIsAcceptedOrReportedAsNotModeled(t *testing.T) {
	exempt, seen := strings.Fields(notSettings), map[string]bool{}
	check := func(file, key, value string) {
		if seen[key+"="+value] || !realStyle.MatchString(key) {
			return
		}
		seen[key+"="+value], seen[key] = true, true
		if !slices.Contains(exempt, key) && !handled(key, value) {
			t.Errorf("%s: no engine handles %s=%s; add an alias, or list it in the engine's RealKeys or in notSettings", file, key, value)
		}
	}
	each := func(in fs.FS, pattern string, visit func(file, text string)) {
		files, _ := fs.Glob(in, pattern)
		if len(files) == 0 {
			t.Fatalf("no file matches %s", pattern)
		}
		for _, file := range files {
			text, err := fs.ReadFile(in, file)
			if err != nil {
				t.Fatal(err)
			}
			visit(file, string(text))
		}
	}
	each(lessons.Files, "*/lesson.md", func(file, text string) {
		for _, m := range keyInCode.FindAllStringSubmatch(codeBlock.ReplaceAllString(text, ""), -1) {
			check(file, m[1], m[2])
		}
	})
	each(os.DirFS("../server/internal/content/glossary"), "terms/*.txt", func(file, text string) {
		for _, key := range keyInGlossary.FindAllString(text, -1) {
			check(file, key, "")
		}
	})
	for _, key := range exempt {
		if !seen[key] {
			t.Errorf("no lesson names %s; remove it from notSettings", key)
		}
	}
}
