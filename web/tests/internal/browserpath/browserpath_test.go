package browserpath

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
)

const (
	debianShell = "/usr/lib/chromium/chromium-headless-shell"
	macChrome   = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"
	macChromium = "/Users/ada/Applications/Chromium.app/Contents/MacOS/Chromium"
	winChrome   = `C:\Program Files\Google\Chrome\Application\chrome.exe`
)

// fake returns a machine that has the given programs, and /usr/bin as its PATH.
func fake(goos, chosen string, programs ...string) machine {
	env := map[string]string{Env: chosen, "HOME": "/Users/ada", "ProgramFiles": `C:\Program Files`}
	return machine{goos, func(name string) string { return env[name] }, func(name string) (string, error) {
		file := name
		if !strings.ContainsAny(name, `/\`) {
			file = "/usr/bin/" + name
		}
		if !slices.Contains(programs, file) {
			return "", &exec.Error{Name: name, Err: exec.ErrNotFound}
		}
		return file, nil
	}}
}

func TestTheBestBrowserIsFound(t *testing.T) {
	for name, c := range map[string]struct {
		machine machine
		want    string
	}{
		"a full browser before the shell": {fake("linux", "", debianShell, "/usr/bin/google-chrome"), "/usr/bin/google-chrome"},
		"the shell before its wrapper":    {fake("linux", "", "/usr/bin/chromium-headless-shell", debianShell), debianShell},
		"/Applications":                   {fake("darwin", "", "/usr/bin/chrome-headless-shell", macChrome), macChrome},
		"~/Applications":                  {fake("darwin", "", macChromium), macChromium},
		"PATH before /Applications":       {fake("darwin", "", macChrome, "/usr/bin/chromium"), "/usr/bin/chromium"},
		"Program Files":                   {fake("windows", "", winChrome), winChrome},
		"a chosen command":                {fake("linux", "mine", "/usr/bin/chromium", "/usr/bin/mine"), "/usr/bin/mine"},
		"a chosen shell":                  {fake("linux", debianShell, "/usr/bin/chromium", debianShell), debianShell},
		"a chosen bundle":                 {fake("darwin", "/Users/ada/Applications/Chromium.app/", macChrome, macChromium), macChromium},
	} {
		if got, err := c.machine.find(false); got != c.want || err != nil {
			t.Errorf("%s: found %q (%v), want %q", name, got, err, c.want)
		}
	}
}

func TestTheCheapestBrowserIsTheShellUnlessOneIsChosen(t *testing.T) {
	for name, c := range map[string]struct {
		machine machine
		want    string
	}{
		"both":         {fake("linux", "", "/usr/bin/chromium", debianShell), debianShell},
		"only Chrome":  {fake("darwin", "", macChrome), macChrome},
		"a chosen one": {fake("linux", "chromium", "/usr/bin/chromium", debianShell), "/usr/bin/chromium"},
	} {
		if got, err := c.machine.findCheapest(); got != c.want || err != nil {
			t.Errorf("%s: found %q (%v), want %q", name, got, err, c.want)
		}
	}
}

func TestErrorsSayWhatToDo(t *testing.T) {
	for name, c := range map[string]struct {
		machine      machine
		fullOnly     bool
		notInstalled bool
		want         string
	}{
		"nothing on Linux":   {fake("linux", "", macChrome), false, true, "apt-get install"},
		"nothing on macOS":   {fake("darwin", ""), false, true, "brew install"},
		"only the shell":     {fake("linux", "", debianShell), true, true, "only the headless shell " + debianShell},
		"a misspelt choice":  {fake("linux", "chromum", "/usr/bin/chromium"), false, false, `"chromum"`},
		"the shell, by name": {fake("linux", "headless_shell", "/usr/bin/headless_shell"), true, false, "a full Chromium"},
	} {
		got, err := c.machine.find(c.fullOnly)
		if err == nil {
			t.Errorf("%s: found %q, want an error", name, got)
			continue
		}
		if !strings.Contains(err.Error(), c.want) || !strings.Contains(err.Error(), Env) {
			t.Errorf("%s: %q should mention %q and %s", name, err, c.want, Env)
		}
		if errors.Is(err, ErrNotInstalled) != c.notInstalled {
			t.Errorf("%s: errors.Is(%q, ErrNotInstalled) should be %v", name, err, c.notInstalled)
		}
	}
}

func TestTheChosenFileMustBeExecutable(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no executable bit")
	}
	file := filepath.Join(t.TempDir(), "my browser")
	if err := os.WriteFile(file, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	t.Setenv(Env, file)
	if _, err := Find(); !errors.Is(err, os.ErrPermission) {
		t.Errorf("got %v, want a permission error", err)
	}
	if err := os.Chmod(file, 0o755); err != nil {
		t.Fatal(err)
	}
	if got, err := FindFull(); got != file || err != nil {
		t.Errorf("found %q (%v), want %q", got, err, file)
	}
}
