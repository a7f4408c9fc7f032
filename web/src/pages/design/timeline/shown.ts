// The run that the timeline shows: the design's, or during a preview the trial's.

import type { DesignDescription } from "../../../base/bridge/schema";
import type { Chart } from "../analysis";
import type { Workspace } from "../workspace";

export const shownDescription = ({ design, playback }: Workspace): DesignDescription | undefined =>
  playback.previewed.value === undefined ? design.description.value : playback.trial.value?.description;

export const shownChart = ({ analysis, playback }: Workspace): Chart | undefined =>
  playback.previewed.value === undefined ? analysis.chart.value : playback.trial.value?.chart;
