// Package servers runs the installed PostgreSQL and Redis, and Java programs, as nodes, each in one line:
//
//	w.AddNamedServer("db", servers.Postgres(schema).Node())
//
// PostgreSQL and Redis listen on their usual ports, ask for no password, and keep their files in /data. A supervisor restarts them a
// second after an exit. Their view has the field "role", so the fault targets leader and follower select a primary and a
// replica. The functions need no test, and are cheap enough to call in every run.
//
// # Java
//
//   - Class archive. Each boot maps its classes from an archive, which saves CPU time. To make it, Node runs the program
//     once, alone. The result is cached like an image, so do not vary the arguments, Files or Env by seed.
//   - What it leaves out. A JVM archives nothing from a folder of classes or from the jars after one, so put the jars
//     first. Unpack a jar that has its libraries inside, as Spring Boot's does.
//   - Options. The defaults are the serial collector, one thread of the quick compiler, and no performance counters; yours
//     override them. A JVM that refuses the archive exits and says why. -Xshare:off does without one.
//
// A Compose service whose command is `java` gets the serial collector, the quick compiler and no counters too, but no class
// archive: for a Spring Boot service, making one took as long as 30 boots gain by it, and the cache of boots saves more.
//
// # PostgreSQL
//
// PostgreSQL runs `initdb` and the schema once, and later runs start from that cached disk. It has small buffers, no
// JIT and no Unix socket, and allows prepared transactions. Its lock file is replaced at every boot, since it refuses
// to start with one that a power loss has left empty.
package servers
