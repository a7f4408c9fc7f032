package browsertest

import "testing"

// A bar shows its share of its own length, so bars of different lengths would misstate the result.
func TestThePollsBarsHaveOneLengthOnTheProjector(t *testing.T) {
	t.Parallel()
	teacher := open(t, "/teach/elections", desktop)
	teacher.startClass(teachOnce)
	p := open(t, "/room/"+get[string](teacher, `lab.room.code`)+"/screen", projectors[0])
	p.run(`window.bars = () => [...document.querySelectorAll('.ql-votes .bar')].map(e => e.offsetWidth)`)
	for _, option := range []string{"Two leaders meet", "WWWWW", "Some nodes"} {
		teacher.run(`void lab.room.ask({text: 'What happens?', options: [` + text(option) + `, 'No', 'n1'], free: false})`)
		p.until("the poll is shown", `document.querySelector('.ql-votes')?.textContent.includes(`+text(option)+`)`)
		p.must("beside "+option+", the bars have one length, and enough", `bars().length === 3 && new Set(bars()).size === 1 && bars()[0] >= 30`)
	}
}
