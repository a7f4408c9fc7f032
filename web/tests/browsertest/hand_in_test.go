package browsertest

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"quorumlab/protocols/compose/exercise"
)

const (
	handInStatus = `document.querySelector('.ql-hand-in [role=status]')?.textContent`
	handInDialog = `document.querySelector('.ql-hand-in-dialog[open]')`
)

// studentLink assigns work, due in an hour, and returns the path that students get.
func studentLink(t testing.TB, work string) string {
	t.Helper()
	suite.Require(t)
	body := fmt.Sprintf(`{"work":%q,"due":%d}`, work, time.Now().Add(time.Hour).UnixMilli())
	request, err := http.NewRequest("POST", site+"/rooms/assignments/create", strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("X-Forwarded-For", newClientAddress())
	r, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	var created struct{ ID string }
	if err := json.NewDecoder(r.Body).Decode(&created); err != nil || created.ID == "" {
		t.Fatalf("assigning %s: %s (%v)", work, r.Status, err)
	}
	return "/assignments/" + created.ID
}

func (p *tab) handInSays(words string) {
	p.Helper()
	p.until("the dialog says "+words, handInDialog+`?.textContent.includes(`+text(words)+`)`)
}

func (p *tab) handInPress(label string) {
	p.Helper()
	button := `[...(` + handInDialog + ` ?? document.querySelector('.ql-hand-in'))?.querySelectorAll('button') ?? []].find(b => b.textContent === ` + text(label) + `)`
	p.until("there is "+label, button)
	p.click(button)
}

func (p *tab) handInAs(name string) {
	p.Helper()
	p.handInSays("Your teacher sees your name")
	p.run(`const field = ` + handInDialog + `.querySelector('input'); field.value = ` + text(name) + `; field.dispatchEvent(new Event('input'))`)
	p.handInPress("Hand in")
}

// receiptCode returns the first part of a code, which was all of it in earlier releases.
func receiptCode(work string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(work)))[:8] }

func TestALabIsHandedInOnAPhoneAndContinuedOnALaptop(t *testing.T) {
	t.Parallel()
	link := studentLink(t, "lab/at-most-once-rpc")
	right, wrong := rpcSolutions(t)

	p := open(t, link, phone)
	p.pasteCode(right)
	p.handInPress("Hand in")
	p.handInAs("Ada")
	p.handInSays(receiptCode(right))
	const shownCode = handInDialog + `.querySelector('dd:last-child').textContent`
	classmate := open(t, link, phone)
	classmate.pasteCode(right)
	classmate.handInPress("Hand in")
	classmate.handInAs("Bob")
	classmate.handInSays(receiptCode(right))
	classmate.must("the same work gets another code", shownCode+` !== `+text(get[string](p, shownCode)))
	p.handInPress("Get my private link")
	private := get[string](p, `document.getElementById('hand-in-link').textContent`)

	sight := desktop
	sight.allow = "409"
	laptop := open(t, link, sight)
	laptop.pasteCode(wrong)
	laptop.handInPress("Hand in")
	laptop.handInAs("ada")
	laptop.handInSays("open your private link")
	laptop.must("the refusal leaves the draft", rpcDraft+` === `+text(wrong))

	laptop.do(chromedp.Navigate(private))
	laptop.studentSees("Ada · device number")
	laptop.studentPresses("Open")
	laptop.handInPress("Use the other version")
	laptop.until("the phone's work is here", handInStatus+`.startsWith('Handed in') && `+rpcDraft+` === `+text(right))
	laptop.handInPress("Details")
	laptop.handInPress("Earlier versions")
	laptop.until("the replaced version is there", `document.querySelector('.ql-versions pre')?.textContent.includes('seq != ')`)

	// Earlier releases gave out links to the assignment itself.
	_, key, _ := strings.Cut(private, "#student=")
	earlier := link + "#student=0123456789abcdef01234567." + key
	tablet := open(t, earlier, desktop)
	tablet.until("the link opens her work", handInStatus+`?.startsWith('Handed in') && `+rpcDraft+` === `+text(right))
	tablet.must("the key has left the address", `!location.hash && !history.state`)
	classmate.do(chromedp.Navigate(site + earlier))
	classmate.studentSees("You opened Ada’s private link, but Bob is signed in")
}

func TestADesignIsHandedInFromThePlainPageAndClearedForTheNextStudent(t *testing.T) {
	t.Parallel()
	e := exercise.Find("checkout")
	changed := e.Start() + "# mine\n"
	p := open(t, studentLink(t, "design/checkout"), desktop)
	p.until("the assignment has loaded", handInStatus+` === 'Not handed in'`)
	p.do(chromedp.Navigate(site + "/design?exercise=checkout"))
	p.handInPress("Hand in")
	p.handInSays("You haven’t started")
	p.run(`location.hash = new URLSearchParams({text: ` + text(changed) + `})`) // the open dialog keeps the keyboard from the editor
	p.handInSays("the open design, which came from a link")
	p.handInAs("Ada")
	p.handInSays(receiptCode(changed))
	p.handInPress("Close")
	p.studentPresses("Class")
	p.studentPresses("Sign out")
	p.studentPresses("Sign out and remove the work")
	p.until("she has left", `location.pathname === '/room'`)
	p.do(chromedp.Navigate(site + "/design?exercise=checkout"))
	p.until("the next student starts from the beginning", handInStatus+` === 'Not handed in' && `+designText+` === `+text(e.Start()))
	p.click(`document.querySelector('[data-opens=room]')`)
	p.until("a room's address keeps the assigned exercise", `/exercise=checkout&room=/.test(location.search)`)
}

// The browser closes a dialog on Escape, and fires its close event later. The session changes every second, so it can do so in between.
func TestTheHandInDialogStaysClosedIfTheSessionChangesBeforeItsCloseEvent(t *testing.T) {
	t.Parallel()
	p := open(t, studentLink(t, "lab/at-most-once-rpc"), desktop)
	p.until("the assignment has loaded", handInStatus+` === 'Not handed in'`)
	p.handInPress("Details")
	p.handInSays("Due")
	// A hidden page saves its draft. Without a student that takes no request, so the session reports it before the next event.
	p.run(handInDialog + `.close();
		Object.defineProperty(document, 'hidden', {configurable: true, value: true});
		document.dispatchEvent(new Event('visibilitychange'));
		delete document.hidden`)
	p.must("the dialog stays closed", `!`+handInDialog)
	if t.Failed() {
		return
	}
	p.handInPress("Details")
	p.handInSays("Due")
}
