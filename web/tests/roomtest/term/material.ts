// The lab and the lesson of the term, and what their answers are worth.

import type { Material } from "../../../src/pages/grading/model";
import { itemsOf } from "../../../src/pages/lesson/submission";
import { pageText } from "../harness/device";
import { required } from "../walk/classroom";
import { setup } from "./setup";

export const lessonId = "two-phase-commit";
export const labWork = `lab/${setup.lab}`, lessonWork = `lesson/${lessonId}`;

export const starter = required("the starter", setup.programs[0]).code;

/** A walk adds only comments to a program, which don't change its points. */
export const labPoints = (text: string): number => required(`the program of ${text}`, setup.programs.find(({ code }) => text.startsWith(code))).points;

export const lessonMaterial = JSON.parse(await pageText(`/assignments/material/${lessonWork}`)) as Material;
export const items = itemsOf(lessonMaterial.spec);

const page = await pageText(`/lessons/${lessonId}`);

/** The lines of a challenge's sample solution. */
export const solutionOf = (id: string): string =>
  required(`the solution of ${id}`, new RegExp(`data-challenge="${id.replace("challenge-", "")}".*?data-solve.*?<pre[^>]*>(.*?)</pre>`, "s").exec(page)?.[1]);
