// Runs every look at the drawing and leaves what it found in #found: for each look the faults, none when it holds.

import { bringMap } from "../../src/drawing/draw/map-loader";
import { bringWidgets } from "../../src/drawing/stage/graph-loader";
import { anOperationIsTold, faultsShareTheAxisOfWhatWasAsked, wordsOfOperationsCoverNothing } from "./asked";
import { aCallLooksAsItEnded, wordsOfCallsCoverNothing } from "./calls";
import {
  aCalloutTouchesItsDiscOrHasALine, aDiagramFitsAndCoversNothing, aDiagramIsDescribed, aPartitionIsALineBetweenItsSides, aPhoneHasLikeCardsSideBySide,
  calloutsStandAtTheirPlaces, loadDiagrams, onlyAVisibleFlagRedrawsACard, pressesOnADiagramMeetTheirTargets,
} from "./diagram";
import { aGraphIsDescribed, wordsOfAGraphCoverNothing } from "./graph";
import { aClickInTimeIsAnEventOrAMoment, handsMeetWhatTheyPointAt } from "./hands";
import { aLowRingOfKeysHasRoomForItsNodes, aPlaceIsWhereItSays, wordsOfARingOfKeysCoverNothing } from "./key-ring";
import { aLongRunIsCulled, closeArrowsBecomeHistogramLanes, slidingTouchesNothing } from "./long";
import { aChartKeepsItsNumbers, aLogThatWentOnIsAsOneDrawnAnew, nothingInAPanelIsCutOrCovered, whatAStepChangedIsWashed } from "./panels";
import { aPenRedrawsOnlyWhatHasChanged } from "./pen";
import { distancesAreAsLongAsTrips, regionsKeepOffEachOtherAndTheirWordsCoverNothing } from "./regions";
import { aPressOnASignOfTheTimelineMeetsIt, wordsOfATimelineCoverNothing } from "./runs";
import { aRunTellsItsSpans, aSpanIsDrawnAsItsNodeHeldIt, namesOfSpansCoverNothing } from "./spans";
import { messagesPassBesideTheWordsOfTheTopNode, widthsAreTheFaces, wordsCoverNothing } from "./words";

const LOOKS = {
  widthsAreTheFaces, wordsCoverNothing, messagesPassBesideTheWordsOfTheTopNode, handsMeetWhatTheyPointAt, aClickInTimeIsAnEventOrAMoment, aLongRunIsCulled, slidingTouchesNothing,
  closeArrowsBecomeHistogramLanes, aCallLooksAsItEnded, wordsOfCallsCoverNothing,
  regionsKeepOffEachOtherAndTheirWordsCoverNothing, distancesAreAsLongAsTrips, wordsOfARingOfKeysCoverNothing, aLowRingOfKeysHasRoomForItsNodes, aPlaceIsWhereItSays,
  anOperationIsTold, wordsOfOperationsCoverNothing, faultsShareTheAxisOfWhatWasAsked,
  aSpanIsDrawnAsItsNodeHeldIt, namesOfSpansCoverNothing, aRunTellsItsSpans,
  nothingInAPanelIsCutOrCovered, whatAStepChangedIsWashed, aChartKeepsItsNumbers, aLogThatWentOnIsAsOneDrawnAnew,
  wordsOfAGraphCoverNothing, aGraphIsDescribed,
  aDiagramFitsAndCoversNothing, aDiagramIsDescribed, aPartitionIsALineBetweenItsSides, calloutsStandAtTheirPlaces, pressesOnADiagramMeetTheirTargets,
  aCalloutTouchesItsDiscOrHasALine, aPhoneHasLikeCardsSideBySide, onlyAVisibleFlagRedrawsACard, aPenRedrawsOnlyWhatHasChanged,
  wordsOfATimelineCoverNothing, aPressOnASignOfTheTimelineMeetsIt,
};

async function run(): Promise<void> {
  await Promise.all(["400 12px 'QL Sans'", "650 12px 'QL Sans'"].map((f) => document.fonts.load(f)));
  await bringMap({ regions: [{ name: "eu", nodes: [], trips: [0] }] });
  await bringWidgets({ cards: [{ id: "", title: "", icon: "", tier: 0, widgets: [{ kind: "graph" }] }], thumbnail: [] });
  await loadDiagrams();
  const root = document.createElement("div"), out = document.createElement("pre");
  document.body.append(root);
  const found: Record<string, string[]> = {};
  for (const [name, look] of Object.entries(LOOKS)) {
    try {
      found[name] = look(root);
    } catch (e) {
      found[name] = [String(e)];
    }
  }
  out.id = "found";
  out.textContent = JSON.stringify(found);
  document.body.append(out);
}

void run();
