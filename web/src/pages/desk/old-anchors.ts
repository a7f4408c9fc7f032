// Where the sections of the guide that used to be at /teach are now. #plans and #rooms are still on the desk.

const moved: Readonly<Record<string, string>> = {
  "#plan": "/teach/class",
  "#before": "/setup#before",
  "#roles": "/setup#meeting",
  "#votes": "/setup#meeting",
  "#room": "/setup#meeting",
  "#homework": "/setup#homework",
  "#results": "/setup#homework",
  "#network": "/setup#network",
  "#certain": "/setup#network",
  "#privacy": "/setup#privacy",
};

export const movedTo = (hash: string): string | undefined => moved[hash];
