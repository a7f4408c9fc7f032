package browsertest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

const (
	deskCard    = `document.querySelector('.desk-card[data-selected]')`
	deskTopics  = `[...document.querySelectorAll('li[data-plan]')].filter(li => li.checkVisibility()).map(li => li.dataset.plan)`
	deskRefusal = `document.querySelector('dialog [role=alert]').textContent`
	deskOpen    = "Open its private link or a recovery file"
	deskDeleted = "/rooms/classes/overview" // the request that fails for a deleted class

	// deskPost defines post(verb, body) for a class's requests.
	deskPost = `const post = async (verb, body) => {
		const r = await fetch('/rooms/' + verb, {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)});
		if (!r.ok) throw new Error(verb + ': ' + await r.text());
		return r.json();
	};`
)

// reachDeskWithClasses shows three classes: Databases, with a submission and a join request; an empty one; and a deleted one.
func reachDeskWithClasses(p *tab) {
	p.Helper()
	get[bool](p, `(async () => {`+deskPost+`
		const create = async name => {
			const {id, key, code} = await post('classes/create', {name, termEnds: Date.now() + 90 * 864e5, access: ''});
			localStorage.setItem('ql-class-teacher-' + id, JSON.stringify({role: 'teacher', id, key, name, code}));
			return [{id, key}, code];
		};
		const [teacher, code] = await create('Databases'), ana = 'A'.repeat(26);
		await post('classes/join', {code, name: 'Ana', key: ana});
		const {id} = await post('classes/assign', {...teacher, work: 'lab/unique-ids', due: Date.now() + 864e5});
		await post('assignments/hand-in', {id, key: ana, text: 'pass'});
		await post('classes/change', {...teacher, open: false});
		await post('classes/join', {code, name: 'Ben', key: 'B'.repeat(26)});
		await create('Reading group');
		await post('classes/delete', (await create('Last year'))[0]);
		location.hash = 'class=' + teacher.id;
		return true;
	})()`)
	p.until("the class in the address is selected", deskCard+`?.innerText.includes('1 student ·')`)
}

// chooseOnDesk gives the open dialog a file.
func chooseOnDesk(p *tab, content []byte) {
	p.Helper()
	file := filepath.Join(p.TempDir(), "saved")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		p.Fatal(err)
	}
	p.upload(`document.querySelector('dialog [type=file]')`, file)
}

func TestAFirstClassStartsFromATopicAndContinuesOnAnotherComputer(t *testing.T) {
	t.Parallel()
	const name = "<b>Systems</b> & more"
	p := open(t, "/teach", desktop)
	p.click(`document.querySelector('#desk-search')`)
	p.insert("Two-phase")
	p.click(`document.querySelector('[data-plan=two-phase-commit] button')`)
	p.insert(name)
	p.pressOnPage("Create class")
	p.until("the link is offered", `document.querySelector('.ql-private-link')`)

	// Plain HTTP has no Clipboard API.
	p.run(`Object.defineProperty(navigator, 'clipboard', {value: undefined});
		document.addEventListener('copy', () => window.copied = document.activeElement.value)`)
	p.pressOnPage("Copy link")
	p.until("it is copied, and not displayed", `window.copied?.includes('#teacher=') && !document.querySelector('dialog input')`)
	link := get[string](p, `copied`)
	file := p.download("Save as a file")
	p.pressOnPage("Continue")
	p.inRoom()

	refused := desktop
	refused.allow = "/rooms/classes/roster"
	other := open(t, "/teach", refused)
	other.pressOnPage(deskOpen)
	other.insert(link[:len(link)-1])
	other.pressOnPage("Open")
	other.until("a link that was cut short is refused", deskRefusal+` && !Object.keys(localStorage).some(k => k.startsWith('ql-class-'))`)
	chooseOnDesk(other, file)
	other.until("the class is live", deskCard+`?.innerText.includes('Meeting in progress')`)
	other.must("its name is text", deskCard+`.querySelector('h3').textContent === `+text(name))
	other.must("it is in its first week", deskCard+`.innerText.includes('week 1 of ')`)
	other.must("the next topic's group is shown", deskTopics+`.includes('three-phase-commit')`)
	other.must("only the topic is marked as taught",
		`[...document.querySelectorAll('li:has([data-taught] svg)')].map(li => li.dataset.plan).join() === 'two-phase-commit'`)
	other.pressOnPage("Return to class")
	other.inRoom()
	other.must("it is the same meeting", `lab.room.code === `+text(get[string](p, `lab.room.code`)))

	// The tab's pass has the key in it, and stays under the old code.
	gradebook, key, _ := strings.Cut(link[strings.Index(link, "/classes/"):], "#teacher=")
	oldCode := get[string](other, `lab.room.code`)
	other.do(chromedp.Navigate(site + gradebook))
	confirm := func(setting string) {
		other.pressOnPage("Settings")
		other.pressOnPage(setting)
		other.pressOnPage(setting)
	}
	confirm("New class code")
	other.until("the class has a new code", `!document.querySelector('dialog[open]') &&
		document.querySelector('.ql-gradebook-code b').textContent.replace(/\s/, '') !== `+text(oldCode))
	confirm("Sign out")
	other.until("the desk opens", `location.pathname === '/teach'`)
	other.must("the browser keeps no key", `!JSON.stringify([localStorage, sessionStorage]).includes(`+text(key)+`)`)
}

