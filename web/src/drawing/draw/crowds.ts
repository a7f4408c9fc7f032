// Draws crowds: as a stack of three shapes in the cluster diagram, and as member counts per status in the space-time diagram.

import type { Decl, Shape } from "../../base/bridge/schema";
import type { RunModel } from "../../model/engine/run";
import { shapeOf } from "./ink";
import type { Layer } from "./over";
import type { SpaceTimeData } from "../../model/view/scene";
import { shapePath } from "./shapes";
import type { Sheet } from "./sheet";
import { Keyed, make, moveTo, r1, set } from "./svg";

/** The width of a column, in px. */
const COLUMN_WIDTH = 4;
const ROW_GAP = 9;

export interface Spot {
  x: number;
  y: number;
  r: number;
}

/** The two shapes behind a crowd's node. */
export class CrowdStacks {
  readonly root = make("g");
  private readonly marks = new Keyed(this.root, () => ({ root: make("path", "deep", { fill: "var(--ql-paper)", stroke: "var(--ql-ink2)", "stroke-width": 1.5 }) }));

  draw(spots: readonly (readonly [string, Spot, Shape])[]): void {
    for (const [id, { x, y, r }, shape] of spots) {
      for (const behind of [10, 5]) {
        const mark = this.marks.take(`${id} ${behind}`).root;
        set(mark, "d", shapePath(shape, r));
        moveTo(mark, x - behind, y - behind * 0.8);
      }
    }
    this.marks.sweep();
  }
}

/** Stacked columns on a crowd's line, with one segment per status, sized by its member count. */
export class CrowdLayer implements Layer {
  readonly root = make("g");
  private readonly parts = new Keyed(this.root, () => ({ root: make("path") }));
  run: RunModel | undefined;
  members: ReadonlyMap<string, readonly string[]> = new Map();

  draw(d: SpaceTimeData, sheet: Sheet): void {
    const { run } = this, end = Math.min(sheet.to, d.end ?? sheet.to), step = COLUMN_WIDTH / sheet.scale, from = Math.max(0, sheet.from);
    for (const [id, all] of this.members) {
      if (!run || !sheet.has(id)) continue;
      const columns = Math.max(0, Math.ceil((end - from) / step)), counts = new Map<string, Uint16Array>();
      for (const { segments } of run.tracks(all, from, end)) {
        for (const s of segments) {
          const status = s.flags.includes("crashed") ? "" : s.status;
          let row = counts.get(status);
          if (!row) counts.set(status, (row = new Uint16Array(columns)));
          // Sample each member's status at the center of the column.
          for (let i = Math.max(0, Math.ceil((s.from - from) / step - 0.5)); i < columns && from + (i + 0.5) * step < s.to; i++) row[i] = (row[i] ?? 0) + 1;
        }
      }
      this.column(id, counts, columns, d.decl, sheet, from, (sheet.rowHeight - ROW_GAP) / all.length);
    }
    this.parts.sweep();
  }

  private column(id: string, counts: ReadonlyMap<string, Uint16Array>, columns: number, decl: Decl, sheet: Sheet, from: number, scale: number): void {
    const tops = new Float64Array(columns).fill(sheet.y(id)), order = ["", ...decl.statuses.map((s) => s.name)];
    for (const status of order) {
      const row = counts.get(status);
      if (!row) continue;
      let path = "";
      row.forEach((n, i) => {
        if (!n) return;
        const height = n * scale, top = (tops[i] ?? 0) - height;
        tops[i] = top;
        path += `M${r1(sheet.x(from) + i * COLUMN_WIDTH)} ${r1(top)}h${COLUMN_WIDTH}v${r1(height)}h${-COLUMN_WIDTH}z`;
      });
      const part = this.parts.take(`${id} ${status}`).root;
      const shape = shapeOf(decl, status);
      set(part, "class", `n ${shape}`);
      set(part, "fill", status ? "var(--tone)" : "none");
      set(part, "opacity", shape === "circle" || shape === "dashed" ? 0.3 : 0.85);
      set(part, "d", path || "M0 0");
    }
  }
}
