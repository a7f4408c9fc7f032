package interp

import (
	"strings"
	"testing"
)

func TestABareExceptDoesNotHideWhatOnlyPythonCanDo(t *testing.T) {
	for _, use := range []string{
		"format(1.5, 'z')", "type('A', (), {})", "vars()", "vars(lambda: 0)", "chr(0xd800)", "int('٣')", "float('٣')",
		"Role.A.encode()", "hasattr(Role.A, 'encode')", "statistics.fmean([1], [1])",
	} {
		_, err := load(classPrelude+"import statistics\ntry: "+use+"\nexcept: pass", Options{})
		if err == nil || !strings.HasPrefix(err.Error(), "line 11: ") {
			t.Errorf("%s: got %v", use, err)
		}
	}
}
