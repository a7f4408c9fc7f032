package main

// teachesResults opens a room before the page's scripts run, and stores its pass under the code in the page's URL.
const teachesResults = `{
	const request = new XMLHttpRequest();
	request.open('POST', '/rooms', false);
	request.setRequestHeader('Content-Type', 'application/json');
	request.send(JSON.stringify({name: 'Ms Okafor', v: 5, can: 1, at: [100000], scenario: '# Title: Week 6: Leader election\ncluster raft nodes=3 seed=5\nrun until=leader\n'}));
	localStorage.setItem('ql-room-KHD472M', request.responseText);
}`

// holdsClass has twelve students answer two polls and try a challenge in that room.
const holdsClass = `
	const teacher = JSON.parse(localStorage.getItem('ql-room-KHD472M')), cells = text => [...document.querySelectorAll('td')].filter(c => c.textContent.includes(text));
	const connect = ({room, who, secret}) => new Promise(done => {
		const socket = new WebSocket('ws://' + location.host + '/ws', 'quorumlab.1');
		let answered = done;
		const send = frame => new Promise(ok => { answered = ok; socket.send(JSON.stringify(frame)) });
		socket.onopen = () => socket.send(JSON.stringify({m: 'hello', v: 1, room, who, secret, n: 0}));
		socket.onmessage = e => { const f = JSON.parse(e.data); if (['welcome', 'ok', 'no'].includes(f.m) || who === teacher.who && f.e?.some(e => e.by === 1)) answered(send) };
	});
	const join = name => fetch('/rooms/join', {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify({code: teacher.code, name})}).then(r => r.json());
	const teach = await connect(teacher), students = [];
	let k = 0;
	const log = entry => teach({m: 'do', k: ++k, ...entry});
	for (const name of 'Ana,Bence,Chidi,Dara,Emil,Fatima,Gao Wen,Hana,Ivo,Jun,Kofi,Lena'.split(',')) students.push(await connect(await join(name)));
	for (const [i, [text, options]] of [['What does n2 do?', ['Waits', 'Starts an election']], ['How many votes elect a leader?', ['A majority', 'All of them', 'One']]].entries()) {
		await log({is: 'ask', text, options, named: true});
		await Promise.all(students.slice(i).map((send, s) => send({m: 'vote', q: i + 1, x: options[s % (5 - 3 * i) ? 0 : 1], named: true})));
		await log({is: 'close', q: i + 1, right: options[0]});
	}
	await log({is: 'challenge', from: 0, at: [100000], goal: 'crashed n1', allow: 'crash=1'});
	await Promise.all(students.slice(0, 10).map((send, s) => send({m: 'try', c: 1, text: 'at 110ms crash n' + (s % 4 ? 1 : 2), acts: 1, goal: s % 4 > 0})));
	await until(() => cells('Solved').length === 7 && document.querySelector('.ql-results-bar a[href]'))`

// results are the states of the results page.
func results() []state {
	const path = "/room/KHD472M/results"
	const openCell = `document.querySelector('[role=switch]').click(); [...document.querySelectorAll('td')].find(c => c.textContent.includes('All of them')).click();
		await until(() => document.querySelector('.ql-detail a'))`
	return []state{
		{name: "results", path: path, first: teachesResults, steps: []string{holdsClass}},
		{name: "results-panel", path: path, first: teachesResults, steps: []string{holdsClass, openCell}},
		{name: "results-refused", path: path, steps: []string{`await until(() => document.querySelector('main').textContent.includes('teacher'))`}},
	}
}
