// The colours of the drawing, as the style sheet has them for a light or a dark screen.

export interface Colours {
  ink: string; soft: string; faint: string; line: string; band: string; card: string; bg: string;
  bad: string; wall: string; lock: string; found: string;
  leader: string[]; // by hue: 0 nobody
  onLeader: string[]; // text on it
}

export function colours(): Colours {
  const style = getComputedStyle(document.documentElement);
  const get = (name: string) => style.getPropertyValue("--" + name).trim();
  return {
    ink: get("ink"), soft: get("soft"), faint: get("faint"), line: get("line"), band: get("band"), card: get("card"), bg: get("bg"),
    bad: get("bad"), wall: get("wall"), lock: get("lock"), found: get("found"),
    leader: [0, 1, 2, 3, 4, 5].map((i) => get("l" + i)), onLeader: [0, 1, 2, 3, 4, 5].map((i) => get("t" + i)),
  };
}
