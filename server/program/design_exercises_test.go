package program

import (
	"net/url"
	"strings"
	"testing"

	"quorumlab/protocols/compose/exercise"
)

func TestDesignExercisesAreListedAndFound(t *testing.T) {
	site := sharedSite(t)
	for _, e := range exercise.All() {
		for _, from := range []string{"/interview", "/find?q=" + url.QueryEscape(e.Title)} {
			_, body := get(t, site+from)
			if page := string(body); !strings.Contains(page, `href="/design?exercise=`+e.Name+`"`) || strings.Contains(page, "Nothing matches well") {
				t.Errorf("%s does not offer %s", from, e.Name)
			}
		}
	}
}
