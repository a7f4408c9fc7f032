package spread

import (
	"strings"

	"quorumlab/server/lesson"
)

// Controls are some of a figure's buttons, sliders and switches.
type Controls struct {
	Acts     []lesson.Act
	Sliders  []lesson.Slider
	Switches []lesson.Switch
}

// Controls returns the controls of the spread's figure, by the block that they follow. A control follows the first text that
// has its label in italics. It follows the figure if that text comes before the figure, or if there is none.
func (s Spread) Controls(blocks []lesson.Block) map[lesson.Block]*Controls {
	figure := blocks[s.Figure].(*lesson.Figure)
	placed := make(map[lesson.Block]*Controls)
	groupOf := func(label lesson.Text) *Controls {
		after := firstMention(blocks[s.Figure:s.End], label)
		if after == nil || firstMention(blocks[s.Start:s.Figure], label) != nil {
			after = figure
		}
		if placed[after] == nil {
			placed[after] = new(Controls)
		}
		return placed[after]
	}
	for _, act := range figure.Acts {
		group := groupOf(act.Label)
		group.Acts = append(group.Acts, act)
	}
	for _, slider := range figure.Slider {
		group := groupOf(slider.Label)
		group.Sliders = append(group.Sliders, slider)
	}
	for _, toggle := range figure.Switch {
		group := groupOf(toggle.Label)
		group.Switches = append(group.Switches, toggle)
	}
	return placed
}

// firstMention returns the first prose that has the label in italics, also within an explanation, or nil.
func firstMention(blocks []lesson.Block, label lesson.Text) lesson.Block {
	for _, b := range blocks {
		switch b := b.(type) {
		case *lesson.Prose:
			if strings.Contains(strings.ReplaceAll(b.HTML, "\n", " "), "<em>"+label.HTML+"</em>") {
				return b
			}
		case *lesson.Predict:
			if found := firstMention(b.Explain, label); found != nil {
				return found
			}
		}
	}
	return nil
}
