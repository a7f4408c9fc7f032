package rooms

import (
	"bytes"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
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
	small := exec.Command("mount", "-t", "tmpfs", "-o", "size=340m", "tmpfs", disk).Run() == nil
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
		{"kill", c.killWhileBusy, 0}, {"unreadable file", c.unreadableFile, 0}, {"missing folder", c.missingFolder, 0},
		{"flipped bit", c.flipAnywhere, 1}, {"flipped bit in a recent write", c.flipRecent, 1}, {"flipped bit while running", c.flipRunning, 1},
		{"shortened file", c.shorten, math.MaxInt}, {"clock jump", c.jumpClock, 0}, {"restore", c.restore, 0},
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

// files returns the store's files that are not empty, by name.
func (c *term) files() map[string][]byte {
	all := map[string][]byte{}
	c.must(filepath.WalkDir(c.Dir, func(name string, d fs.DirEntry, err error) error {
		stored := slices.Contains([]string{".blk", ".db", ".inf", ".sum"}, filepath.Ext(name)) || filepath.Base(name) == "inventory"
		if data, _ := os.ReadFile(name); stored && len(data) > 0 {
			all[name] = data
		}
		return err
	}))
	return all
}

func (c *term) someFile(suffix string) (string, []byte) {
	files := c.files()
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return !strings.HasSuffix(name, suffix) })
	name := pick(c.course, slices.Sorted(maps.Keys(files)))
	return name, files[name]
}

// refusesWithout checks that a server changes nothing while a file or folder is away.
func (c *term) refusesWithout(name string, standIn func() error) {
	before, aside := c.files(), filepath.Join(c.disk, "aside")
	c.must(os.Rename(name, aside))
	c.must(standIn())
	if c.start() {
		c.t.Fatalf("the store opens without %s", name)
	}
	c.expect(http.StatusServiceUnavailable, homework+"roster", c.Assignments[0].Teacher, nil)
	c.halt()
	_ = os.Remove(name) // the stand-in, if there is one
	c.must(os.Rename(aside, name))
	if !maps.EqualFunc(before, c.files(), bytes.Equal) {
		c.t.Fatalf("a start without %s changed other files", name)
	}
	c.restart()
}

func (c *term) unreadableFile() {
	c.halt()
	name, _ := c.someFile("")
	c.refusesWithout(name, func() error { return os.Symlink(name, name) }) // not even root can read a link to itself
}

func (c *term) missingFolder() {
	c.halt()
	folder := pick(c.course, []string{"jetstream", "jetstream/$G/streams/KV_ql-coursework", "jetstream/$G/streams/KV_ql-rooms/msgs"})
	c.refusesWithout(filepath.Join(c.Dir, folder), func() error { return nil })
}

func (c *term) flip(name string, data []byte, offset int) {
	f, err := os.OpenFile(name, os.O_WRONLY, 0)
	c.must(err)
	defer f.Close()
	_, err = f.WriteAt([]byte{data[offset] ^ 1<<c.random.IntN(8)}, int64(offset))
	c.must(err)
}

func (c *term) flipAnywhere() {
	c.halt()
	name, data := c.someFile("")
	c.flip(name, data, c.random.IntN(len(data)))
	c.restart()
}

// flipRecent aims at the records, markers and tombstones that end a block, since most other bytes are text.
func (c *term) flipRecent() {
	a := c.someAssignment()
	c.do(pick(c.course, []func(*modelAssignment, *modelStudent) action{c.handIn, c.removal})(a, c.student(a, c.random.IntN(10))))
	c.halt()
	newest, files := "", c.files()
	for name := range files {
		later := len(name) > len(newest) || len(name) == len(newest) && name > newest
		if strings.Contains(name, "coursework") && strings.HasSuffix(name, ".blk") && later {
			newest = name
		}
	}
	data := files[newest]
	c.flip(newest, data, len(data)-1-c.random.IntN(min(len(data), 700)))
	c.restart()
}

func (c *term) flipRunning() {
	a := c.someAssignment()
	handIn := c.handIn(a, c.student(a, 1))
	c.do(handIn)
	for name, data := range c.files() {
		if offset := bytes.Index(data, []byte(handIn.request.Text)); offset >= 0 {
			c.flip(name, data, offset+c.random.IntN(len(handIn.request.Text)))
		}
	}
	verdict, err := admin.Call[admin.Verdict](c.t.Context(), c.access(), "verify", admin.Request{})
	if err != nil || len(verdict.Faults) != 1 {
		c.t.Fatalf("verifying finds %q, %v; want one fault", verdict.Faults, err)
	}
	c.administer("repair", admin.Request{})
}

func (c *term) shorten() {
	c.halt()
	name, data := c.someFile(".blk")
	c.must(os.Truncate(name, int64(c.random.IntN(2)*c.random.IntN(len(data)))))
	c.restart()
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
	} else { // a start without a single free byte may fail, but must do no harm
		_ = os.WriteFile(filepath.Join(filler, "rest"), make([]byte, 32<<20), 0o600) // it doesn't fit
		c.post("/tick", tick{Now: c.Now}, nil)                                       // a sweep can't write, and must not break reading
		c.expect(http.StatusOK, homework+"archive", a.Teacher, nil)
		c.halt()
		c.start()
		c.stop(os.Kill)
		c.must(os.RemoveAll(filler))
		c.restart()
	}
	c.do(c.handIn(a, ana))
}
