// Package network is the part of a guest's network stack that runs in the simulator. It turns the guest's
// streams and datagrams into messages of the kernel, which may lose, duplicate, reorder and delay them.
// Acknowledgements and retransmissions do not involve the guest's process.
//
// It keeps what a program can observe of TCP: the handshake, flow control, half-close, resets, backoff,
// keep-alive and Linux's timeouts. It has no congestion control, and its segments are large, because each
// costs an event.
//
// docs/programs/guest-reference.md#network has what most users need. These are the details:
//
//   - TCP retransmits after at least 200 ms plus the round trip, and doubles that after five tries. A connect times out
//     after 127 s, and unacknowledged data after 924 s. Keep-alive works, and so does TCP_USER_TIMEOUT, which counts from
//     the first retransmission.
//   - A closed socket goes on sending. Without a user timeout, it gives up after 108 s without an acknowledgement, or after
//     340 s in which its peer reads nothing, as measured on Linux. Under SO_LINGER, close waits for the last
//     acknowledgement, except on a connection within the node.
//   - Buffers hold 256 KiB each way, unless SO_SNDBUF or SO_RCVBUF lowers that. A read may return less than has arrived.
//     There is no congestion control or Nagle's algorithm.
//   - The end that closes a connection first keeps its port for a minute (TIME-WAIT), also after a kill. bind then fails
//     with EADDRINUSE, unless both sockets have SO_REUSEADDR, as Go's listeners do, or both have SO_REUSEPORT. Automatic
//     ports of outgoing connections are not kept, nor are those of connections within the node that a kill ends.
//   - A datagram carries its TOS byte or traffic class, with the ECN bits. IP_TOS, IP_RECVTOS, IP_PKTINFO, their IPv6
//     counterparts and UDP_SEGMENT work, as options and control messages. No datagram is too large for a link, and none is
//     fragmented.
//   - A frozen process's listener has no limit on its backlog.
package network
