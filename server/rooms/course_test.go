package rooms

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/rooms/wire"
	"quorumlab/server/servertest/cluster/clustertest"
)

var (
	faults    = flag.Int("faults", 20, "how many faults the course test injects, at most 100 per course")
	firstSeed = flag.Uint64("course-seed", 1, "the seed of the first course")
)

// The seed decides the events. The server chooses IDs and keys, and the scheduler where a kill lands, so the bytes on disk vary.
func TestAFifteenWeekCourseSurvivesEveryFault(t *testing.T) {
	t.Parallel()
	counts := map[string]int{}
	for left, seed := *faults, *firstSeed; left > 0; left, seed = left-100, seed+1 {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { newTerm(t, seed, counts).run(min(left, 100)) })
	}
	t.Log(counts)
}

// A term is a course on a disk that fails.
type term struct {
	*course
	disk        string // the folder that contains the data directory
	small       bool   // it is a file system of its own, which can be filled
	backup      string
	backupModel string
}

func newTerm(t *testing.T, seed uint64, counts map[string]int) *term {
	disk := t.TempDir()
	small := exec.Command("mount", "-t", "tmpfs", "-o", "size=420m", "tmpfs", disk).Run() == nil
	if small {
		t.Cleanup(func() { _ = exec.Command("umount", "-l", disk).Run() })
	} else {
		t.Log("full disks are left out, because no small one can be mounted")
	}
	server := &courseServer{t: t, courseConfig: courseConfig{Dir: filepath.Join(disk, "quorumlab"), Addr: clustertest.FreeAddress(t),
		KeepWork: []time.Duration{180 * day, 14 * day}[seed%2], Now: time.Date(2027, 1, 11, 9, 0, 0, 0, time.UTC)}}
	t.Cleanup(func() { server.stop(os.Kill) })
	c := &course{courseServer: server, random: rand.New(rand.NewPCG(seed, 0)), counts: counts}
	c.class = classDriver{classModel: &c.Class, t: t, random: rand.New(rand.NewPCG(seed, 1)), post: server.post, send: sender(t, server.post)}
	return &term{course: c, disk: disk, small: small}
}

func (c *term) run(faults int) {
	type fault struct {
		name   string
		inject func()
		cost   int // the most texts and rooms that it may damage
	}
	kinds := []fault{
		{"kill", c.killWhileBusy, 0}, {"unreadable file", c.unreadableFile, 0}, {"missing database", c.missingDatabase, 0},
		{"missing WAL", c.missingWAL, 0}, {"flipped bit", c.flipAnywhere, math.MaxInt}, {"flipped bit while running", c.flipRunning, 1},
		{"zeroed sector", c.zeroRecords, math.MaxInt}, {"shortened file", c.shorten, math.MaxInt},
		{"clock jump", c.jumpClock, 0}, {"restore", c.restore, 0},
	}
	if c.small {
		kinds = append(kinds, fault{"full disk", c.fillDisk, 0})
	}
	var history []string
	defer func() {
		if c.t.Failed() {
			c.t.Logf("the faults were %q, and the last server's log is:\n%s", history, c.log)
		}
	}()
	c.restart()
	c.useRoom()
	c.class.create(c.Now, 5)
	c.saveBackup()
	step := (15 * 7 * day / time.Duration(faults)).Truncate(time.Second)
	for i := range faults {
		if i%len(kinds) == 0 {
			c.random.Shuffle(len(kinds), func(a, b int) { kinds[a], kinds[b] = kinds[b], kinds[a] })
		}
		c.pass(c.Now.Add(step), step)
		if c.random.IntN(3) == 0 {
			c.saveBackup()
		}
		for range 15 {
			c.act()
		}
		c.teach(i)
		f := kinds[i%len(kinds)]
		history = append(history, f.name)
		f.inject()
		losses := c.check()
		if losses > f.cost {
			c.t.Fatalf("the fault damaged %d texts and rooms, want at most %d", losses, f.cost)
		}
		if losses > 0 {
			(&site{t: c.t}).until("the log says what to run", func() bool { return strings.Contains(c.log.String(), "quorumlab admin verify") })
		}
		c.counts["fault: "+f.name]++
		c.counts["reported loss"] += losses
	}
}

// teach does something in the class just before a fault, so that its writes are among the latest.
func (c *term) teach(step int) {
	switch step % 4 {
	case 0:
		c.class.meet()
	case 1:
		c.class.assign(c.Now)
	default:
		c.class.churn()
	}
}

func (c *term) halt() { c.stop(pick(c.course, []os.Signal{os.Kill, os.Kill, os.Interrupt})) }

