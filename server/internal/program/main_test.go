package program

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/cli"
	"quorumlab/server/internal/program/child"
)

// asProgram is the environment variable that makes the test binary run as the program, so tests can start a real process.
const asProgram = "QUORUMLAB_TEST_AS_PROGRAM"

func TestMain(m *testing.M) {
	if os.Getenv(asProgram) != "" || child.Is() {
		New().Execute()
		return
	}
	flag.Parse()
	code := m.Run()
	if err := stopSharedSite(); err != nil {
		fmt.Fprintln(os.Stderr, "stopping the shared server:", err)
		code = 1
	}
	os.Exit(code)
}

// run runs a command that exits on its own.
func run(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	ctx, end := context.WithTimeout(t.Context(), time.Minute) // stops a server that starts unexpectedly
	defer end()
	var out, errs bytes.Buffer
	code = withStreams(strings.NewReader(""), &out, &errs).Run(ctx, args)
	return code, out.String(), errs.String()
}

// withStreams returns the program with the given standard streams.
func withStreams(stdin io.Reader, stdout, stderr io.Writer) *Main {
	m := New()
	m.Stdin, m.Stdout, m.Stderr = stdin, stdout, stderr
	return m
}

func TestEveryCommandHasAManual(t *testing.T) {
	sections := []string{"NAME\n", "\nSYNOPSIS\n", "\nDESCRIPTION\n", "\nEXIT STATUS\n", "\nEXAMPLES\n"}
	m := New()
	for _, c := range append(m.All(), cli.Command{Name: "quorumlab", Manual: m.Manual}) {
		at := -1
		for _, s := range sections {
			next := strings.Index(c.Manual, s)
			if next <= at {
				t.Errorf("%s: expected the sections in order, but %q is missing or misplaced", c.Name, strings.TrimSpace(s))
			}
			at = next
		}
		for line := range strings.Lines(c.Manual) {
			if len(strings.TrimSuffix(line, "\n")) > 80 {
				t.Errorf("%s: wider than 80 columns: %s", c.Name, line)
			}
		}
	}
	pages, err := fs.Glob(manuals, "help/*.txt")
	if err != nil || len(pages) != len(m.Commands)+1 {
		t.Errorf("expected one manual per command plus the program's own, got %q, %v", pages, err)
	}
}

func TestHelpIsTheManualOnStandardOutput(t *testing.T) {
	m := New()
	for _, c := range m.All() {
		for _, args := range [][]string{{c.Name, "--help"}, {c.Name, "-h"}, {"help", c.Name}} {
			code, stdout, stderr := run(t, args...)
			if code != 0 || stdout != c.Manual || stderr != "" {
				t.Errorf("%q: got %d, %q, %q", args, code, stdout, stderr)
			}
		}
		if !strings.Contains(m.Manual, "\n    "+c.Name+" ") {
			t.Errorf("the program's manual does not list %s", c.Name)
		}
	}
	for _, args := range [][]string{{"--help"}, {"-h"}, {"help"}} {
		if code, stdout, _ := run(t, args...); code != 0 || stdout != m.Manual {
			t.Errorf("%q: got %d, %q", args, code, stdout)
		}
	}
}

func TestAManualNamesEveryOptionAndNoOther(t *testing.T) {
	for _, c := range New().All() {
		told := make(map[string]bool)
		for _, match := range regexp.MustCompile(`(?m)^    --([a-z-]+)`).FindAllStringSubmatch(c.Manual, -1) {
			told[match[1]] = true
		}
		flags, _ := c.Prepare()
		flags.VisitAll(func(f *flag.Flag) {
			if short := strings.Contains(c.Manual, ", -"+f.Name+" "); !told[f.Name] && !short {
				t.Errorf("%s --%s is missing from the manual", c.Name, f.Name)
			}
			delete(told, f.Name)
			if f.DefValue != "" && f.DefValue != "false" && !strings.Contains(c.Manual, "Default "+f.DefValue) {
				t.Errorf("%s: the manual does not say that --%s is %s by default", c.Name, f.Name, f.DefValue)
			}
		})
		for option := range told {
			t.Errorf("the manual of %s lists --%s, which does not exist", c.Name, option)
		}
	}
}

