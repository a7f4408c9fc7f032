// What every page runs before its first paint, so that nothing flashes or moves: the theme, how far the reader has come, and
// the fold of what stands in for figures. Buttons that copy work without the player, so they are here too.

import "../pages/assignments/student/arrival";
import "../assembly/element/fold";
import "../pages/page/early-press";
import "../pages/page/own-classes";
import "../pages/page/theme";
import "../pages/page/progress";
import "../pages/page/unscripted";
import "../pages/page/spread";
import "../features/share/copy-button";
