package testkit

// PlayAtATable has two friends play the first round of two-phase commit. Both vote yes on everything, although the host's account can't
// pay for the second transfer, and each must get a debrief that blames the host.
func PlayAtATable(host, guest Person) {
	host.Helper()
	const (
		yes     = `document.querySelector('.rp-screen:not([aria-busy], [data-sending]) [data-option=yes]')`
		verdict = `document.querySelector('.rp-result [data-verdict=violated]')`
	)
	press := func(p Person, element string) {
		p.Until(element+" can be pressed", element+` && !`+element+`.disabled && !document.querySelector('[data-settling]')`)
		p.Click(element)
	}
	host.Visit("/roles/twophase")
	press(host, `document.querySelector('[data-play=friends]')`)
	host.Until("the room is open", `location.search.includes('room=')`)
	guest.Visit(host.text(`location.pathname + location.search`))
	host.Until("the guest has joined", `document.querySelectorAll('.rp-roster li').length === 2`)
	press(guest, `document.querySelector('[data-do=tables]')`)
	for _, p := range []Person{host, guest} {
		press(p, `document.querySelector('[data-do=start]')`)
	}
	for _, transfer := range []string{"t1", "t2"} { // the host's Prepare arrives first
		for _, p := range []Person{host, guest} {
			p.Until("Prepare "+transfer+" arrives", `document.querySelector('.rp-messages')?.textContent.includes('Prepare `+transfer+`')`)
			press(p, yes)
		}
	}
	host.Until("the host is blamed", verdict+` && document.querySelector('.rp-result h1').textContent.startsWith('You ')`)
	guest.Until("the guest learns whose choice it was", verdict+` && document.querySelector('.rp-result h1').textContent.startsWith('n2 ')`)
	for _, p := range []Person{host, guest} {
		p.Must("nothing scrolls sideways", `document.documentElement.scrollWidth <= innerWidth`)
	}
}
