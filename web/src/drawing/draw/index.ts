// The common renderers. A renderer takes data and an element, and keeps nothing but the elements it made.
//
//	new SpaceTimeView(svg).render(data)           hit(x, y) → {event, t, node}, height(data), equip(over)
//	glyph("double" | "ask" | …, options)          a small SVG for legends, rows and sheets
//	icon("play" | "crash" | …), brand()           the one family of signs for controls
//
// What few figures have is imported from its own file, so that others don't load it:
//
//	new TimelineView(svg).render(data)            hit(x, y) → microseconds, faultAt(x, y), height(data)
//	renderPanel(host, panel, before)              a panel's content as HTML; before: the panel before the last step
//
// x and y are CSS pixels from the figure's top left corner. Each view sets its svg's width, height and viewBox.

export { glyph, type GlyphOptions } from "./glyphs";
export { labelOf, shapeOf } from "./ink";
export { brand, icon, type IconName } from "./icons";
export { SpaceTimeView } from "./spacetime";
export { momentText } from "./ticks";
