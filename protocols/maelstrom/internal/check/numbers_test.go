package check

import (
	"fmt"
	"strings"
	"testing"
)

func TestNumbersAreFoundWithTheirFields(t *testing.T) {
	for body, want := range map[string]string{
		`{"type":"7","msg_id":1,"in_reply_to":2,"message":0}`:    "message=0",
		`{"a" : [1, -2, 3.0, 4.5, 6e3], "b": "7", "c": "x8"}`:    "a=1 a=-2 a=3 b=7",
		`{"seen":{"3":true,"4":9},"after":5}`:                    "seen:3 seen:4 seen=9 after=5",
		`{"by":{"n1":[1],"n2":[{"v":2},3]}}`:                     "by=1 v=2 by=3",
		`{"inner":{"msg_id":4,"v":5},"text":"a \"6\" \\","w":7}`: "v=5 w=7",
		`{"values":[10,11,1`:                                     "values=10 values=11",
		`{"values":[10],"te`:                                     "values=10",
	} {
		var got []string
		for at, n := range numbers([]byte(body)) {
			got = append(got, fmt.Sprint(string(at.name), map[bool]string{false: "=", true: ":"}[at.key], n))
		}
		if text := strings.Join(got, " "); text != want {
			t.Errorf("%s: got %q, want %q", body, text, want)
		}
	}
}
