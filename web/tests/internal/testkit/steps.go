package testkit

// StepHelpers defines what tests need to read a lesson beside its figures. Each function takes a figure's name.
const StepHelpers = `
	window.spreadOf = name => document.getElementById('fig-' + name).closest('ql-spread');
	window.pinned = name => spreadOf(name).querySelector('quorum-lab');
	window.stepsOf = name => [...spreadOf(name).querySelectorAll('.ql-beside [data-step]')];
	window.currentStep = name => stepsOf(name).findIndex(s => s.querySelector('[aria-current=step]'));
	window.isLive = name => pinned(name).conductor && pinned(name).shadowRoot.querySelector('.lab.alive:not(.waiting)');
	window.isWhole = name => (r => r.top > -1 && r.bottom < innerHeight + 1)(pinned(name).getBoundingClientRect());
	window.readAt = async (name, element) => {
		const top = spreadOf(name).dataset.place === 'top' ? pinned(name).offsetHeight : 44;
		scrollBy({top: element.getBoundingClientRect().top - (top + 0.4 * (innerHeight - top)) + 12, behavior: 'instant'});
		for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame); // the scroll event comes with the next frame
	};
	// A figure ignores scrolling that runs on from a click, so a test waits for this between the two.
	window.scrollRests = () => new Promise(done => {
		let timer;
		const restart = () => { clearTimeout(timer); timer = setTimeout(() => { removeEventListener('scroll', restart); done() }, 150) };
		addEventListener('scroll', restart);
		restart();
	});
	window.readStep = (name, i) => readAt(name, stepsOf(name)[i]);`

// FollowElection checks, on the page of the elections lesson, that the figure leader-crash stays in view and follows the text.
func (p Page) FollowElection() {
	p.Helper()
	p.Run(StepHelpers + `window.first = 'leader-crash'; await readStep(first, 0)`)
	p.Until("the figure is live", `isLive(first)`)
	p.Until("its steps wait for the crash", `pinned(first).querySelector('.ql-rail').innerText.includes('Crash the leader') && currentStep(first) < 0`)
	p.Run(`stepsOf(first)[0].querySelector('a[data-moment]').click()`)
	p.Until("a click shows the first step", `pinned(first).conductor.time === 228465 && currentStep(first) === 0`)
	p.Run(`await scrollRests(); await readStep(first, 1)`)
	p.Until("scrolling shows the second", `pinned(first).conductor.time === 422195 && currentStep(first) === 1`)
	p.Must("the whole figure is in the window", `isWhole(first)`)
}
