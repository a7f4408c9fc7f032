package modules

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"errors"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/wasm/modules/internal/direct"
)

// instantiated returns a module's memory after its start function has run.
func instantiated(t *testing.T, module []byte) []byte {
	t.Helper()
	prereq.Require(t, prereq.Node)
	testinput.Files(t, "testdata/memory.mjs")
	from, to := filepath.Join(t.TempDir(), "module.wasm"), filepath.Join(t.TempDir(), "memory")
	mustWrite(t, from, module)
	output(t, "", exec.Command("node", "testdata/memory.mjs", from, to))
	return mustRead(t, to)
}

func compressedSize(t *testing.T, data []byte) int {
	t.Helper()
	var out bytes.Buffer
	w, err := flate.NewWriter(&out, flate.DefaultCompression)
	if err != nil {
		t.Fatal(err)
	}
	_, err = w.Write(data)
	if err := errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}
	return out.Len()
}

func TestDeltas(t *testing.T) {
	dir := t.TempDir()
	mustWrite(t, filepath.Join(dir, "go.mod"), []byte("module tiny\n\ngo 1.27\n"))
	mustWrite(t, filepath.Join(dir, "main.go"), []byte(program))
	output(t, dir, Go("build", "", "-o", "linked.wasm", "."))
	plain, err := shorten(mustRead(t, filepath.Join(dir, "linked.wasm")))
	if err != nil {
		t.Fatal(err)
	}
	if version := direct.GoVersion(plain); !direct.Tested(version) {
		t.Skipf("%s builds plain modules; internal/direct/version.go says how to add it", version)
	}
	encoded := withDeltas(plain)

	// A release of Go that lays the tables out differently fails here.
	t.Run("the module compresses better", func(t *testing.T) {
		if before, after := compressedSize(t, plain), compressedSize(t, encoded); after > before*98/100 {
			t.Errorf("%d bytes with the pass and %d without, want 2%% less: see deltas.go", after, before)
		}
	})

	t.Run("memory after instantiation is identical", func(t *testing.T) {
		got, want := instantiated(t, encoded), instantiated(t, plain)
		if len(got) != len(want) {
			t.Fatalf("%d bytes of memory, want %d", len(got), len(want))
		}
		for at := range want {
			if got[at] != want[at] {
				t.Fatalf("the first difference is at address %d: %d, want %d", at, got[at], want[at])
			}
		}
	})

	t.Run("an unfamiliar layout leaves the module alone", func(t *testing.T) {
		for name, module := range unfamiliar(t, plain) {
			if before := slices.Clone(module); !bytes.Equal(withDeltas(module), before) {
				t.Errorf("%s: the module was changed", name)
			}
		}
	})
}

// unfamiliar returns variants of a module that each break one assumption of the delta pass.
func unfamiliar(t *testing.T, module []byte) map[string][]byte {
	t.Helper()
	data, err := segments(module)
	if err != nil {
		t.Fatal(err)
	}
	tables, ok := findFuncTables(data)
	if !ok {
		t.Fatal("the tables were not found")
	}
	head := data.find([]byte(headMagic))
	moduleData := data.find(binary.LittleEndian.AppendUint64(nil, uint64(tables.buckets.first))) - moduleBuckets
	with := func(at int, value uint32) []byte {
		changed := image{slices.Clone(data.memory), data.from, data.to}
		binary.LittleEndian.PutUint32(changed.memory[at:], value)
		return changed.merged(module)
	}
	starting, _ := withStart(module, append(slices.Clone(oneLocal), end))
	const far = 1 << 30
	return map[string][]byte{
		"no data":                     module[:data.from],
		"another header":              with(head, 0),
		"no moduledata":               with(moduleData, 0),
		"another list":                with(moduleData+moduleList, 0),
		"too many functions":          with(head+headFuncs, far),
		"buckets outside memory":      with(moduleData+moduleBuckets, far),
		"buckets before the list":     with(moduleData+moduleBuckets, 0),
		"a column that falls":         with(tables.buckets.at(1), far),
		"an entry inside the list":    with(tables.entries.at(0), 0),
		"an entry outside memory":     with(tables.entries.at(tables.entries.count-1), far),
		"an entry without an address": with(tables.entry(data, 1), far),
		"a start function":            starting,
	}
}