func TestAUsageErrorSaysWhatWasExpected(t *testing.T) {
	for _, c := range []struct {
		args []string
		want string
	}{
		{nil, "SYNOPSIS"},
		{[]string{"srve"}, `unknown command "srve"; did you mean "serve"?`},
		{[]string{"dance"}, `unknown command "dance"; expected one of serve, `},
		{[]string{"help", "srve"}, `unknown help topic "srve"`},
		{[]string{"serve", "--port", "80"}, "-port"},
		{[]string{"serve", "now"}, `unexpected argument "now"`},
		{[]string{"serve", "--url", "quorumlab.example"}, "expected an http or https URL"},
		{[]string{"serve", "--url", "https://quorumlab.example/play"}, "the base path cannot start with /play"},
		{[]string{"serve", "--url", "javascript:alert(1)"}, "expected an http or https URL"},
		{[]string{"serve", "--drain", "-1s"}, "0s or more"},
		{[]string{"serve", "--keep", "1m"}, "1h or more"},
		{[]string{"serve", "--nats", "nats://a", "--replicas", "3"}, "`quorumlab admin import --nats URL --database URL`"},
		{[]string{"serve", "--replicas", "1"}, "--replicas: this release stores its data in SQLite or PostgreSQL"},
		{[]string{"serve", "--nats-key", "k.pem"}, "`quorumlab admin import"},
		{[]string{"serve", "--database", "db.example"}, "expected a PostgreSQL URL"},
		{[]string{"admin", "import"}, "import needs --nats URL or --database URL"},
		{[]string{"admin", "import", "--nats-ca", "ca.pem"}, "require --nats URL"},
		{[]string{"admin", "import", "--nats", "nats://a", "--nats-key", "k.pem"}, "--nats-cert and --nats-key must be used together"},
		{[]string{"admin", "list", "--database", "postgres://a/b"}, "apply only to `admin import`"},
		{[]string{"serve", "--trusted-proxy", "somewhere"}, "expected an IP address or CIDR range"},
		{[]string{"version", "please"}, `unexpected argument "please"`},
	} {
		code, stdout, stderr := run(t, c.args...)
		if code != 2 || stdout != "" || !strings.Contains(stderr, c.want) {
			t.Errorf("%q: got %d, %q, %q; want 2 and %q", c.args, code, stdout, stderr, c.want)
		}
	}
}

func TestAPortInUseIsReportedWithAFix(t *testing.T) {
	prereq.Require(t, prereq.Site)
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	addr := taken.Addr().String()
	for option, args := range map[string][]string{
		"--addr":       {"serve", "--addr", addr, "--admin-addr", ""},
		"--admin-addr": {"serve", "--addr", "127.0.0.1:0", "--admin-addr", addr},
	} {
		code, stdout, stderr := run(t, args...)
		want := "quorumlab serve: " + addr + " is already in use. Stop the program that is using it, or choose another address with " + option + "\n"
		if code != 1 || stdout != "" || stderr != want {
			t.Errorf("%s: got %d, %q, %q; want 1 and %q", option, code, stdout, stderr, want)
		}
	}
}

func TestAnInvalidAddressIsReportedWithTheExpectedFormat(t *testing.T) {
	prereq.Require(t, prereq.Site)
	code, _, stderr := run(t, "serve", "--addr", "8080", "--admin-addr", "")
	if code != 1 || !strings.Contains(stderr, "--addr 8080: expected HOST:PORT or :PORT") {
		t.Errorf("got %d, %q", code, stderr)
	}
}

func TestAnUnwritableDataFolderFailsAtStartup(t *testing.T) {
	prereq.Require(t, prereq.Site)
	file := t.TempDir() + "/file"
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	code, stdout, stderr := run(t, "serve", "--addr", "127.0.0.1:0", "--admin-addr", "", "--data", file)
	if code != 1 || stdout != "" || !strings.Contains(stderr, "--data") {
		t.Errorf("got %d, %q, %q", code, stdout, stderr)
	}
}

func TestAMissingDataFolderIsCreated(t *testing.T) {
	dir := t.TempDir() + "/a/b"
	if got, err := prepareData(dir); err != nil || got != dir {
		t.Fatal(got, err)
	}
	left, err := os.ReadDir(dir)
	if err != nil || len(left) != 0 {
		t.Errorf("expected an empty folder, got %v, %v", left, err)
	}
}

func TestTheDataFolderDefaultsToXDGDataHome(t *testing.T) {
	home := t.TempDir()
	t.Setenv("XDG_DATA_HOME", home)
	if got, err := prepareData(""); err != nil || got != filepath.Join(home, "quorumlab") {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestVersionNamesTheBuild(t *testing.T) {
	prereq.Require(t, prereq.Site)
	for _, word := range []string{"version", "--version"} {
		code, stdout, _ := run(t, word)
		if code != 0 || !regexp.MustCompile(`\Aquorumlab unversioned \(built without Git information\)\nbuild     [0-9a-f]{64}\ngo        go1\.\S+ \w+/\w+\n\z`).MatchString(stdout) {
			t.Errorf("got %d, %q", code, stdout)
		}
	}
}
