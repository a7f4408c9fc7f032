// The first script of every exported page (`quorumlab export`). A static host ignores a URL's query, so this does what the server does
// with it. The export describes the page in this script's data attributes (server/internal/program/staticsite/query.go).

import { applyQuery, type PlanStep } from "../targets/static/figure-query";
import { restoredFragment, variantOf, type Variants } from "../targets/static/forward";
import { localSearch } from "../targets/static/search";

const { variants = "[]", plan = "[]" } = document.currentScript?.dataset ?? {};
const url = new URL(location.href), to = restoredFragment(url) ?? variantOf(url, JSON.parse(variants) as Variants);
if (to) {
  document.documentElement.style.visibility = "hidden";
  location.replace(to);
} else {
  applyQuery(url.searchParams, JSON.parse(plan) as PlanStep[]);
  window.quorumlabSearch = localSearch();
}
