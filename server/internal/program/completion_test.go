package program

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
)

// candidates completes the last word of a line. A line that ends in a space starts a new word.
func candidates(t *testing.T, line string) []string {
	t.Helper()
	args := []string{"completion"}
	for word := range strings.SplitSeq(line, " ") {
		args = append(args, "--word="+word)
	}
	code, stdout, stderr := run(t, args...)
	if code != 0 || stderr != "" {
		t.Fatalf("%q: got %d, %q", line, code, stderr)
	}
	return strings.Fields(stdout)
}

func TestCompletionOffersWhatFitsAtTheCursor(t *testing.T) {
	for line, want := range map[string]string{
		"l":                                    "lesson licenses list",
		"he":                                   "help",
		"--v":                                  "--version",
		"help r":                               "room run",
		"help run ":                            "",
		"nonsense ":                            "",
		"list ":                                "experiments protocols scenarios",
		"list --json s":                        "scenarios",
		"list scenarios ":                      "--help --json",
		"completion ":                          "bash fish zsh",
		"serve --log":                          "--log-format --log-level",
		"serve --log-level ":                   "debug error info warn",
		"serve -log-level w":                   "warn",
		"serve --log-format=j":                 "--log-format=json",
		"serve --nonsense=":                    "",
		"serve --addr ":                        "",
		"serve --data ":                        ":dirs",
		"admin --nats-ca=":                     ":files",
		"run raf":                              "raft-small/ raft/",
		"run lesson/electi":                    "lesson/elections/",
		"run --seed 3 --hash mute":             "mutex/",
		"run --seed=3 mute":                    "mutex/",
		"run - --format ":                      "csv html json mermaid otlp perfetto shiviz text",
		"run ./":                               ":files",
		"run raft/leader-crash --against mute": "mutex mutex/",
		"check mute":                           "mutex",
		"check mutex --variant ":               "no-replies",
		"check nonsense --variant ":            "",
		"check --variant ":                     "",
		"room ":                                "join open",
		"room join ":                           "",
		"room open mute":                       "mutex/",
		"lesson check ":                        ":dirs",
		"gotest ":                              ":dirs",
		"gotest raft -format ":                 "json text",
		"init ":                                ":dirs",
		"grade at-m":                           "at-most-once-rpc",
		"grade ./":                             ":files",
		"grade at-most-once-rpc ":              ":files",
		"check ./":                             ":files",
		"export ":                              ":dirs",
		"run --incidents kafk":                 "kafka kafka/",
		"run --config x kafk":                  "kafka kafka/",
		"run --config ":                        ":files",
		"unpack ":                              ":dirs",
	} {
		if got := strings.Join(candidates(t, line), " "); got != want {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
}

func TestCompletionReachesEveryListedName(t *testing.T) {
	for command, list := range map[string]string{"check": "protocols", "experiment": "experiments", "run": "scenarios"} {
		_, table, _ := run(t, "list", list)
		want := regexp.MustCompile(`(?m)^\S+`).FindAllString(table, -1)
		var got []string
		for todo := candidates(t, command+" "); len(todo) > 0; todo = todo[1:] {
			if strings.HasSuffix(todo[0], "/") {
				todo = append(todo, candidates(t, command+" "+todo[0])...)
			} else {
				got = append(got, todo[0])
			}
		}
		slices.Sort(got)
		if len(want) == 0 || !slices.Equal(got, want) {
			t.Errorf("%s: completion reaches %q, the list has %q", list, got, want)
		}
	}
}

func TestCompletionOffersEveryFlagAndTheValuesInItsManual(t *testing.T) {
	for _, c := range New().All() {
		offered := candidates(t, c.Name+" --")
		flags, _ := c.Prepare()
		flags.VisitAll(func(f *flag.Flag) {
			if !slices.Contains(offered, "--"+f.Name) {
				t.Errorf("%s --%s is not offered", c.Name, f.Name)
			}
		})
		for _, option := range regexp.MustCompile(`(?m)^    (--\S+) (DIR|FILE|[a-z]+(?:\|[a-z]+)+)$`).FindAllStringSubmatch(c.Manual, -1) {
			want := strings.Split(strings.NewReplacer("DIR", ":dirs", "FILE", ":files").Replace(option[2]), "|")
			slices.Sort(want)
			if got := candidates(t, c.Name+" "+option[1]+" "); !slices.Equal(got, want) {
				t.Errorf("%s %s: got %q, want %q; the flag's usage string should be %q", c.Name, option[1], got, want, option[2])
			}
		}
	}
}

func TestCompletionRejectsAnUnknownShell(t *testing.T) {
	for _, args := range [][]string{{}, {"tcsh"}, {"../scripts.go"}, {"bash", "zsh"}, {"bash", "--word", "x"}} {
		code, stdout, stderr := run(t, append([]string{"completion"}, args...)...)
		if code != 2 || stdout != "" || !strings.Contains(stderr, "bash, zsh or fish") {
			t.Errorf("%q: got %d, %q, %q", args, code, stdout, stderr)
		}
	}
}

// bashDriver loads the script and calls its function as readline does. Its arguments are the line, the text to replace and
// the words. compopt works only during a real completion, so it is replaced by a function that prints the option.
const bashDriver = `
source <(quorumlab completion bash)
compopt() { echo "$2"; }
COMP_LINE=$1 COMP_POINT=${#1} COMP_WORDS=("${@:3}") COMP_CWORD=$(($# - 3))
read -r _ _ function _ < <(complete -p quorumlab)
"$function" quorumlab "$2"
echo "${COMPREPLY[@]}"
`

// bash4 checks for a bash that has compopt. The one that comes with macOS does not.
func bash4() error {
	bash, err := prereq.LookPath("bash")
	if err != nil || exec.Command(bash, "-c", "((BASH_VERSINFO[0] >= 4))").Run() != nil {
		return &prereq.Missing{Reason: "bash 4 or later is not installed; on macOS, run `brew install bash`"}
	}
	return nil
}

func TestTheBashScriptCompletesInBash(t *testing.T) {
	prereq.Require(t, bash4)
	testinput.Files(t, "completion/scripts/quorumlab.bash")
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	bin := t.TempDir()
	if err := os.Symlink(self, filepath.Join(bin, "quorumlab")); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		line, replaced string
		words          []string // as bash splits the line, without the program's name
		want           string
	}{
		{"quorumlab se", "se", []string{"se"}, "serve"},
		{"quorumlab room ", "", []string{"room", ""}, "join open"},
		{"quorumlab run mute", "mute", []string{"run", "mute"}, "nospace mutex/"},
		{"quorumlab check 'mute", "mute", []string{"check", "'mute"}, "mutex"},
		{"quorumlab serve --log-format=", "", []string{"serve", "--log-format", "="}, "json text"},
		{"quorumlab serve --log-format=j", "j", []string{"serve", "--log-format", "=", "j"}, "json"},
		{"quorumlab room --server http://a:80 o", "o", []string{"room", "--server", "http", ":", "//a", ":", "80", "o"}, "open"},
		{"quorumlab room --as 'Ms Okafor' j", "j", []string{"room", "--as", "'Ms Okafor'", "j"}, "join"},
		{"quorumlab serve --data ", "", []string{"serve", "--data", ""}, "dirnames"},
		{"quorumlab run ./", "./", []string{"run", "./"}, "default"},
		{"quorumlab serve --addr ", "", []string{"serve", "--addr", ""}, ""},
	} {
		bash := exec.Command("bash", append([]string{"-c", bashDriver, "bash", c.line, c.replaced, "quorumlab"}, c.words...)...)
		bash.Env = append(os.Environ(), asProgram+"=1", "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"))
		out, err := bash.CombinedOutput()
		if got := strings.Join(strings.Fields(string(out)), " "); err != nil || got != c.want {
			t.Errorf("%q: got %q, %v; want %q", c.line, got, err, c.want)
		}
	}
}
