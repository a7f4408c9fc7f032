// The panels that few protocols have. They are loaded when one does.

import type { Panel } from "../../base/bridge/schema";
import css from "../../../styles/rare.css";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { renderChart } from "./chart";
import { renderLedger } from "./ledger";
import { renderKeyspace, renderWaterfall } from "./stretches";

const dress = new LazyStyles(css);

export function renderRare(host: HTMLElement, p: Panel, before?: Panel): void {
  dress.on(host);
  switch (p.kind) {
    case "ledger": return renderLedger(host, p, before);
    case "keyspace": return renderKeyspace(host, p, before);
    case "waterfall": return renderWaterfall(host, p, before);
    default: return renderChart(host, p, before);
  }
}
