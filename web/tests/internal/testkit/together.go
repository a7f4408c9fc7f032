package testkit

import "strconv"

// A Person uses the site in a browser, in which [Helpers] are defined on every page.
type Person struct {
	Page
	// Visit opens a path of the site.
	Visit func(path string)
	// Click presses an element, given as a script.
	Click func(element string)
	// Follow presses a link and waits for its page.
	Follow func(link, path string)
}

// A Session is what two people do together in a sandbox.
type Session struct {
	Protocol, Incident string
	// Setting names a setting, and Choice the label of its button; "" for a switch.
	Setting, Choice string
}

// Sessions are the sandboxes that matter most. The first is the quickest.
var Sessions = []Session{
	{"twophase", "Kill the coordinator", "abort on timeout", ""},
	{"raft", "Kill the leader", "PreVote", ""},
	{"saga", "Kill Shipping", "retry interval", "500ms"},
	{"kafka", "Isolate the leader", "acks", "all"},
}

// Play has a host invite a guest, in two presses from the home page. The guest, who is on a phone, causes the incident, the host changes
// the setting, and both must see the same answer each time.
func (s Session) Play(host, guest Person) {
	host.Helper()
	const link = `document.querySelector('.ql-invite input[readonly]')`
	path := "/play/" + s.Protocol
	host.Visit("/")
	host.Follow(`[...document.querySelectorAll('main a[href="`+path+`"]')].find(a => a.getClientRects().length)`, path)
	host.Click(`document.querySelector('[data-opens=room]')`)
	host.Until("the dialog has the link", link)
	guest.Visit(host.text(`(u => u.pathname + u.search)(new URL(` + link + `.value))`))
	host.Click(`document.querySelector('dialog[open] [aria-label=Close]')`)

	incident := `$$('.incidents .buttons button').find(b => b.textContent === ` + strconv.Quote(s.Incident) + ` && !b.hasAttribute('aria-disabled'))`
	guest.Until("the incident is available", `lab.room?.view && `+incident)
	guest.Click(`$$('.opener').find(b => b.textContent === 'Incidents')`)
	guest.Click(incident)
	before := sameAnswer(host, guest, 0)

	host.Click(`$('.end-card .back')`)
	host.Click(`[...$$('.setting').find(s => s.querySelector('code').textContent.includes(` + strconv.Quote(s.Setting) + `)).querySelectorAll('button')]
		.find(b => b.textContent === ` + strconv.Quote(s.Choice) + `)`)
	if sameAnswer(host, guest, 1) == before {
		host.Errorf("the setting has not changed the run: %s", before)
	}
	host.Must("the timeline credits the guest", `$('.action-pins').textContent.includes('Guest 2')`)
}

// sameAnswer skips to the end of a revision of the run, and returns its answer and hash, which both people must have.
func sameAnswer(host, guest Person, revision int) string {
	host.Helper()
	const answer = `$('.end-card .answer').textContent + ' ' + fig().dataset.hash`
	host.Until("the run plays at its story's pace", `(({state, mirror}) => mirror?.root === `+strconv.Itoa(revision)+` && state.pace?.stops
		&& state.pace.to === lab.figure.player.teller.story?.end && (state.running || state.at[0] === state.pace.to))(lab.room)`)
	host.Run(`lab.figure.seek(lab.room.state.pace.to)`)
	for _, p := range []Person{guest, host} {
		p.Until("the answer shows", `lab.room.mirror?.root === `+strconv.Itoa(revision)+` && lab.figure.shown()?.ending && $('.end-card .answer h2') && drawn()`)
	}
	got := host.text(answer)
	if other := guest.text(answer); other != got {
		host.Errorf("the host sees %q, and the guest %q", got, other)
	}
	return got
}

func (p Page) text(script string) (s string) {
	p.Helper()
	p.Settled()
	if err := p.Eval(script, &s); err != nil {
		p.Fatalf("%v, evaluating %s", err, script)
	}
	return s
}
