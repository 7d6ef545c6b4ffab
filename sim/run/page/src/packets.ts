// The packets of guests, as their summaries describe them: GET / (port 32769→80, 90 B, crc 120c5630, resent).

import { type Run } from "./run";

export interface Packet {
  title: string; // what the payload says, or else its type and size
  from: string; // ports
  to: string;
  checksum: string;
  resent: boolean;
  telling: boolean; // it has data, and more than a protocol's housekeeping
}

// packetOf is the packet that a record sends or receives, if it has one.
export function packetOf(run: Run, record: number): Packet | undefined {
  if (!run.guests || !/^(tcp|udp)[.:]/.test(run.type(record))) return undefined;
  const found = /^(?:(.*) \()?port (\d+)→(\d+)(?:, (\d+ B), crc (\w+))?(?:, fin)?(, resent)?\)?$/.exec(run.said(record));
  if (!found) return undefined;
  const [, title, from = "", to = "", size, checksum = "", resent] = found;
  return { title: title ?? `${run.type(record)} ${size ?? "0 B"}`, from, to, checksum, resent: Boolean(resent), telling: Boolean(size) && !title?.startsWith("[") };
}

// exchanges groups each request with the next reply on its connection, and with the further parts and the
// retransmissions of both. It maps each send to the first of its group.
export function exchanges(run: Run): Map<number, number> {
  const first = new Map<number, number>();
  const latest = new Map<string, number>(); // by direction of a connection, and by that with a checksum
  const waiting = new Map<string, number>(); // by the direction in which the reply is due
  for (const send of run.messages.record) {
    const p = packetOf(run, send);
    if (!p?.telling) continue;
    const [from, to] = [`${run.col.node[send]}:${p.from}`, `${run.col.peer[send]}:${p.to}`];
    const [way, payload] = [`${from} ${to}`, `${from} ${to} ${p.checksum}`];
    const group = (p.resent ? latest.get(payload) : p.title.startsWith("…") ? latest.get(way) : waiting.get(way)) ?? send;
    first.set(send, group);
    if (p.resent) continue;
    latest.set(way, group).set(payload, group);
    waiting.delete(way);
    if (run.type(send).endsWith(":" + p.to) && group === send) waiting.set(`${to} ${from}`, group);
  }
  return first;
}
