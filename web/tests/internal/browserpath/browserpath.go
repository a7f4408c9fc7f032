// Package browserpath finds the Chromium or Chrome that tests, benchmarks and screenshots drive. It imports only the
// standard library, so that asking whether there is a browser compiles almost nothing.
package browserpath

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"runtime"
	"strings"
)

// Env is the environment variable that chooses the browser, by command name or path.
const Env = "QUORUMLAB_BROWSER"

// ErrNotInstalled is wrapped by the error for a machine without a suitable browser. A wrong value of [Env] is a
// different error: it is a mistake to report, not a reason to skip tests.
var ErrNotInstalled = errors.New("no Chromium or Chrome was found")

// Find returns the path of the browser that [Env] names, or else of a full Chromium or Chrome, or else of Chromium's
// headless shell. The error includes installation advice for this operating system.
func Find() (string, error) { return thisMachine().find(false) }

// FindFull is like [Find], but does not accept the headless shell, which lacks favicons, the back/forward cache and
// other behaviour of the browsers that people use.
func FindFull() (string, error) { return thisMachine().find(true) }

// FindCheapest is like [Find], but prefers the headless shell, which takes less CPU time for each page.
func FindCheapest() (string, error) { return thisMachine().findCheapest() }

// FindShell returns the path of the headless shell, whatever [Env] names.
func FindShell() (string, error) {
	if shell := thisMachine().shell(); shell != "" {
		return shell, nil
	}
	return "", errors.New(`no headless shell was found (on Debian: "sudo apt-get install -y chromium-headless-shell")`)
}

// FindWith is like [Find], but looks for each candidate with lookPath instead of [exec.LookPath].
func FindWith(lookPath func(string) (string, error)) (string, error) {
	m := thisMachine()
	m.lookPath = lookPath
	return m.find(false)
}

// machine is what the search depends on.
type machine struct {
	goos     string
	getenv   func(string) string
	lookPath func(string) (string, error)
}

func thisMachine() machine { return machine{runtime.GOOS, os.Getenv, exec.LookPath} }

func (m machine) find(fullOnly bool) (string, error) {
	if name := m.getenv(Env); name != "" {
		return m.chosen(name, fullOnly)
	}
	if found := m.first(m.fullBrowsers()); found != "" {
		return found, nil
	}
	shell := m.shell()
	switch {
	case shell == "":
		return "", fmt.Errorf("%w. %s", ErrNotInstalled, m.advice())
	case fullOnly:
		return "", fmt.Errorf("%w, only the headless shell %s. %s", ErrNotInstalled, shell, m.advice())
	}
	return shell, nil
}

func (m machine) findCheapest() (string, error) {
	if shell := m.shell(); shell != "" && m.getenv(Env) == "" {
		return shell, nil
	}
	return m.find(false)
}

// shell returns the path of the headless shell, or "".
func (m machine) shell() string {
	// Debian's command for the shell is a script that does not exec, so killing it would leave the browser running.
	return m.first([]string{
		"/usr/lib/chromium/chromium-headless-shell", "chromium-headless-shell", "chrome-headless-shell", "headless_shell",
	})
}

// chosen resolves the value of Env.
func (m machine) chosen(name string, fullOnly bool) (string, error) {
	program := name
	if bundle := strings.TrimSuffix(name, "/"); strings.HasSuffix(bundle, ".app") {
		program = bundleProgram(bundle)
	}
	found, err := m.lookPath(program)
	if err != nil {
		return "", fmt.Errorf("%s must name a Chromium or Chrome program, by command name or path: %w", Env, err)
	}
	if fullOnly && strings.Contains(strings.ReplaceAll(path.Base(found), "_", "-"), "headless-shell") {
		return "", fmt.Errorf("%s names the headless shell %s, but a full Chromium or Chrome is required", Env, found)
	}
	return found, nil
}

// first returns the path of the first candidate that can be run, or "".
func (m machine) first(candidates []string) string {
	for _, name := range candidates {
		if found, err := m.lookPath(name); err == nil {
			return found
		}
	}
	return ""
}

// fullBrowsers lists command names, and then the places where installers put a browser without adding it to PATH.
func (m machine) fullBrowsers() []string {
	names := []string{"chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"}
	switch m.goos {
	case "darwin":
		folders := []string{"/Applications"}
		if home := m.getenv("HOME"); home != "" {
			folders = append(folders, path.Join(home, "Applications"))
		}
		for _, app := range []string{
			"Google Chrome", "Chromium", "Google Chrome for Testing", "Google Chrome Beta", "Google Chrome Dev",
			"Google Chrome Canary", "Microsoft Edge", "Brave Browser",
		} {
			for _, folder := range folders {
				names = append(names, bundleProgram(path.Join(folder, app+".app")))
			}
		}
	case "windows":
		for _, variable := range []string{"ProgramFiles", "ProgramFiles(x86)", "LocalAppData"} {
			if folder := m.getenv(variable); folder != "" {
				names = append(names, folder+`\Google\Chrome\Application\chrome.exe`)
			}
		}
	}
	return names
}

// bundleProgram returns the executable inside a macOS application bundle, which browsers name after the bundle.
func bundleProgram(bundle string) string {
	return path.Join(bundle, "Contents/MacOS", strings.TrimSuffix(path.Base(bundle), ".app"))
}

func (m machine) advice() string {
	install := `Install Chromium (on Debian: "sudo apt-get install -y chromium")`
	switch m.goos {
	case "darwin":
		install = `Install Chrome with "brew install --cask google-chrome"`
	case "windows":
		install = `Install Chrome with "winget install Google.Chrome"`
	}
	return install + ", or set " + Env + " to a browser's path"
}
