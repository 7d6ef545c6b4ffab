// Package network is the part of a guest's network stack that runs in the simulator. It turns the guest's
// streams and datagrams into messages of the kernel, which may lose, duplicate, reorder and delay them.
// Acknowledgements and retransmissions do not involve the guest's process.
//
// It keeps what a program can observe of TCP: the handshake, flow control, half-close, resets, backoff,
// keep-alive and Linux's timeouts. It has no congestion control, and its segments are large, because each
// costs an event.
//
// docs/programs/guest-reference.md#network has the timeouts and the sizes of buffers.
package network