func TestTheDeskShowsWhatEachClassNeeds(t *testing.T) {
	t.Parallel()
	s := desktop
	s.allow = deskDeleted
	p := open(t, "/teach", s)
	reachDeskWithClasses(p)
	for _, want := range []string{"1 submission to review", "1 student is asking to join", "Next in the syllabus"} {
		p.must("the card says "+want, deskCard+`.innerText.includes(`+text(want)+`)`)
	}
	p.must("the deleted class can't be chosen", `document.querySelector('#desk-class').length === 2`)
	p.pressOnPage("Remove from this list")
	p.until("it is gone", `document.querySelectorAll('.desk-card').length === 2`)
	p.pressOnPage("Reading group")
	p.must("topics are for that class", `document.querySelector('#desk-class').selectedOptions[0].text === 'Reading group'`)
	p.must("its card keeps the focus", deskCard+`.contains(document.activeElement)`)

	p.run(`const ask = fetch; window.fetch = (at, o) => at === '/rooms/classes/create' && JSON.parse(o.body).access !== 'sesame'
		? Promise.resolve(Response.json({error: {code: 'key', say: 'You need the key.'}}, {status: 403})) : ask(at, o)`)
	p.pressOnPage("New class")
	p.insert("Networks")
	p.run(`const ends = document.querySelector('dialog [type=date]'); ends.value = ends.max`)
	p.pressOnPage("Create class")
	p.until("it asks for the access key", deskRefusal+` === 'You need the key.' && document.activeElement.name === 'access'`)
	p.insert("sesame")
	p.pressOnPage("Create class")
	p.pressOnPage("Continue")
	p.until("the new class is selected", deskCard+`.innerText.includes('Networks')`)

	p.pressOnPage(deskOpen)
	chooseOnDesk(p, []byte("lecture notes"))
	p.until("another file is refused", deskRefusal+`.includes('no private link')`)
	r := openRoom(t, map[string]any{"name": "Ms Okafor", "scenario": election, "can": 1})
	chooseOnDesk(p, []byte(`{"room":`+text(r.Room)+`,"code":`+text(r.Code)+`,"who":`+text(r.Who)+`,"secret":`+text(r.Secret)+`}`))
	p.inRoom()
	p.must("a recovery file opens its room", `lab.room.may.teach && lab.room.code === `+text(r.Code))
}

func TestEveryPlanIsFoundOnTheDeskWithOrWithoutScripts(t *testing.T) {
	t.Parallel()
	p := open(t, "/teach", desktop)
	p.click(`document.querySelector('#desk-search')`)
	p.insert("kafka")
	p.must("the search covers every group", deskTopics+`.includes('partitioned-log') && !`+deskTopics+`.includes('introduction')`)
	p.insert(" zebra")
	p.must("it says that nothing matches", deskTopics+`.length === 0 && document.body.innerText.includes('No topics match')`)
	p.click(`document.querySelector('[href="#group-2"]')`)
	p.must("a group replaces the search", deskTopics+`[0] === 'elections' && !`+deskTopics+`.includes('paxos')`)
	p.run(`location.hash = 'privacy'`)
	p.until("an old link leads to the guide", `location.pathname === '/setup' && document.querySelector(':target')`)

	call(p, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	p.unsettled().do(chromedp.Navigate(site + "/teach"))
	if got, want := get[int](p.unsettled(), deskTopics+`.length`), len(lessonPaths(t)); got != want {
		t.Errorf("without scripts, the desk shows %d plans for %d lessons", got, want)
	}
}
