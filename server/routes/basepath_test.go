package routes

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/assets"
)

func TestEveryURLIncludesTheBasePath(t *testing.T) {
	const path = "/depts/lab"
	s := start(t, func(s *Server) { s.site = withBasePath(path, s.site) })
	address := regexp.MustCompile(` (?:href|src|action|more)="(/[^"]*)"`)
	for _, at := range []string{"/", path + "/", path + "/lessons", "/play/raft/leader-crash", path + "/play/raft/leader-crash"} {
		r := s.ask(t, http.MethodGet, at)
		found := address.FindAllStringSubmatch(string(r.body), -1)
		if r.StatusCode != http.StatusOK || len(found) < 5 {
			t.Errorf("%s: %d, with %d URLs", at, r.StatusCode, len(found))
		}
		for _, f := range found {
			if !strings.HasPrefix(f[1], path+"/") {
				t.Errorf("%s links to %s", at, f[1])
			}
		}
	}
	for from, to := range map[string]string{path + "/play/": path + "/play", path: path + "/"} {
		if r := s.ask(t, http.MethodGet, from); r.Header.Get("Location") != to {
			t.Errorf("%s redirects to %s", from, r.Header.Get("Location"))
		}
	}
}

func TestAHeadRequestDoesNotTruncateLaterResponses(t *testing.T) {
	s := start(t, func(s *Server) { s.site = withBasePath("/lab", s.site) })
	const script = "/lab/assets/quorum-lab-CCCCCCCC.js"
	head, whole := s.ask(t, http.MethodHead, script), s.ask(t, http.MethodGet, script)
	if whole.StatusCode != http.StatusOK || whole.body == "" || head.Header.Get("Content-Length") != whole.Header.Get("Content-Length") {
		t.Errorf("%d: %d bytes, but HEAD reported %s", whole.StatusCode, len(whole.body), head.Header.Get("Content-Length"))
	}
}

func TestURLsInScriptsAreRecognizedByTheirPrefix(t *testing.T) {
	m := &basePathHandler{path: "/lab"}
	h := http.Header{"Content-Type": {"text/javascript"}}
	for from, want := range map[string]string{
		`import"/assets/a.js";fetch("/rooms/join")`:    `import"/lab/assets/a.js";fetch("/lab/rooms/join")`,
		"location.assign(`/room/${code}`)":             "location.assign(`/lab/room/${code}`)",
		"new WebSocket(`wss://${location.host}/ws`)":   "new WebSocket(`wss://${location.host}/lab/ws`)",
		`@font-face{src:url(/assets/a.woff2)}`:         `@font-face{src:url(/lab/assets/a.woff2)}`,
		`"a/play/b".split("/");x/play/y;"/playground"`: `"a/play/b".split("/");x/play/y;"/playground"`,
	} {
		if got := string(m.rewrite(h, []byte(from), "identity")); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestAnInvalidOrConflictingBasePathIsRejected(t *testing.T) {
	for address, ok := range map[string]bool{
		"": true, "https://a.example": true, "https://a.example/": true, "https://a.example/lab/": true, "https://a.example/depts/play": true,
		"https://a.example/labs": true, "https://a.example/design": true, "https://a.example/roles": true, "https://a.example/play": false, "https://a.example/play/x": false, "https://a.example/a b": false, "https://a.example/a//b": false,
	} {
		if _, err := Path(address); (err == nil) != ok {
			t.Errorf("%s: %v", address, err)
		}
	}
}

// The first segment of every page route must be among those that get the base path.
func TestEveryRouteMovesUnderTheBasePath(t *testing.T) {
	for path := range sitePaths {
		first, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
		if first != "" && !slices.Contains([]string{"healthz", "readyz", "nowhere"}, first) && !slices.Contains(places, first) {
			t.Errorf("%s is missing from places", first)
		}
	}
}

func TestOnlyTextIsCompressedUnderTheBasePath(t *testing.T) {
	const content = `0123456789 "/play/"`
	site := withBasePath("/lab", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", r.FormValue("type"))
		w.Header().Set("Content-Disposition", r.FormValue("disposition"))
		w.Header().Set("ETag", `"1"`)
		assets.ServeContent(w, r, strings.NewReader(content))
	}))
	get := func(query, header, value string) *httptest.ResponseRecorder {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/lab/file?"+query, nil)
		r.Header.Set("Accept-Encoding", "br")
		r.Header.Set(header, value)
		site.ServeHTTP(w, r)
		return w
	}
	for query, compressed := range map[string]bool{
		"type=text/plain": true, "type=image/svg%2Bxml": true,
		"type=image/png": false, "type=application/pdf": false, "type=application/zip": false, "type=text/javascript&disposition=attachment": false,
	} {
		whole := get(query, "Accept", "*/*")
		h := whole.Header()
		if (h.Get("Content-Encoding") == "br") != compressed || (h.Get("Vary") == "Accept-Encoding") != compressed || (whole.Body.String() != content) != compressed {
			t.Errorf("%s: %v %q", query, h, whole.Body)
		}
		if r := get(query, "If-None-Match", h.Get("ETag")); r.Code != http.StatusNotModified || r.Header().Get("ETag") != h.Get("ETag") || r.Header().Get("Vary") != h.Get("Vary") {
			t.Errorf("%s: revalidating %v returned %d %v", query, h, r.Code, r.Header())
		}
		if r := get(query, "Range", "bytes=2-4"); r.Code != http.StatusPartialContent || r.Body.String() != "234" {
			t.Errorf("%s: a range returned %d %q", query, r.Code, r.Body)
		}
	}
}

func TestAFailedConditionOrRangeHasNoneOfTheFilesHeaders(t *testing.T) {
	for _, base := range []string{"", "/lab"} {
		s := start(t, func(s *Server) { s.site = withBasePath(base, s.site) })
		for _, c := range []struct {
			file, header, value string
			status              int
		}{
			{"quorum-lab-CCCCCCCC.js", "If-Match", `"other"`, http.StatusPreconditionFailed},
			{"serif-MMMMMMMM.woff2", "If-Match", `"other"`, http.StatusPreconditionFailed},
			{"serif-MMMMMMMM.woff2", "Range", "bytes=99999999-", http.StatusRequestedRangeNotSatisfiable},
		} {
			for _, method := range []string{http.MethodHead, http.MethodGet} {
				r := s.ask(t, method, base+"/assets/"+c.file, c.header, c.value, "Accept-Encoding", "br, gzip")
				if h := r.Header; r.StatusCode != c.status || h.Get("Cache-Control") != "no-store" || h.Get("Content-Encoding")+h.Get("ETag") != "" {
					t.Errorf("%s %s/assets/%s with %s: %d %v", method, base, c.file, c.header, r.StatusCode, h)
				}
			}
		}
	}
}
