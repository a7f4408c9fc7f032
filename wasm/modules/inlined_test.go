package modules

import (
	"path/filepath"
	"slices"
	"testing"
)

// A release of Go that lays the trees out differently fails here: its modules work, but are 1% larger.
func TestOnlyTheRuntimesOwnTreesOfInlinedCallsAreCleared(t *testing.T) {
	dir := t.TempDir()
	mustWrite(t, filepath.Join(dir, "go.mod"), []byte("module tiny\n\ngo 1.27\n"))
	mustWrite(t, filepath.Join(dir, "main.go"), []byte(program))
	output(t, dir, Go("build", "", "-o", "linked.wasm", "."))
	linked, err := segments(mustRead(t, filepath.Join(dir, "linked.wasm")))
	if err != nil {
		t.Fatal(err)
	}
	short := &image{memory: slices.Clone(linked.memory)}
	if err := dropLines(short); err != nil {
		t.Fatal(err)
	}
	head := linked.find([]byte(headMagic))
	names, list := head+int(linked.number(head+headNames)), head+int(linked.number(head+headList))
	base := int(linked.number(linked.moduleData(head) + moduleOther))
	trees := map[bool]int{} // by whether their function is hidden
	for i := range int(linked.number(head + headFuncs)) {
		f := list + int(linked.offset(list+rowSize*i+rowEntry))
		at, has := linked.otherData(f, dataInlined)
		if !has {
			continue
		}
		name := linked.name(names, f)
		hidden := isHidden(name)
		trees[hidden]++
		_, stillLinked := short.otherData(f, dataInlined)
		first := base + int(linked.offset(at))
		unchanged := slices.Equal(linked.memory[first:][:callSize], short.memory[first:][:callSize])
		if stillLinked == hidden || unchanged == hidden {
			t.Fatalf("the tree of %s: linked %t, unchanged %t", name, stillLinked, unchanged)
		}
	}
	if trees[true] == 0 || trees[false] == 0 {
		t.Errorf("%d trees of the runtime's own functions and %d of others; expected both", trees[true], trees[false])
	}
}
