package hostingtest

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/internal/program"
	"quorumlab/server/rooms/guest"
	"quorumlab/server/rooms/wire"
)

// A machine is a temporary folder that stands in for /var, with a running service.
type machine struct {
	*service
	root string
}

func newMachine(t *testing.T) machine {
	root := t.TempDir()
	return machine{startService(t, filepath.Join(root, "lib", "quorumlab"), "https://quorumlab.example"), root}
}

// systemctl passes its arguments to the test on standard output, and waits until the test has acted on them.
const systemctl = `systemctl() { echo "systemctl $*"; read -r _; }` + "\n"

// quorumlab does the same for the program.
const quorumlab = `quorumlab() { echo "quorumlab $*"; read -r _; }` + "\n"

// chown does nothing, because the service runs as the test's user.
const chown = "chown() { :; }\n"

// follow runs the commands in a section of the page in a shell, and starts and stops the service when they ask for it.
func (m machine) follow(heading string, env ...string) error {
	t := m.t
	t.Helper()
	sh := command(t, "sh", "-ec", systemctl+quorumlab+chown+substitute(t, codeBlock(t, heading, "sh"), "/var/", m.root+"/"))
	sh.Dir, sh.Env, sh.Stderr = m.root, append(os.Environ(), env...), t.Output()
	replies, errIn := sh.StdinPipe()
	requests, errOut := sh.StdoutPipe()
	if err := errors.Join(errIn, errOut, sh.Start()); err != nil {
		t.Fatal(err)
	}
	for lines := bufio.NewScanner(requests); lines.Scan(); fmt.Fprintln(replies) {
		switch lines.Text() {
		case "systemctl stop quorumlab":
			m.stop()
		case "systemctl start quorumlab":
			m.start()
		default:
			args, isCommand := strings.CutPrefix(lines.Text(), "quorumlab ")
			p := program.New()
			p.Stdout, p.Stderr = t.Output(), t.Output()
			if !isCommand || p.Run(t.Context(), strings.Fields(args)) != 0 {
				t.Fatalf("%s: unexpected output or failed command %q", heading, lines.Text())
			}
		}
	}
	if m.halt == nil {
		t.Fatalf("%s left the service stopped", heading)
	}
	return sh.Wait()
}

// only returns the one file that matches a pattern below the machine's root.
func (m machine) only(pattern string) string {
	m.t.Helper()
	found, err := filepath.Glob(filepath.Join(m.root, pattern))
	if err != nil || len(found) != 1 {
		m.t.Fatalf("%s: got %q, %v; want one match", pattern, found, err)
	}
	return found[0]
}

// A savedRoom is a room with the run hash that it had before the backup.
type savedRoom struct {
	teacher wire.Pass
	hash    uint64
}

func (m machine) useRoom(scenario, action string) savedRoom {
	t := m.t
	t.Helper()
	pass := openRoom(t, m.url(), scenario)
	teacher := enter(t, m.url(), pass)
	defer teacher.Leave()
	untouched := runHash(t, teacher)
	act(t, teacher, action)
	room := savedRoom{pass, runHash(t, teacher)}
	if room.hash == untouched {
		t.Fatalf("%q does not change the run hash, so losing it would go unnoticed", action)
	}
	return room
}

// checkRoom checks that the teacher's pass and the join code still lead to the same run, and that the room takes actions.
func (m machine) checkRoom(room savedRoom) {
	t := m.t
	t.Helper()
	teacher := enter(t, m.url(), room.teacher)
	defer teacher.Leave()
	student := enter(t, m.url(), joinRoom(t, m.url(), room.teacher.Code, "Student"))
	defer student.Leave()
	if a, b := runHash(t, teacher), runHash(t, student); a != room.hash || b != room.hash {
		t.Errorf("room %s: the teacher has hash %016x and the student %016x, want %016x", room.teacher.Code, a, b, room.hash)
	}
	act(t, student, "crash n3")
}

func TestARestoredBackupReopensItsRoomsWithTheSameRunHashes(t *testing.T) {
	source := newMachine(t)
	rooms := []savedRoom{source.useRoom(raftScenario, "crash n1"), source.useRoom("cluster raft nodes=5 seed=4\n", "crash n2")}
	homework, err := classload.Assign(bounded(t), []string{source.url()}, 4)
	if err == nil {
		err = homework.HandIn(bounded(t))
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := source.follow("Backup"); err != nil {
		t.Fatalf("backup: %v", err)
	}
	if source.starts != 1 {
		t.Error("the backup stopped the server")
	}
	source.checkRoom(rooms[0])
	source.stop()

	// The target has a room of its own, which a damaged archive must not touch and a good one must replace.
	target := newMachine(t)
	own := target.useRoom(raftScenario, "crash n2")
	damaged := filepath.Join(target.root, "damaged.tar.gz")
	writeFile(t, damaged, strings.Repeat("not an archive\n", 100))
	if err := target.follow("Restore", "BACKUP="+damaged); err == nil {
		t.Error("restoring a damaged archive reported success")
	}
	target.checkRoom(own)

	if err := target.follow("Restore", "BACKUP="+source.only("backups/quorumlab/*.tar.gz")); err != nil {
		t.Fatalf("restore: %v", err)
	}
	for _, room := range rooms {
		target.checkRoom(room)
	}
	homework.Move(target.url())
	if err := homework.Check(bounded(t)); err != nil {
		t.Errorf("the restored assignment: %v", err)
	}
	var refusal guest.Refusal
	if _, err := guest.Join(bounded(t), target.url(), own.teacher.Code, "Student"); !errors.As(err, &refusal) || refusal.Code != "no room" {
		t.Errorf("joining a room that is not in the backup: got %v, want no such room", err)
	}
	target.only("lib/quorumlab.*") // the previous data folder is kept
}
