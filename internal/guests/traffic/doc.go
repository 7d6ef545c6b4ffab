// Package traffic describes the payloads of guests for people. It recognizes HTTP/1.1, HTTP/2 with gRPC,
// PostgreSQL, Redis with its cluster bus, MongoDB and TLS by content, and shows what is printable of anything else.
//
// Each segment gets a title: one printable line, with its messages joined by "; ". A title begins with a square
// bracket if and only if the segment has nothing but housekeeping, or a part of a message that another one shows.
// Long payloads are cut, but two short ones of different meaning have different titles, apart from credentials and common headers.
//
// A segment also gets its parts: the requests, which are numbered, the replies with the numbers of their requests,
// and the pushes. They do not depend on the length of the title.
//
// For reports, a Reporter also decodes net/rpc, gob and the transport of hashicorp/raft, and leaves out the runs of
// compressed or encrypted data that are printable by chance.
//
// Any bytes are valid input, and the memory of a connection is bounded.
//
// Runs are decoded if they keep their records, or check recovery. docs/programs/guest-reference.md#the-text-of-packets has the
// format of each protocol, and docs/programs/guest-reference.md#passwords what is left out.
package traffic
