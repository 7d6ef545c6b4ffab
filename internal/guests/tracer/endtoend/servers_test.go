//go:build linux && amd64

package tracer_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/sim"
	"distsim/sim/guest"
)

// A server is an installed one. A client runs the bash command write until it succeeds. After a power loss it
// runs read until that prints "kept"; for a server without a disk, read writes too.
type server struct {
	command     string
	env         []string
	conf        string // /etc/conf
	prepare     string
	write, read string
}

const zookeeper = "java -XX:TieredStopAtLevel=1 -cp /usr/share/java/zookeeper.jar:/usr/share/java/commons-cli.jar:/usr/share/java/slf4j-simple.jar"

var servers = map[string]server{
	"beanstalkd": {
		command: "beanstalkd -b /tmp -f0",
		write:   `ask 11300 'put 0 0 9 4\r\nkept\r\nquit' | grep INSERTED`, read: `ask 11300 'peek-ready\r\nquit'`,
	},
	"etcd": {
		command: "etcd --listen-client-urls http://{ip}:2379 --advertise-client-urls http://{ip}:2379",
		write:   "etcdctl --endpoints n1:2379 put k kept", read: "etcdctl --endpoints n1:2379 get k",
	},
	"haproxy": {
		command: "haproxy -W -f /etc/conf",
		conf:    "defaults\n mode http\nlisten proxy\n bind :80\n server s 127.0.0.1:81\nfrontend origin\n bind :81\n http-request return content-type text/plain string kept\n",
		write:   "curl -sf n1", read: "curl -sf n1",
	},
	"mariadb": {
		command: "mariadbd --datadir=/data --socket=/tmp/socket --skip-grant-tables --innodb-log-file-size=8M",
		prepare: "mariadb-install-db --datadir=/data --innodb-log-file-size=8M",
		write:   `mariadb -h n1 test -e "create table t (v text); insert into t values ('kept')"`, read: `mariadb -h n1 test -e "select v from t"`,
	},
	"memcached": {
		command: "memcached",
		write:   `ask 11211 'set k 0 0 1\r\nv\r\nquit' | grep STORED`, read: `ask 11211 'add k 0 0 4\r\nkept\r\nget k\r\nquit'`,
	},
	"mongodb": {
		command: "mongod --dbpath /tmp --bind_ip_all",
		write:   "perl /opt/guest/testdata/mongo.pl insert", read: "perl /opt/guest/testdata/mongo.pl find",
	},
	"mosquitto": {
		command: "mosquitto -c /etc/conf",
		conf:    "listener 1883\nallow_anonymous true\npersistence true\nautosave_interval 1\n",
		write:   "mosquitto_pub -h n1 -t k -m kept -r -q 1 && sleep 5", read: "mosquitto_sub -h n1 -t k -C 1",
	},
	"nginx": {
		command: "nginx -e stderr -c /etc/conf",
		conf:    "daemon off; worker_processes 2; pid /tmp/pid; events {} http { access_log off; sendfile on; server { listen 80; root /etc; } } # kept\n",
		prepare: "mkdir -p /var/lib/nginx",
		write:   "curl -sf n1/conf", read: "curl -sf n1/conf",
	},
	"rabbitmq": { // it does not start after a power loss that follows its first boot: its cookie is empty, for one
		command: "/usr/lib/rabbitmq/bin/rabbitmq-server",
		prepare: "/usr/lib/rabbitmq/bin/rabbitmq-server & until amqp-declare-queue -s n1 -q ready; do sleep 1; done; kill $!; wait",
		env:     []string{"RABBITMQ_LOGS=-", "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=+S 1 +sbwt none +sbwtdcpu none +sbwtdio none -rabbit loopback_users []"},
		write:   "amqp-declare-queue -s n1 -d -q q && amqp-publish -s n1 -r q -p -b kept && sleep 2", read: "amqp-get -s n1 -q q",
	},
	"valkey": {
		command: "valkey-server --protected-mode no --appendonly yes --appendfsync always",
		write:   `ask 6379 'set k kept\r\nget k\r\nquit' | grep kept`, read: `ask 6379 'get k\r\nquit'`,
	},
	"zookeeper": { // it does not sync its first snapshot, and by default refuses to start without one
		command: zookeeper + " -Dzookeeper.snapshot.trust.empty=true -Dzookeeper.admin.enableServer=false org.apache.zookeeper.server.ZooKeeperServerMain 2181 /data",
		write:   zookeeper + " org.apache.zookeeper.ZooKeeperMain -server n1 create /k kept", read: zookeeper + " org.apache.zookeeper.ZooKeeperMain -server n1 get /k",
	},
}

const clientScript = `
ask() ( exec 3<>/dev/tcp/n1/$1 && printf "$2\r\n" >&3 && cat <&3 )
until sleep 1 && %s; do :; done >/dev/null
echo written
until sleep 1 && %s | grep -a kept >/dev/null; do :; done`

func (s server) run(t *testing.T) (hash uint64, log string) {
	words := strings.Fields(s.command)
	p, bash := guest.Native(t, words[0]), guest.Native(t, "bash")
	if p.Env, p.Files = s.env, map[string]string{"/etc/conf": s.conf}; s.prepare != "" {
		bash.Env = s.env
		p.Image = bash.Prepare(t, "-c", s.prepare)
	}
	bash.Mounts = []string{"testdata"}
	w := sim.New(sim.Config{Seed: 1, Records: true})
	defer w.Close()
	id := w.AddServer(p.Node(words[1:]...))
	w.AddClient(bash.Node("-c", fmt.Sprintf(clientScript, s.write, s.read)))
	until := func(what string, done func() bool) {
		for at, end := w.Now(), w.Now()+sim.Time(time.Minute); !done(); w.RunClients(at) {
			if at += sim.Time(time.Second / 4); at > end {
				t.Fatalf("the client has not %s within a minute:\n%s", what, output(t, w))
			}
		}
	}
	until("written", func() bool { return slices.Contains(strings.Split(output(t, w), "\n"), "written") })
	w.Crash(id, sim.LoseAll)
	w.Restart(id)
	until("read", w.ClientsDone)
	return w.Hash(), output(t, w)
}

// TestSweepServers is behind the table of programs in docs/real-systems.md.
func TestSweepServers(t *testing.T) {
	testlevel.ReleaseOnly(t, "it needs eleven servers")
	for _, name := range slices.Sorted(maps.Keys(servers)) {
		t.Run(name, func(t *testing.T) {
			first, log := servers[name].run(t)
			if again, _ := servers[name].run(t); again != first {
				t.Errorf("one seed gives the hashes %x and %x", first, again)
			}
			for _, note := range slices.Compact(slices.Sorted(slices.Values(regexp.MustCompile(`(?m)^distsim: .*`).FindAllString(log, -1)))) {
				t.Log(note)
			}
		})
	}
}
