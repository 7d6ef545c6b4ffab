// The packets of guests, as their summaries describe them: GET / (port 32769→80, 90 B, crc 120c5630, resent).

import { type Run } from "./run";

export interface Packet {
  text: string; // what the payload says, if it is readable
  title: string; // that or its size, and whether it is resent
  from: string; // ports
  to: string;
  checksum: string;
  resent: boolean;
  telling: boolean; // it has data, and more than a protocol's housekeeping
}

// packetOf is the packet that a record sends or receives, if it has one.
export function packetOf(run: Run, record: number): Packet | undefined {
  if (!run.guests || !/^(tcp|udp)[.:]/.test(run.type(record))) return undefined;
  const found = /^(?:(.*) \()?port (\d+)→(\d+)(?:, (\d+ B), crc (\w+))?(?:, fin)?(, resent)?(, by a fault)?\)?$/.exec(run.said(record));
  if (!found) return undefined;
  const [, text = "", from = "", to = "", size, checksum = "", resent, injected] = found;
  const title = (text || size || "0 B") + (resent ? " (resent)" : injected ? " (by a fault)" : "");
  return { text, title, from, to, checksum, resent: Boolean(resent), telling: Boolean(size) && !text.startsWith("[") };
}

export interface Exchanges {
  first: Map<number, number>; // for each part of a message and each retransmission, the send that began the message
  replies: Map<number, number>; // for each request, the next reply on its connection
}

// exchanges joins packets into messages, and pairs those. Requests that overlap share a reply.
export function exchanges(run: Run): Exchanges {
  const [first, replies] = [new Map<number, number>(), new Map<number, number>()];
  const latest = new Map<string, number>(); // by direction of a connection, and by that with a checksum
  const waiting = new Map<string, number[]>(); // by the direction in which the reply is due
  for (const send of run.col.kind.keys()) {
    const p = run.col.kind[send] === run.kind("send") && packetOf(run, send);
    if (!p) continue;
    const [from, to] = [`${run.col.node[send]}:${p.from}`, `${run.col.peer[send]}:${p.to}`];
    const [way, back, payload] = [`${from} ${to}`, `${to} ${from}`, `${from} ${to} ${p.checksum}`];
    if (run.type(send) === "tcp.Syn") waiting.delete(back); // a restarted client uses its ports again
    if (!p.telling) continue;
    const message = (p.resent ? latest.get(payload) : p.text.startsWith("…") ? latest.get(way) : send) ?? send;
    first.set(send, message);
    if (p.resent) continue;
    latest.set(way, message).set(payload, message);
    if (message !== send) continue;
    for (const request of waiting.get(way) ?? []) replies.set(request, send);
    if (waiting.delete(way) || !run.type(send).endsWith(":" + p.to)) continue;
    if (!waiting.has(back)) waiting.set(back, []);
    waiting.get(back)?.push(send);
  }
  return { first, replies };
}
