package pages

import (
	"quorumlab/server/internal/pages/spread"
	"quorumlab/server/lesson"
)

// placedControls are a figure's controls, by the block that they follow. It is nil where the figure holds them itself.
type placedControls map[lesson.Block]*spread.Controls

// blocksOf returns the block of each piece. The page's own headings have none.
func blocksOf(ps []piece) []lesson.Block {
	blocks := make([]lesson.Block, len(ps))
	for i, p := range ps {
		blocks[i] = p.Block
	}
	return blocks
}

// frameHeights returns the least heights of a figure's frame, or "" if the figure is not prerendered.
func (m Lesson) frameHeights(f *lesson.Figure) string {
	first, _ := m.firstPicture(m.firstOf(f))
	return first.Heights
}

// framedFigure returns the figure of a spread if the page can pin it, and otherwise nil.
func framedFigure(ps []piece, s spread.Spread) *lesson.Figure {
	if s.Figure < 0 {
		return nil
	}
	if f := ps[s.Figure].Block.(*lesson.Figure); f.Framed() {
		return f
	}
	return nil
}
