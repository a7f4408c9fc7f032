// Text for saving a run as one HTML file, and for that file's page.

import type { Put } from "./put";

export enum Words {
  offline = "The player could not be downloaded. Check your connection and try again.",
  siteUpdated = "The site has been updated since this page loaded. Copy a link to this moment, reload the page and try again.",
  name = "Quorumlab",
  player = "Player",
  scenario = "Scenario",
  share = "Share",
  keys = "Legend and shortcuts",
  expertTools = "Expert tools",
  about = "About this file",
  holds = "This file contains a run and its simulation engine. It works offline and makes no network requests. Reload it to return to the saved moment.",
  holdsRecording = "This file contains a recording of a test, and a player. It runs none of the test’s code and makes no network requests. "
    + "It includes logs and excerpts of messages, so check them before you share it.",
  needsSite = "Rooms, Find a bad run and the other scenarios need the Quorumlab site.",
  linksToSite = "Links that you copy here lead to the site that the file was saved from.",
  linksToFile = "Links that you copy here lead to this file.",
  licenses = "Third-party licenses",
  close = "Close",
  damaged = "This file is incomplete or damaged. Download it again.",
  otherEngine = "this file contains only the engine of its own run, so open other protocols on the Quorumlab site",
}

export const titled = (title: Put, protocol: Put): string => `${title} · ${protocol}`;
export const notDownloaded = (status: Put): string => `The player could not be downloaded: the site returned HTTP ${status}. Try again.`;
export const openOn = (host: Put): string => `Open this run on ${host}`;
export const noScenario = (name: Put): string => `this file doesn’t contain the scenario “${name}”`;
