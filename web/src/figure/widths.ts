// The widths, in px, below which a figure has one column and its menus open as bottom sheets.

export const narrowBelow = 720;
/** For a figure beside a lesson's text, which has 680 px on a laptop. */
export const narrowInColumnBelow = 600;
