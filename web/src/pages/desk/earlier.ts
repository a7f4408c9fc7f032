// This browser's rooms and assignments that belong to no class.

import { showList } from "../assignments/teacher/list";
import { rooms } from "../../assembly/room/rooms";

export async function showEarlier(): Promise<void> {
  showList();
  const place = document.querySelector<HTMLElement>("[data-rooms]");
  if (place) await rooms(place);
}
