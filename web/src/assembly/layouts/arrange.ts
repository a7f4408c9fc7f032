// Chooses a figure's layout from its options. All but the two smallest layouts load on demand.

import { h } from "../../base/dom/dom";
import { icon } from "../../drawing/draw/index";
import type { CoreParts, Layout } from "../../figure/features";
import type { Figure } from "../../figure/figure";
import { Narration } from "../../figure/narration";
import { button, PlayBar } from "../../figure/play-buttons";
import { playerLink } from "../../features/share/open-in-player";
import { sendRecording, Words } from "../../base/words/player";
import { Words as Reading } from "../../base/words/reading";
import { small, type CommonParts } from "./layout";
import { pictureOnly } from "./picture-figure";

/** The features that the layouts place or use. */
type Placed = Pick<CommonParts, "consoles" | "explanation">;

export async function arrange(figure: Figure, core: CoreParts, placed: Placed): Promise<Layout> {
  const { options, element, notice } = figure, { whole, view, compact, show, sandbox = false } = options;
  const framed = options.layout === "framed";
  const common: CommonParts = {
    ...placed,
    hands: figure,
    notice,
    stage: core.cluster,
    spacetime: core.spacetime,
    narration: new Narration(whole ? 1 : compact || show || options.layout ? 0 : 2),
    playing: new PlayBar(figure, whole),
  };
  const link = (label: string | Element = Words.openInThePlayground): HTMLElement | null => playgroundLink(figure, label);
  if (whole) return (await import("./whole-player")).whole(common, core.footer, figure, sandbox);
  if (view) return (await import("./lesson-figure")).lesson(figure, common, view, link(h("span", {}, framed ? Reading.showAll : Words.playground)));
  if (options.picture) return pictureOnly(element, common);
  if (show) {
    const { embed } = await import("./embed-figure");
    return embed(figure, common, show, sandbox, sandbox ? link(Words.openTheSandbox) : link());
  }
  if (compact) return (await import("./compact-figure")).low(element, common, link());
  return small(common, options, link());
}

function playgroundLink(figure: Figure, label: string | Element): HTMLElement | null {
  const { more, view, layout } = figure.options;
  if (!more) return null;
  const link = playerLink(more, label, () => figure.address(), (why) => refuseLink(figure, why));
  if (!view) return link;
  // One press opens a room on any lesson figure.
  const invite = { class: "ql-b quiet", title: Words.invite, click: () => void figure.openRoom() };
  return h("span", { class: "onward" }, button(Words.invite, invite, icon("room"), layout === "framed" ? h("span", {}, Words.invite) : null), link);
}

/** Without its recording, the player would show an unrelated run. */
function refuseLink({ player, notice }: Figure, why: Error): boolean {
  const recorded = player?.session.decl.recording !== undefined;
  if (recorded) notice.brief(sendRecording(why.message));
  return recorded;
}
