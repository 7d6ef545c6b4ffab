package servers

import (
	"strings"

	"distsim/internal/lazyregexp"
)

// Redis returns the redis-server in PATH, on port 6379. Each argument is a line of its configuration file, such as
// "appendonly yes" or "replicaof 10.0.0.1 6379". Persistence has Redis's defaults, so a crash loses recent writes.
//
// The file is written only before the first boot, so the changes of CONFIG REWRITE and of a failover survive a restart.
// Placeholders work only in the arguments of Node.
func Redis(config ...string) Server { return redisServer(findRedis(), config...) }

func redisServer(in installation, config ...string) Server {
	return redis(in, "repl-diskless-sync-delay 0\n"+strings.Join(config, "\n"))
}

// RedisSentinel returns a Sentinel, on port 26379. It is configured like [Redis], with lines such as
// "sentinel monitor main 10.0.0.1 6379 2". Its role is "sentinel".
func RedisSentinel(config ...string) Server {
	s := redis(findRedis(), strings.Join(config, "\n"))
	s.args = append(s.args, "--sentinel")
	return s
}

func redis(in installation, config string) Server {
	const file = "/data/redis.conf"
	s := newServer(in, file)
	s.Views = patterns(redisLog)
	s.SafeAppend = true // Redis recovers from an append-only file that is cut short, but not from one that has zeros
	s.Image = in.prepared(nil, "mkdir /data\n"+appendTo(file, "dir /data\nbind 0.0.0.0\nprotected-mode no\n"+config))
	return s
}

// Every line of the log begins with the process id and a letter for the role.
var redisLog = []logRule{
	{lazyregexp.New(`^\d+:M `), "role", "primary"},
	{lazyregexp.New(`^\d+:S `), "role", "replica"},
	{lazyregexp.New(`^\d+:X `), "role", "sentinel"},
	{lazyregexp.New(`Ready to accept connections|Sentinel ID is`), "ready", "1"},
	{lazyregexp.New(`Redis is starting|User requested shutdown`), "ready", "0"},
}
