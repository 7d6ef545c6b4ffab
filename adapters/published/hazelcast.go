package published

import (
	"fmt"
	"strings"
	"testing"

	"distsim/checker/service"
)

const hazelcastReport = "https://jepsen.io/analyses/hazelcast-3-8-3"

func init() {
	// The IdGenerator reserves blocks of ids, and both sides of a partition reserve the same. FlakeIdGenerator replaces it.
	register(Library{
		Name: "hazelcast-ids", Set: Servers, Bug: "3.8.3", Fixed: "3.10", Current: "5.7.0",
		Report: hazelcastReport,
		test: func(t *testing.T, version string) *system {
			role := workload(t)
			s, hosts := cluster(hazelcast(t, version, 2, ""), 2)
			s.config.Setup, s.config.Judge = role("await", hosts...), service.UniqueIDs
			for _, host := range hosts {
				s.clients = append(s.clients, role("ids", host))
			}
			return s.withoutRestarts()
		},
	})

	// Each side of a partition has its own IAtomicReference. The CP subsystem replaces it; 5.4.0 is the last release
	// whose open source edition has that.
	register(Library{
		Name: "hazelcast-reference", Set: Servers, Bug: "3.8.3", Fixed: "3.12", Current: "5.4.0",
		Report: hazelcastReport,
		test: func(t *testing.T, version string) *system {
			consensus := hazelcastCP
			if version == "3.8.3" {
				consensus = ""
			}
			s := replicatedKeyValue(t, hazelcast(t, version, 3, consensus))
			s.config.Setup = workload(t)("await", "app1", "app2", "app3")
			return s.withoutRestarts()
		},
	})
}

// hazelcastCP turns on the CP subsystem. By default that retries a swap whose outcome is unknown, and may then report
// a refusal although it has swapped.
const hazelcastCP = `<cp-subsystem>
<cp-member-count>3</cp-member-count>
<fail-on-indeterminate-operation-state>true</fail-on-indeterminate-operation-state>
</cp-subsystem>`

// hazelcastConfig has the members, further elements, and the size of the cluster. The timers are a few seconds instead
// of minutes, and there are few partitions and threads.
const hazelcastConfig = `<hazelcast xmlns="http://www.hazelcast.com/schema/config">
<network><join><multicast enabled="false"/><tcp-ip enabled="true">%s</tcp-ip></join></network>
%s
<properties>
<property name="hazelcast.initial.min.cluster.size">%d</property>
<property name="hazelcast.phone.home.enabled">false</property>
<property name="hazelcast.heartbeat.interval.seconds">1</property>
<property name="hazelcast.max.no.heartbeat.seconds">3</property>
<property name="hazelcast.operation.call.timeout.millis">3000</property>
<property name="hazelcast.merge.first.run.delay.seconds">5</property>
<property name="hazelcast.merge.next.run.delay.seconds">5</property>
<property name="hazelcast.wait.seconds.before.join">0</property>
<property name="hazelcast.partition.count">7</property>
<property name="hazelcast.operation.thread.count">2</property>
<property name="hazelcast.event.thread.count">1</property>
<property name="hazelcast.io.thread.count">1</property>
</properties>
</hazelcast>
`

// hazelcast returns a member of a cluster of this size.
func hazelcast(t *testing.T, version string, size int, elements string) node {
	var members strings.Builder
	for i := range size {
		fmt.Fprintf(&members, "<member>10.0.0.%d:5701</member>", i+1)
	}
	member := java(t, "hazelcast", "Member", "com.hazelcast:hazelcast:"+version,
		"-Dhazelcast.config=/hazelcast.xml", "-Djava.util.logging.SimpleFormatter.format=%4$s %5$s%6$s%n")
	member.Files["/hazelcast.xml"] = fmt.Sprintf(hazelcastConfig, &members, elements, size)
	return member.Node()
}
