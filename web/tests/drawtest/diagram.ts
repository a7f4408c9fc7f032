// Draws diagrams of every size on a laptop, a tablet and a phone, and checks their words, their callouts and what a press meets.

import type { Stage } from "../../src/base/bridge/schema";
import { Picture } from "../../src/drawing/picture/picture";
import { bringCallouts, bringPicture, bringRenderer } from "../../src/drawing/picture/renderers";
import type { Scene } from "../../src/model/view/scene";
import { make } from "../../src/drawing/draw/svg";
import { cardText } from "../../src/drawing/stage/describe";
import { ballots, logs, steps, votes } from "./diagrams";
import { sceneOf } from "./scenes";
import { inspect } from "./words";

const laptop = { width: 990, height: 460, maxHeight: 460 }, tablet = { width: 700, height: 340, maxHeight: 480 }, phone = { width: 328, height: 330 };

export const loadDiagrams = (): Promise<unknown> => Promise.all([bringPicture(votes(1).frame), bringRenderer(false), bringCallouts()]);

/** Draws a scene, and returns what check finds wrong with it. */
function drawn(root: HTMLElement, scene: Scene, check: (svg: SVGSVGElement, picture: Picture) => (string | false)[]): string[] {
  const svg = root.appendChild(make("svg")), picture = new Picture(svg);
  picture.render(scene);
  const faults = check(svg, picture).filter((fault) => fault !== false);
  svg.remove();
  return faults;
}

/** The box of an element, in the picture's coordinates. */
function boxOf(svg: SVGSVGElement, selector: string): DOMRect {
  const { x, y, width, height } = svg.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect(NaN, NaN), origin = svg.getBoundingClientRect();
  return new DOMRect(x - origin.x, y - origin.y, width, height);
}

const middleOf = (svg: SVGSVGElement, selector: string): [number, number] => {
  const b = boxOf(svg, selector);
  return [b.x + b.width / 2, b.y + b.height / 2];
};

export function onlyAVisibleFlagRedrawsACard(root: HTMLElement): string[] {
  const scene = { ...votes(3), ...laptop };
  return drawn(root, scene, (svg, picture) => {
    const redraws = (flag: "unsynced" | "paused"): boolean => {
      const card = svg.querySelector('[data-card="n2"]'), observer = new MutationObserver(() => undefined);
      if (card) observer.observe(card, { subtree: true, childList: true, attributes: true, characterData: true });
      picture.render({ ...scene, frame: { ...scene.frame, nodes: scene.frame.nodes.map((n) => ({ ...n, flags: [...(n.flags ?? []), flag] })) } });
      return !card?.isConnected || observer.takeRecords().length > 0;
    };
    return [redraws("unsynced") && "an unsynced write redrew the card", !redraws("paused") && "a pause did not redraw the card"];
  });
}

export function aDiagramFitsAndCoversNothing(root: HTMLElement): string[] {
  const all = [["steps", steps(), 3] as const, ...[2, 3, 4, 5, 7, 9].flatMap((n) => Object.entries({ votes, logs, ballots }).map(([name, of]) => [name, of(n), n] as const))];
  return all.flatMap(([name, scene, n]) => [laptop, tablet, phone].flatMap((size) => drawn(root, { ...scene, ...size }, (svg) => [
    ...inspect(svg, `${name} of ${n} at ${size.width} px`),
    size === laptop && n <= 5 && svg.clientHeight > laptop.height && `${name} of ${n} is ${svg.clientHeight} px high`,
    ...scene.frame.nodes.map(({ id }) => !svg.querySelector(`[data-card="${id}"]`) && `${name} of ${n} at ${size.width} px lacks ${id}`),
  ])));
}

