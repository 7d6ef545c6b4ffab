// The packets of guests, as their summaries describe them: GET / (port 32769→80, 90 B, crc 120c5630, resent).

import { type Run } from "./run";

export interface Packet {
  text: string; // what the payload says, if it is readable
  title: string; // that or its size, and whether it is resent
  telling: boolean; // it has data, and more than a protocol's housekeeping
}

// packetOf is the packet that a record sends or receives, if it has one.
export function packetOf(run: Run, record: number): Packet | undefined {
  if (!run.guests || !/^(tcp|udp)[.:]/.test(run.type(record))) return undefined;
  const found = /^(?:(.*) \()?port \d+→\d+(?:, (\d+ B), crc \w+)?(?:, fin)?(, resent)?(, by a fault)?\)?$/.exec(run.said(record));
  if (!found) return undefined;
  const [, text = "", size, resent, injected] = found;
  const title = (text || size || "0 B") + (resent ? " (resent)" : injected ? " (by a fault)" : "");
  return { text, title, telling: Boolean(size) && !text.startsWith("[") };
}

// methodOf is the beginning of a decoded call or of its reply: RequestVote, or RequestVote reply.
export function methodOf(title: string): string | undefined {
  return /^\w+( reply(?= \{)|(?=\{))/.exec(title)?.[0];
}
