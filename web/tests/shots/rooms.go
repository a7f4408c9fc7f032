package main

// teaches is a browser that has the passes of three rooms, of which a made-up server tells.
const teaches = `{
	const now = Date.now() / 1000, day = 86400, all = [
		{code: 'KHD472M', protocol: 'Raft (etcd)', about: 'The leader crashes during a write', people: 23, here: 21, used: now, until: now + 7 * day},
		{code: 'Q8XV3TC', protocol: 'Two-phase commit', about: 'n2 and n3 have voted yes', used: now - 5 * day, until: now + 2 * day},
		{code: 'W2NFY9B', protocol: 'Saga', people: 31, ended: true, used: now - 6 * day, until: now + day},
	], ask = fetch;
	for (const {code} of all) localStorage.setItem('ql-room-' + code, JSON.stringify({room: code, code, who: 'w', secret: 's'}));
	window.fetch = (at, o) => at === '/rooms/kept' ? Promise.resolve(Response.json({rooms: JSON.parse(o.body).passes.map(p => ({...all.find(r => r.code === p.code), teaches: true}))})) : ask(at, o);
}`

// places is a browser that teaches in a room, and follows a link that gives somebody else's place there.
const places = `{
	const ask = fetch, room = {room: 'r', code: 'KHD472M'};
	localStorage.setItem('ql-room-KHD472M', JSON.stringify({...room, who: 'w', secret: 's'}));
	window.fetch = (at, o) => at === '/rooms/code' ? Promise.resolve(Response.json({moves: true, room: 'r', in: 'KHD472M', name: 'Chidi'}))
		: at === '/rooms/kept' ? Promise.resolve(Response.json({rooms: [{...room, name: 'Ms Okafor', teaches: true}]})) : ask(at, o);
}`

// rooms are the faces of a room, with a made-up class in it, and the way in.
func rooms() []state {
	in := func(name, wish string, steps ...string) state {
		return state{name: "room-" + name, path: "/room/KHD472M", class: wish, steps: steps}
	}
	press := func(name string) string {
		return `[...document.querySelectorAll('button, summary')].find(b => b.checkVisibility() && named(b).startsWith('` + name + `')).click(); await rest(300)`
	}
	const within = `document.querySelector('.ql-somebody').scrollIntoView({block: 'center'}); await rest(300)`
	whole := func(s state) state { s.whole = true; return s }
	return []state{
		{name: "syllabus", path: "/syllabus", whole: true},
		{name: "assign", path: "/assignments?work=lab/two-phase-commit"},
		{name: "setup", path: "/setup", whole: true},
		{name: "teach", path: "/teach", whole: true},
		{name: "teach-rooms", path: "/teach#rooms", first: teaches, steps: []string{`await until(() => document.querySelector('.ql-rooms li'))`}},
		{name: "teach-rooms-end", path: "/teach#rooms", first: teaches, steps: []string{`await until(() => document.querySelector('.ql-rooms li')); document.querySelector('.ql-rooms .danger').click(); await rest(300)`}},
		{name: "room-onward", path: "/play/twophase/first-vote", first: teaches, steps: []string{alive, `document.querySelector('[data-opens=room]').click(); await until(() => document.querySelector('.ql-invite .main'))`}},
		{name: "teach-paper", path: "/teach/class", whole: true, way: paper},
		{name: "room-door", path: "/room"},
		{name: "room-door-wrong", path: "/room?code=hello"},
		{name: "room-door-code", path: "/room/KHD472M"},
		{name: "room-taking", path: "/room/TQ48RX2", first: places, steps: []string{`await until(() => document.querySelector('.ql-taking'))`}},
		{name: "room-door-no-script", path: "/room/KHD472M", way: noScript},
		in("class", `{as: 'class'}`),
		whole(in("class-whole", `{as: 'class', asked: 'shown'}`)),
		in("class-new", `{as: 'class', empty: true}`),
		in("class-ask", `{as: 'class', asked: 'shown'}`, press("Poll")),
		in("class-somebody", `{as: 'class'}`, press("People"), `document.querySelector('.ql-people summary').click(); await rest(300)`),
		in("class-out", `{as: 'class'}`, press("People"), `document.querySelector('.ql-people summary').click(); await rest(300)`, press("Remove from room"), within),
		in("class-lost", `{as: 'class'}`, press("People"), `document.querySelector('.ql-people summary').click(); await rest(300)`, press("Transfer code"), within),
		in("class-closed", `{as: 'class'}`, press("QR code"), press("Lock room")),
		in("class-qr", `{as: 'class'}`, press("QR code")),
		in("class-results", `{as: 'class'}`, press("Results")),
		in("class-room", `{as: 'class'}`, press("People"), `document.querySelector('[role=tabpanel]:not([hidden]) .ql-leaving').scrollIntoView(); await rest(300)`),
		in("class-tries", `{as: 'class', asked: 'nothing', tries: true}`),
		in("class-try", `{as: 'class', asked: 'nothing'}`, press("Challenge")),
		in("class-end", `{as: 'class'}`, `document.querySelector('.ql-ends > button').click(); await rest(300)`),
		in("class-crowded", `{as: 'class', line: {is: 'crowded', say: "This room’s log is nearly full. Create a new room from here soon."}}`),
		in("down", `{as: 'seat', asked: 'nothing', line: {is: 'down', say: "The server can’t save new actions right now. Earlier ones are safe."}}`),
		in("class-hostile", `{as: 'class', hostile: true}`, press("People"), press("and ")),
		in("node", `{as: 'seat', asked: 'nothing'}`),
		in("node-resting", `{as: 'seat', asked: 'nothing', rests: true}`),
		in("watch", `{as: 'seat', asked: 'nothing', name: 'Eirini', line: {is: 'catching'}}`),
		in("predict", `{as: 'seat', asked: 'open'}`, `await room.vote(2, 'n2')`),
		in("predict-shown", `{as: 'seat', asked: 'shown'}`),
		in("try", `{as: 'seat', asked: 'nothing', tries: true}`),
		in("trying", `{as: 'seat', asked: 'nothing', trying: true}`),
		in("network", `{as: 'seat', asked: 'nothing', name: 'Bence'}`, `room.figure.choose({kind: 'link', from: 'n2', to: 'n3'}); await rest(400)`),
		in("ended", `{as: 'seat', line: {is: 'ended'}}`),
		in("elsewhere", `{as: 'seat', line: {is: 'elsewhere'}}`),
		in("screen", `{as: 'screen', asked: 'open'}`),
	}
}