export function pressesOnADiagramMeetTheirTargets(root: HTMLElement): string[] {
  const meets = (picture: Picture, [x, y]: [number, number], want: string): string | false => {
    const got = Object.values(picture.hit(x, y) ?? {}).join(" ");
    return got !== want && `expected ${want}, and met ${got}`;
  };
  return [
    // This one is scaled down.
    ...drawn(root, { ...ballots(5), ...laptop, height: 400, maxHeight: 400 }, (svg, picture) => [
      (svg.clientHeight > 400 || !svg.querySelector(".sg[transform]")) && "the stage was not scaled down",
      meets(picture, middleOf(svg, '[data-card="n5/proposer"]'), "node n5"), meets(picture, middleOf(svg, '[data-card="n4"]'), "node n4"),
      meets(picture, [boxOf(svg, ".sg-pill").x + 3, middleOf(svg, ".sg-pill")[1]], "message n5.n5"),
      Math.abs((picture.nodeAt("n4")?.x ?? 0) - middleOf(svg, '[data-card="n4"]')[0]) > 1 && "a menu would open away from n4",
    ]),
    ...drawn(root, { ...logs(5), ...laptop }, (svg, picture) => {
      const [a, b] = picture.pathOf("n4", "n5");
      return [
        meets(picture, middleOf(svg, '[data-card="n2"] .s'), "node n2"), meets(picture, [((a?.x ?? 0) + (b?.x ?? 0)) / 2, ((a?.y ?? 0) + (b?.y ?? 0)) / 2], "link n4 n5"),
        picture.linked().length !== 10 && `${picture.linked().length} links can be cut; expected only the 10 between servers`,
        svg.querySelector('[data-card="n2"] .timer')?.getAttribute("stroke-dasharray") !== "750 2000" && "n2's timer is not three quarters full",
      ];
    }),
  ];
}

export function aPartitionIsALineBetweenItsSides(root: HTMLElement): string[] {
  const between = (svg: SVGSVGElement, a: string, b: string, axis: 0 | 1): string | false => {
    const [first, line, second] = [`[data-card="${a}"]`, ".sg-partition", `[data-card="${b}"]`].map((s) => middleOf(svg, s)[axis]) as [number, number, number];
    return !(first < line && line < second) && `no line between ${a} and ${b}`;
  };
  const oneLink = logs(5), { frame } = oneLink, six = logs(6), ids = six.frame.nodes.filter((n) => !n.outside).map((n) => n.id);
  const seven = logs(7), stage = seven.frame.stage as Stage, cuts = ["n4", "n5", "n6", "n7"].map((to) => ({ from: "c1", to, state: "cut" as const }));
  const withClientsApart = {
    ...seven.frame, links: [...(seven.frame.links ?? []), ...cuts],
    stage: { ...stage, links: [...(stage.links ?? []), { from: "c1", to: "@Cluster", kind: "data", state: "quiet" } as const] },
  };
  const ring: Stage = {
    cards: ids.map((id) => ({ id, title: "Node", icon: "server", tier: 0, group: "Ring" })), groups: [{ name: "Ring", ring: true }],
    links: [{ from: "@Ring", to: "@Ring", kind: "peer", state: "quiet" }], thumbnail: [],
  };
  return [
    ...drawn(root, { ...six, ...laptop, flying: [], frame: { ...six.frame, stage: ring } }, (svg) => [
      ...inspect(svg, "a ring"), svg.querySelector(".sg-break") !== null && "a ring shows each of nine cut links",
      (svg.querySelectorAll(".sg-partition").length !== 3 || !svg.textContent?.includes("cut off: n4, n5, n6")) && "a ring does not show which nodes are cut off",
    ]),
    ...drawn(root, { ...ballots(5), ...laptop }, (svg) => [between(svg, "n2", "n3", 0)]),
    ...drawn(root, { ...logs(5), ...laptop }, (svg) => [between(svg, "n2", "n3", 1), svg.querySelectorAll(".sg-partition").length !== 2 && "the line does not cross the logs"]),
    ...drawn(root, { ...seven, ...laptop, frame: withClientsApart }, (svg) => [svg.querySelector(".sg-break") !== null && "each of a client's cut links is drawn"]),
    ...drawn(root, { ...oneLink, ...laptop, frame: { ...frame, links: frame.links?.slice(0, 2) ?? [] } }, (svg) => [
      svg.querySelector(".sg-partition") !== null && "one cut link is drawn as a partition", !svg.querySelector(".sg-break") && "a cut link has no mark",
    ]),
  ];
}

