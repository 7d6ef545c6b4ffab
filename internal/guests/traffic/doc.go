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
// Runs are decoded if they keep their records, or check recovery.
//
// # A request and its reply in each protocol
//
//   - HTTP/1.1, HTTP/2: POST /charge {"order":"c2.3"} [Idempotency-Key: c2.3]; 200 OK true
//   - gRPC, with fields by number, and over 64 bytes only the strings: gRPC /shop.Payments/Charge $1="c1.3" $2=5; gRPC
//     status Unavailable: busy
//   - PostgreSQL: SELECT * FROM t WHERE id = $1 [$1="c1.3"]; SELECT 1: (c1.3, 5)
//   - Redis: SET k c1.3 NX PX 100; OK, "c1.3", (nil)
//   - Redis Cluster, between its nodes: [cluster bus FAILOVER_AUTH_REQUEST in epoch 7]; [cluster bus PONG]
//   - MongoDB: {find: "orders", filter: {n: 5}, $db: "shop"}; {n: 1, ok: 1}
//   - net/rpc, also after HTTP's CONNECT, and hashicorp/raft: RequestVote{Term:2 LastIndex:0}; RequestVote reply {Term:2
//     Granted:false}. A long list of log entries reads [len 9, terms 1×7 2×2]
//   - gob, if the first value of a side defines a type: Accept{Ballot:3 Command:{Key:1 Value:"c1.3"}}
//   - TLS: only the word TLS
//   - any other, and UDP: lines of text; or 0x8104 "c1.3", and over 32 bytes only the printable parts
//
// A leading … continues an HTTP message. ⏎, ␍, ⇥ and ␣ stand for a line feed, a carriage return, a tab and each of several
// blanks.
//
// # Passwords that are left out
//
//   - HTTP: Authorization, cookies, and the values of all headers that are neither short nor known to be harmless; in a
//     URL, user:password@ and parameters such as password, secret, api_key and access_token
//   - PostgreSQL: authentication, the value of PASSWORD for roles and user mappings, and passwords in connection strings
//   - Redis: those of AUTH, HELLO, MIGRATE and ACL SETUSER, and settings of CONFIG and SENTINEL such as requirepass and
//     auth-pass
//   - MongoDB: authentication, and the pwd of createUser and updateUser
//   - net/rpc and gob: fields with names such as Password, Secret and AccessToken
package traffic
