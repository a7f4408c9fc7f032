package spread

import (
	"strings"
	"testing"

	"quorumlab/server/lesson"
)

// blocksOf makes a block of each letter: heading, prose, step, note, figure, prediction (?) or challenge.
func blocksOf(letters string) (blocks []lesson.Block) {
	for _, letter := range letters {
		blocks = append(blocks, map[rune]lesson.Block{
			'H': &lesson.Heading{}, 'p': &lesson.Prose{}, 's': &lesson.Prose{HTML: `<p data-step="">`}, 'n': &lesson.Note{},
			'F': &lesson.Figure{}, '?': &lesson.Predict{}, 'C': &lesson.Challenge{},
		}[letter])
	}
	return blocks
}

func TestAFigureKeepsTheTextFromItsHeadingToTheNext(t *testing.T) {
	for _, want := range []string{
		"", "Hpp", "[F]", "[F][F]", "[ppFs?]Hp", "Hp[HpnFssn]Cp", "[Fsp][pFs]", "[Fps][Fs]", "[F?][F]", "[Fs]C[ppF]", "H[HF]",
	} {
		letters := strings.NewReplacer("[", "", "]", "").Replace(want)
		got := ""
		for _, s := range Divide(blocksOf(letters)) {
			if s.Figure < 0 {
				got += letters[s.Start:s.End]
			} else {
				got += "[" + letters[s.Start:s.Figure] + "F" + letters[s.Figure+1:s.End] + "]"
			}
		}
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestAControlFollowsTheTextThatFirstNamesIt(t *testing.T) {
	label := func(html string) lesson.Text { return lesson.Text{HTML: html} }
	figure := &lesson.Figure{
		Acts:   []lesson.Act{{Label: label("Crash")}, {Label: label("Unnamed")}},
		Slider: lesson.Sliders{{Label: label("Long delay")}},
		Switch: lesson.Switches{{Label: label("Retry")}},
	}
	after := &lesson.Prose{HTML: "<em>Crash</em>, Retry, <em>Long\ndelay</em>"}
	explanation := &lesson.Prose{HTML: "<em>Retry</em> <em>Long delay</em>"}
	blocks := []lesson.Block{&lesson.Prose{HTML: "<em>Crash</em>"}, figure, after, &lesson.Predict{Explain: []lesson.Block{explanation}}}
	placed := Divide(blocks)[0].Controls(blocks)
	for block, want := range map[lesson.Block][3]int{figure: {2, 0, 0}, after: {0, 1, 0}, explanation: {0, 0, 1}} {
		c := placed[block]
		if c == nil || [3]int{len(c.Acts), len(c.Sliders), len(c.Switches)} != want {
			t.Errorf("after %+v: got %+v, want these numbers of buttons, sliders and switches: %v", block, c, want)
		}
	}
}
