// Command ordinary holds fifteen small services, their back ends and their probes.
package main

import (
	"log"
	"os"
)

var roles = map[string]func(){
	"kv":        runKV,
	"traffic":   runTraffic,
	"probe":     runProbe,
	"jobs":      runJobs,
	"carts":     runCarts,
	"shipping":  runShipping,
	"carrier":   runCarrier,
	"prices":    runPrices,
	"feed":      runFeed,
	"billing":   runBilling,
	"payments":  runPayments,
	"audit":     runAudit,
	"archive":   runArchive,
	"greeter":   runGreeter,
	"registry":  runRegistry,
	"tenants":   runTenants,
	"buckets":   runBuckets,
	"profiles":  runProfiles,
	"users":     runUsers,
	"recommend": runRecommend,
	"content":   runContent,
	"notes":     runNotes,
	"agent":     runAgent,
	"fleet":     runFleet,
	"pastes":    runPastes,
	"balancer":  runBalancer,
	"mailboxes": runMailboxes,
	"staff":     runStaff,
}

var probes = map[string]func() error{
	"jobs":      probeJobs,
	"carts":     probeCarts,
	"shipping":  probeShipping,
	"prices":    probePrices,
	"billing":   probeBilling,
	"audit":     probeAudit,
	"greeter":   probeGreeter,
	"tenants":   probeTenants,
	"profiles":  probeProfiles,
	"recommend": probeRecommend,
	"notes":     probeNotes,
	"agent":     probeAgent,
	"pastes":    probePastes,
	"balancer":  probeBalancer,
	"mailboxes": probeMailboxes,
}

func main() {
	role, ok := roles[arg(1)]
	if !ok {
		log.Fatalf("unknown role %q", arg(1))
	}
	role()
}

func runProbe() {
	probe, ok := probes[arg(2)]
	if !ok {
		log.Fatalf("unknown probe %q", arg(2))
	}
	must(probe())
}

func arg(n int) string {
	if n >= len(os.Args) {
		log.Fatal("usage: ordinary ROLE [ARG...]")
	}
	return os.Args[n]
}