// restart sometimes kills a server that is starting, before it starts one for good.
func (c *term) restart() {
	if c.random.IntN(3) == 0 {
		c.launch()
		time.Sleep(time.Duration(c.random.IntN(120)) * time.Millisecond)
		c.stop(os.Kill)
	}
	if !c.start() {
		c.t.Fatal("the store doesn't open")
	}
	c.pass(c.Now, 0)
}

func (c *term) killWhileBusy() {
	a := c.someAssignment()
	actions := []action{c.removal(a, c.student(a, 0))}
	for n := 1; n < 8; n++ {
		actions = append(actions, c.handIn(a, c.student(a, n)))
	}
	statuses, answered := make([]int, len(actions)), make(chan bool, len(actions))
	var requests sync.WaitGroup
	for i, a := range actions {
		requests.Go(func() {
			statuses[i], _ = c.post(homework+a.verb, a.request, nil)
			answered <- true
		})
	}
	for range 1 + c.random.IntN(3) {
		<-answered
	}
	c.stop(os.Kill)
	requests.Wait()
	c.restart()
	for i, a := range actions {
		if statuses[i] != http.StatusOK {
			c.do(a)
			c.counts["interrupted request"]++
		}
	}
}

func (c *term) jumpClock() {
	right := c.Now
	wrong := right.Add(pick(c.course, []time.Duration{22, 365, 3650, -365}) * day)
	if c.random.IntN(2) == 0 {
		c.halt()
		c.Now = wrong
		c.restart()
	}
	c.pass(wrong, 0)
	c.pass(wrong, time.Duration(c.random.IntN(7))*day)
	c.pass(right, 0)
}

func (c *term) saveBackup() {
	if c.backup == "" {
		c.backup = filepath.Join(c.t.TempDir(), "backup.tar.gz")
	}
	c.must(os.RemoveAll(c.backup))
	_, err := c.access().SaveBackup(c.t.Context(), c.backup)
	c.must(err)
	c.backupModel = jsonOf(c.courseModel)
}

func (c *term) restore() {
	c.halt()
	c.must(os.RemoveAll(c.Dir))
	c.must(exec.Command("tar", "-xzf", c.backup, "-C", c.disk).Run())
	c.must(os.Rename(filepath.Join(c.disk, "quorumlab-backup"), c.Dir))
	c.courseModel = courseModel{}
	mustRead(c.t, []byte(c.backupModel), &c.courseModel)
	c.restart()
}

func (c *term) fillDisk() {
	a := c.someAssignment()
	ana, ben := c.student(a, 1), c.student(a, 2)
	filler := filepath.Join(c.disk, "filler")
	c.must(os.Mkdir(filler, 0o700))
	leave := func(bytes uint64) {
		listing, err := admin.Call[admin.Listing](c.t.Context(), c.access(), "list", admin.Request{})
		c.must(err)
		c.must(exec.Command("fallocate", "-l", fmt.Sprint(*listing.Free-bytes), filepath.Join(filler, c.unique())).Run())
	}
	const full = http.StatusInsufficientStorage
	leave(150 << 20)
	c.expect(full, "/rooms", wire.Opening{Name: "Teacher", Scenario: sample}, nil)
	c.expect(full, homework+"create", assignments.Request{Work: classload.Work, Due: c.Now.Add(day).UnixMilli()}, nil)
	c.expect(full, homework+"join", assignments.Request{ID: a.Teacher.ID, Name: "Newcomer", Key: c.unique()}, nil)
	c.expect(full, classRoute+"create", classes.Request{Name: "Systems", TermEnds: c.Now.Add(day).UnixMilli()}, nil)
	c.expect(full, classRoute+"join", classes.Request{Code: c.Class.Code, Name: "Newcomer", Key: c.unique()}, nil)
	c.do(c.handIn(a, ana))
	leave(5 << 20)
	c.expect(full, homework+"hand-in", c.withText(ana.Key), nil)
	c.do(c.removal(a, ben))
	if c.random.IntN(2) == 0 {
		c.halt()
		c.restart()
		c.must(os.RemoveAll(filler))
	} else { // without a single free byte, everything can still be read
		_ = os.WriteFile(filepath.Join(filler, "rest"), make([]byte, 32<<20), 0o600) // it doesn't fit
		c.post("/tick", tick{Now: c.Now}, nil)                                       // a sweep can't write, and must not break reading
		c.expect(http.StatusOK, homework+"archive", a.Teacher, nil)
		c.halt()
		if !c.start() {
			c.t.Fatal("the store doesn't open on a full disk")
		}
		c.expect(http.StatusOK, homework+"archive", a.Teacher, nil)
		c.stop(os.Kill)
		c.must(os.RemoveAll(filler))
		c.restart()
	}
	c.do(c.handIn(a, ana))
}
