package program

import (
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"syscall"
	"testing"
)

// logOf starts a server process, requests a page, a health check and a room, stops the server and returns its standard error.
func logOf(t *testing.T, flags ...string) string {
	t.Helper()
	p := launch(t, flags...)
	get(t, p.site+"/about")
	get(t, p.site+"/healthz")
	r, err := http.Post(p.site+"/rooms/code", "application/json", strings.NewReader(`{"code":"KHD472M"}`)) // waits for the store to open
	if err != nil {
		t.Fatal(err)
	}
	r.Body.Close()
	if err := p.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if err := p.Wait(); err != nil {
		t.Fatalf("%v\n%s", err, p.stderr.String())
	}
	return p.stderr.String()
}

func TestTheDefaultLogIsTextAtInfoLevel(t *testing.T) {
	log := logOf(t)
	if !regexp.MustCompile(`(?m)^time=\S+ level=INFO msg=request id=\S+ method=GET path=/about status=200 `).MatchString(log) || strings.Contains(log, "level=DEBUG") {
		t.Errorf("want the request and no debug lines in\n%s", log)
	}
}

func TestAJSONDebugLogIncludesRequestsAndHealthChecks(t *testing.T) {
	log := logOf(t, "--log-level", "debug", "--log-format", "json")
	var request, check bool
	for line := range strings.Lines(log) {
		var record struct{ Level, Msg, Path string }
		if err := json.Unmarshal([]byte(line), &record); err != nil {
			t.Errorf("%v: %s", err, line)
		}
		request = request || record.Level == "INFO" && record.Msg == "request" && record.Path == "/about"
		check = check || record.Level == "DEBUG" && record.Path == "/healthz"
	}
	if !request || !check {
		t.Errorf("request logged: %t, health check logged: %t\n%s", request, check, log)
	}
}

func TestEachLogLevelDropsTheLevelsBelowIt(t *testing.T) {
	for level, want := range map[string]string{"debug": "DEBUG INFO WARN ERROR", "info": "INFO WARN ERROR", "warn": "WARN ERROR", "error": "ERROR"} {
		var out strings.Builder
		log, err := (&logOptions{level: level, format: "text"}).logger(&out)
		if err != nil {
			t.Fatal(err)
		}
		log.Debug("")
		log.Info("")
		log.Warn("")
		log.Error("")
		if got := strings.Join(regexp.MustCompile(`[A-Z]{4,}`).FindAllString(out.String(), -1), " "); got != want {
			t.Errorf("--log-level %s logs %s, want %s", level, got, want)
		}
	}
}

func TestInvalidLogFlagsListTheValidValues(t *testing.T) {
	for flag, want := range map[string]string{
		"--log-level":  `--log-level "loud": expected debug, info, warn or error`,
		"--log-format": `--log-format "loud": expected text or json`,
	} {
		if code, stdout, stderr := run(t, append(serveArgs(t.TempDir()), flag, "loud")...); code != 2 || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("%s: got %d, %q, %q; want 2 and %q", flag, code, stdout, stderr, want)
		}
	}
}
