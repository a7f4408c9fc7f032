package browsertest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	downloads "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
)

// atDoor types a code at the site's door for rooms, in a browser that has been in none.
func atDoor(t testing.TB, code string, s sight) *tab {
	t.Helper()
	p := open(t, "/room", s)
	p.types(code)
	p.click(`document.querySelector('form[data-join] button')`)
	return p
}

// saves lets the page save files in a folder.
func (p *tab) saves(dir string) {
	p.Helper()
	if !p.sight.cold {
		p.Fatal("the download folder is a setting of the profile: open the page with firstVisit")
	}
	is, err := chromedp.Call(p.ctx, target.GetTargetInfo, target.GetTargetInfoParams{})
	if err != nil {
		p.Fatal(err)
	}
	call(p, downloads.SetDownloadBehavior, downloads.SetDownloadBehaviorParams{
		Behavior: downloads.SetDownloadBehaviorBehaviorAllow, BrowserContextID: is.TargetInfo.BrowserContextID, DownloadPath: dir,
	})
}

// outside is a button of the page itself, beside the figure.
func outside(name string) string {
	return `[...document.querySelectorAll('button')].find(b => b.checkVisibility() && b.textContent.trim() === ` + text(name) + `)`
}

func TestATeacherGoesOnAtAnotherDeviceWithACodeThatIsGoodOnce(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	desk, ana := teach(t, p, desktop), joinRoom(t, p.Code, "Ana", phone)
	desk.showTab("People")
	desk.click(outside("Switch device"))
	desk.until("the code is told", `document.querySelector('.ql-leaving .ql-typed')?.textContent`)
	code := get[string](desk, `document.querySelector('.ql-leaving .ql-typed').textContent`)

	tablet := atDoor(t, strings.ToLower(code), phone)
	tablet.inRoom()
	tablet.must("who came teaches, under her own name", `lab.room.may.teach && lab.room.me === 1 && lab.room.people[0].name === 'Ms Okafor'`)
	desk.until("the old device says where she is", `lab.room.line.is === 'elsewhere' && document.querySelector('.ql-outside').checkVisibility()`)
	tablet.asks(`act('crash n1')`)
	same(t, tablet, ana)

	thief := atDoor(t, code, phone)
	thief.until("the code leads nowhere any more", `document.querySelector('[data-refused]').checkVisibility() && document.querySelector('[data-refused]').textContent.includes('No room has this code')`)
	ana.must("nobody else has come", `lab.room.people.length === 2`)
}

func TestARecoveryFileBringsTheTeacherBackInABrowserThatHasNeverBeenThere(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	lost, ana := teach(t, p, firstVisit(desktop)), joinRoom(t, p.Code, "Ana", phone)
	files := t.TempDir()
	lost.saves(files)
	lost.showTab("People")
	lost.click(outside("Save recovery file"))
	file := filepath.Join(files, "quorumlab-"+p.Code+".json")
	for began := time.Now(); ; time.Sleep(20 * time.Millisecond) {
		if text, err := os.ReadFile(file); err == nil && len(text) > 0 {
			break
		}
		if time.Since(began) > patience {
			t.Fatalf("no file %s was saved", file)
		}
	}

	back := open(t, "/room", desktop)
	back.run(`document.querySelector('[data-recovery]').closest('details').open = true`)
	back.until("a file can be chosen", `!document.querySelector('[data-recovery]').disabled`)
	other := filepath.Join(files, "other.json")
	if err := os.WriteFile(other, []byte(`{"code":"KHD472M"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	back.upload(`document.querySelector('[data-recovery]')`, other)
	back.until("another file is told from one", `document.querySelector('[data-refused]').textContent.includes('isn’t a room recovery file')`)
	back.upload(`document.querySelector('[data-recovery]')`, file)
	back.inRoom()
	back.must("she teaches", `lab.room.may.teach && lab.room.people[0].name === 'Ms Okafor'`)
	lost.until("the lost device is no longer in the room", `lab.room.line.is === 'elsewhere'`)
	back.asks(`act('crash n1')`)
	same(t, back, ana)
}

func TestAFigureOfALessonOpensARoomThatPhonesJoin(t *testing.T) {
	t.Parallel()
	teacher := figure(t, "/lessons/elections", desktop)
	teacher.moved("a step is taken", func() { teacher.click(`button('Step')`) })
	was := get[seen](teacher, `({k: shown(), hash: fig().dataset.hash})`)
	teacher.click(`button('Invite')`)
	teacher.inRoom()
	teacher.until("the figure's page opens with the invitation", `location.pathname.startsWith('/play/lesson/elections/') && `+inviteLink)
	code := get[string](teacher, `lab.room.code`)
	ana, ben := open(t, "/room/"+code, phone), atDoor(t, code, phone)
	for _, p := range []*tab{teacher, ana, ben} {
		p.inRoom()
		p.until("it stands at the moment of the lesson", fmt.Sprintf(`shown() === %d && fig().dataset.hash === %s`, was.K, text(was.Hash)))
	}
	teacher.asks(`play()`)
	ana.until("it goes on for all", `shown() > `+itoa(was.K))
	teacher.asks(`pause()`)
	same(t, teacher, ana, ben)
}

func TestWhereARoomsLogIsNearlyFullItsTeacherOpensAnotherFromTheMomentShown(t *testing.T) {
	t.Parallel()
	p := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	teacher := teach(t, p, phone)
	teacher.asks(`act('crash n1')`)
	teacher.until("the crash is shown", `shown() === 5`)
	was := get[seen](teacher, `({k: shown(), hash: fig().dataset.hash})`)
	teacher.run(`Object.defineProperty(lab.room, 'line', {get: () => ({is: 'crowded', say: 'Nearly full.'})}); lab.room.changed()`)
	teacher.until("the server's sentence is told", `document.querySelector('.ql-outside').innerText.includes('Nearly full.')`)
	teacher.click(outside("Create a new room from here"))
	teacher.until("she is in another room", `!location.pathname.endsWith(`+text(p.Code)+`) && lab?.room?.line.is === 'well'`)
	teacher.until("it stands at the same moment", fmt.Sprintf(`shown() === %d && fig().dataset.hash === %s`, was.K, text(was.Hash)))
}