export function calloutsStandAtTheirPlaces(root: HTMLElement): string[] {
  const callouts = ["n2#log, t2", "n2#log, t2", "n1", "n1", "n1/gone#gone", "n3"].map((at, i) => ({ label: String(i + 1), at, lit: i === 2 }));
  const circles = sceneOf({ layout: "ring", nodes: 5, clients: 1, messages: 0, width: 990, seed: 1 });
  return [votes(3), logs(5), ballots(5), circles].flatMap((scene, i) => [laptop, phone].flatMap((size) => drawn(root, { ...scene, ...size, callouts }, (svg) => [
    // A disc may reach into the figure's margin.
    ...inspect(svg, `scene ${i} at ${size.width} px`).filter((fault) => !/“\d” leaves/.test(fault)),
    svg.querySelectorAll(".callout").length !== callouts.length && `scene ${i}: a callout is missing`,
    svg.querySelector(".is-lit")?.textContent !== "3" && `scene ${i}: the wrong callout is lit`,
    // In a slim card it follows the row's name, which is above the chips.
    !i && Math.abs(middleOf(svg, ".callout")[1] + (size === phone ? 18 : 0) - middleOf(svg, '[data-card="n2"] .is-caution')[1]) > 1 && "a callout is not at its row",
  ])));
}

export function aCalloutTouchesItsDiscOrHasALine(root: HTMLElement): string[] {
  const scene = logs(6), ids = scene.frame.nodes.filter((n) => !n.outside).map((n) => n.id);
  const stage: Stage = { cards: ids.map((id) => ({ id, title: "Node", icon: "server", tier: 0, group: "Ring" })), groups: [{ name: "Ring", ring: true }], thumbnail: [] };
  return [2, 10].flatMap((n) => {
    const callouts = Array.from({ length: n }, (_, i) => ({ label: String(i), at: "n2", lit: false }));
    return drawn(root, { ...scene, ...laptop, flying: [], callouts, frame: { ...scene.frame, links: [], stage } }, (svg) => {
      const [x, y] = middleOf(svg, '[data-card="n2"] .s'), reach = boxOf(svg, '[data-card="n2"] .s').width / 2 + 10;
      const apart = callouts.map((_, i) => middleOf(svg, `.callout:nth-of-type(${i + 1}) circle`)).filter(([px, py]) => Math.hypot(px - x, py - y) > reach).length;
      const lines = svg.querySelectorAll(".callout-line").length;
      return [(apart > 0) !== (n > 2) && `${apart} of ${n} callouts don't touch their disc`, lines !== apart && `${apart} callouts are apart, and ${lines} have a line`];
    });
  });
}

export function aPhoneHasLikeCardsSideBySide(root: HTMLElement): string[] {
  return ([[votes(3), ["n2", "n3", "n4"]], [steps(), ["n2", "n3", "n4"]], [ballots(5), ["n1/proposer", "n5/proposer"]]] as const).flatMap(([scene, ids]) =>
    drawn(root, { ...scene, ...phone, width: 358 }, (svg) => [
      ...inspect(svg, ids.join()),
      new Set(ids.map((id) => boxOf(svg, `[data-card="${id}"] .sg-box`).y)).size > 1 && `${ids.join()} are not in one row`,
      ...ids.map((id) => svg.querySelector(`[data-card="${id}"]`)?.textContent ?? "").map((text) => text.includes("…") && `a text is cut in “${text}”`),
    ]));
}

export function aDiagramIsDescribed(): string[] {
  const text = ({ frame }: Pick<Scene, "frame">, id: string): string => frame.stage?.cards.filter((c) => c.id === id).map((card) => cardText(card)).join() ?? "";
  return ([
    [text(votes(1), "n2"), "Participant; alice: $110, $120 if t2 commits; t2 vote: Yes; log, t1: prepared, commit; log, t2: prepared, ?; alice locked by t2, in doubt 2.98 s"],
    [text(logs(3), "@logs"), "index 3 x=2 term 1, index 4 x=3 term 1 (uncommitted), commit index 3, match at n1 4"],
    [text(steps(), "c1"), "$200, o1 160, o2 120, o3 80, now $120 (expected)"],
    [text(ballots(3), "n1/proposer"), "Proposer, ballot 1; wanted: bar (struck out)"],
  ] as const).filter(([got, want]) => !got.includes(want)).map(([got, want]) => `expected “${want}” in “${got}”`);
}
