//go:build linux && amd64

package compose

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/testdata/generators/ocitest"
)

// imaged is loaded for services that may run the image tools.
func imaged(t *testing.T, services string, files map[string]string) *project.Project {
	t.Helper()
	private := ocitest.Layer{
		ocitest.Folder("private").With(0o700, 0), ocitest.File("private/note", ""), ocitest.File("shadow", "").With(0o600, 0),
		ocitest.Folder("team").With(0o770, 50), ocitest.Folder("pages"), ocitest.File("pages/sub/index", "text\n"),
	}
	image := ocitest.Image(ocitest.Config{}, ocitest.Base(t, "perl", "chown", "rm"), private)
	return loaded(t, services+"\nx-sim: {images: ["+ocitest.Images{"tools": image}.Layout(t.TempDir())+"]}", files)
}

// printedBy is what the service user prints with some faults, without the notes of the simulator.
func printedBy(t *testing.T, p *project.Project, entries ...faults.Entry) func(version int) string {
	return func(version int) (text string) {
		for line := range strings.Lines(clientLines(logOf(runUnder(t, version, p, entries...)))) {
			if !strings.HasPrefix(line, "distsim: ") {
				text += line
			}
		}
		return text
	}
}

// atTwoSeconds lasts for two more.
func atTwoSeconds(f faults.Fault) faults.Entry {
	return faults.Entry{Fault: f, At: sim.Time(2 * time.Second), For: 2 * time.Second}
}

const (
	perlUser = "\n  user: {command: perl user.pl, x-sim: {role: client}}"

	perlTools = `$| = 1;
sub addresses { my @all = gethostbyname $_[0]; join(' ', sort map { join '.', unpack 'C4' } @all[4 .. $#all]) || 'none' }
sub reach { socket my $s, 2, 1, 0; connect($s, pack 'Sna4x8', 2, $_[1], $_[0]) ? 'connected' : "$!" }
`
	perlServer = `socket S, 2, 1, 0; bind S, pack("Snx12", 2, 80); listen S, 9;
socket U, 2, 2, 0; bind U, pack("Snx12", 2, 53); send U, "echo $_", 0, $from while $from = recv U, $_, 99, 0`
)

func perlFiles(user string) map[string]string {
	return map[string]string{"user.pl": perlTools + user, "server.pl": perlServer}
}

func TestRuleNameServer(t *testing.T) {
	p := loaded(t, `
  a: {command: perl server.pl, networks: {default: {aliases: [both]}}}
  b: {command: perl server.pl, networks: {default: {aliases: [both]}}}`+perlUser,
		perlFiles(`for (1 .. 3) { print addresses('A'), ', ', addresses('both'), "\n"; sleep 3 }`))
	const up = "10.0.0.1, 10.0.0.1 10.0.0.2\n"
	outage := atTwoSeconds(faults.Crash{Target: faults.On(sim.Server(1))})
	semanticstest.Sides(t, semantics.NameServer, up+up+up, up+"none, 10.0.0.2\n"+up, printedBy(t, p, outage))
	requireNameLine(t, p, outage, `user cannot resolve "A", whose container is stopped`)
}

func requireNameLine(t *testing.T, p *project.Project, fault faults.Entry, want string) {
	t.Helper()
	if lines := guesttrace.NameLines(runOf(t, p, fault).Result.Trace, 0); len(lines) != 2 || !strings.HasSuffix(lines[1], want) {
		t.Errorf("got %q, want a heading and %q", lines, want)
	}
}

func TestNodeJSAsksTheNameServerInBothWays(t *testing.T) {
	p := loaded(t, "  web: {command: sleep infinity, scale: 2}\n  user: {command: node user.js, x-sim: {role: client}}", map[string]string{"user.js": `
const dns = require('dns').promises, code = e => e.code
async function main() {
  const first = await dns.resolve4('web'), second = await dns.resolve4('web')
  console.log(first.length, first[0] === second[1], (await dns.lookup('web-2')).address)
  console.log(await dns.resolve6('web').catch(code), await dns.resolve6('other').catch(code), ...await dns.reverse('10.0.0.1'))
}
main()`})
	if got, want := printedBy(t, p)(semantics.Current), "2 true 10.0.0.2\nENODATA ENOTFOUND web-1\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestGoAndJavaAskTheNameServer(t *testing.T) {
	for _, c := range []struct{ file, build, command, source string }{
		{"user.go", "env CGO_ENABLED=0 go build user.go", "./user", `package main

import (
	"fmt"
	"net"
)

func main() {
	found, _ := net.LookupHost("web")
	_, err := net.LookupHost("other")
	fmt.Println(len(found), err.(*net.DNSError).IsNotFound)
}`},
		{"User.java", "javac -J-XX:TieredStopAtLevel=1 -XDstringConcat=inline User.java", "java -cp . User", `import java.net.*;

class User {
  public static void main(String[] arguments) throws Exception {
    int found = InetAddress.getAllByName("web").length;
    try {
      InetAddress.getByName("other");
    } catch (UnknownHostException e) {
      System.out.println(found + " true");
    }
  }
}`},
	} {
		t.Run(c.file, func(t *testing.T) {
			services := "  web: {command: sleep infinity, scale: 2}\n  user: {command: " + c.command + ", x-sim: {role: client}}"
			p := loaded(t, services, map[string]string{c.file: c.source})
			build := exec.Command("sh", "-c", c.build)
			build.Dir = p.Dir
			out, err := build.CombinedOutput()
			if err != nil {
				t.Fatalf("%s: %v\n%s", c.build, err, out)
			}
			if got, want := printedBy(t, p)(semantics.Current), "2 true\n"; got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

func TestRuleNewAddresses(t *testing.T) {
	const server = "  a: {image: tools, init: true, command: perl /server.pl, volumes: [./server.pl:/server.pl]%s}" + perlUser
	files := perlFiles(`$old = gethostbyname 'a'; sleep 6; print addresses('a'), ', ', reach($old, 80), ', ', reach(scalar gethostbyname('a'), 80), "\n"`)
	recreate := atTwoSeconds(faults.Recreate{Target: faults.On(sim.Server(1))})
	p := imaged(t, fmt.Sprintf(server, ""), files)
	semanticstest.Sides(t, semantics.NewAddresses, "10.0.0.1, connected, connected\n", "10.0.0.33, No route to host, connected\n", printedBy(t, p, recreate))
	requireNameLine(t, p, recreate, "user uses the stale address 10.0.0.1 of a, whose new container has 10.0.0.33")

	fixed := imaged(t, fmt.Sprintf(server, ", networks: {default: {ipv4_address: 172.20.0.2}}"), files)
	if got := printedBy(t, fixed, recreate)(semantics.Current); got != "172.20.0.2, connected, connected\n" {
		t.Errorf("with a fixed address: got %q", got)
	}
}

func TestRulePublishedPorts(t *testing.T) {
	p := loaded(t, `  a: {command: perl server.pl, scale: 2, ports: ["8080-8081:80", {published: 5353, target: 53, protocol: udp}]}`+perlUser, perlFiles(`
$local = pack 'C4', 127, 0, 0, 1;
sleep 1;
print reach($local, $_) eq 'connected' ? "$_ " : '' for 80, 5353, 8080 .. 8082;
socket U, 2, 2, 0; connect U, pack 'Sna4x8', 2, 5353, $local; send U, 'hello', 0; recv U, $reply, 99, 0;
print "[$reply]\n"`))
	semanticstest.Sides(t, semantics.PublishedPorts, "[]\n", "8080 8081 [echo hello]\n", printedBy(t, p))
}

func TestANameServerOfTheProjectCanResolveNames(t *testing.T) {
	p := loaded(t, "  a: {command: perl server.pl}"+perlUser, perlFiles(`socket U, 2, 2, 0; bind U, pack('Snx12', 2, 53) or die; print addresses('a'), "\n"`))
	if got := printedBy(t, p)(int(semantics.NameServer)); got != "10.0.0.1\n" {
		t.Errorf("a program with a socket on port 53 has resolved %q", got)
	}
}

func TestRuleTrustStore(t *testing.T) {
	p := loaded(t, perlUser, perlFiles(`print open(F, '/etc/ssl/certs/ca-certificates.crt') ? scalar <F> : "none\n"`))
	semanticstest.Sides(t, semantics.TrustStore, "none\n", "-----BEGIN CERTIFICATE-----\n", printedBy(t, p))
}

func TestRuleReceiveErrors(t *testing.T) {
	p := loaded(t, perlUser, perlFiles(`socket U, 2, 2, 0; print setsockopt(U, 0, 11, 1) ? "set\n" : "refused\n"`))
	semanticstest.Sides(t, semantics.ReceiveErrors, "refused\n", "set\n", printedBy(t, p))
}

func TestRuleSocketTables(t *testing.T) {
	p := loaded(t, perlUser, perlFiles(`socket S, 2, 1, 0; bind S, pack('SnC4x8', 2, 80, 127, 0, 0, 1); listen S, 1;
open F, '/proc/net/tcp'; <F>; print "@{[(split)[1 .. 3]]}\n" while <F>`))
	semanticstest.Sides(t, semantics.SocketTables, "", "0100007F:0050 00000000:0000 0A\n", printedBy(t, p))
}

// shellInImage is a client with further keys.
func shellInImage(t *testing.T, keys, script string) *project.Project {
	t.Helper()
	service := fmt.Sprintf("  user: {image: tools, command: [sh, -c, %q], x-sim: {role: client}, %s}", strings.ReplaceAll(script, "$", "$$"), keys)
	return imaged(t, service+"\nvolumes: {pages: }", map[string]string{"out/.keep": "", "conf/file": ""})
}

func TestRuleDockerFiles(t *testing.T) {
	p := shellInImage(t, "", "for f in /.dockerenv /etc/mtab; do if [ -f $f ]; then echo $f; fi; done")
	semanticstest.Sides(t, semantics.DockerFiles, "", "/.dockerenv\n/etc/mtab\n", printedBy(t, p))
}

func TestRuleReadOnlyVolumes(t *testing.T) {
	const keys, script = `volumes: ["pages:/pages:ro", /pages/cache]`, "exec 2>/dev/null; for f in new sub/index cache/new; do echo >/pages/$f && echo $f; done"
	semanticstest.Sides(t, semantics.ReadOnlyVolumes, "new\nsub/index\ncache/new\n", "cache/new\n", printedBy(t, shellInImage(t, keys, script)))

	plain := loaded(t, "  user: {command: sh user.sh, x-sim: {role: client}, "+keys+"}\nvolumes: {pages: }", map[string]string{"user.sh": script})
	semanticstest.Sides(t, semantics.ReadOnlyVolumes, "new\ncache/new\n", "cache/new\n", printedBy(t, plain))
}

// Jobs have one disk, unless they share a volume or run images.
func TestAWriteThatALaterJobCannotSeeIsACaveat(t *testing.T) {
	for volumes, want := range map[string]int{"[./d:/d]": 0, "[./d:/d, both:/v]": 1} {
		p := loaded(t, fmt.Sprintf(`
  first: {command: sh -c 'echo new >/d/f', volumes: %[1]s}
  second: {command: cat /d/f, volumes: %[1]s, depends_on: {first: {condition: service_completed_successfully}}}
  user: {command: "true", x-sim: {role: client}, depends_on: {second: {condition: service_completed_successfully}}}
volumes: {both: }`, volumes), map[string]string{"d/f": "old\n"})
		if got := runOf(t, p).Result.Coverage.Caveats; len(got) != want {
			t.Errorf("with the volumes %s: got the caveats %v, want %d", volumes, got, want)
		}
	}
}

func TestRulePermissionCaveats(t *testing.T) {
	const allowed = "for d in /tmp /team /out /conf; do echo >$d/file; rm $d/file; done; cat /pages/sub/index; "
	const forbidden = "echo >/data/file; cat /shadow /private/note; chown 70 /pages"
	caveats := func(user, script string) func(int) string {
		p := shellInImage(t, "user: "+user+", volumes: [/data, ./out:/out, ./conf:/conf]", script)
		return func(version int) (all string) {
			for _, c := range runUnder(t, version, p).Result.Coverage.Caveats {
				access, _, _ := strings.Cut(strings.TrimPrefix(c.Text, "Docker would not let user 70 of user "), " (")
				all += access + "; "
			}
			return all
		}
	}
	const want = `change the owner of "/pages"; enter "/private"; read "/shadow"; write to "/data"; `
	semanticstest.Sides(t, semantics.PermissionCaveats, "", want, caveats("app", allowed+forbidden))
	if got := caveats("root", allowed+forbidden)(semantics.Current); got != "" {
		t.Errorf("root has the caveats %s", got)
	}
}

func TestRuleMovesWithoutImages(t *testing.T) {
	files := perlFiles(`$old = gethostbyname 'a'; sleep 9; print addresses('a'), ', ', reach($old, 80), "\n"`)
	p := loaded(t, "  a: {command: perl server.pl}"+perlUser, files)
	a := faults.On(sim.Server(1))
	printed := printedBy(t, p, atTwoSeconds(faults.Recreate{Target: a}), faultAt(6*time.Second, time.Second, faults.Crash{Target: a}))
	semanticstest.Sides(t, semantics.MovesWithoutImages, "10.0.0.1, connected\n", "10.0.0.33, No route to host\n", printed)
}

func TestRecreateCanKeepTheFilesOfAnImage(t *testing.T) {
	const server = `  a: {image: tools, init: true, command: [perl, -e, 'mkdir "/mark" or do "/server.pl"; sleep'], volumes: [./server.pl:/server.pl]}`
	p := imaged(t, server+perlUser, perlFiles(`sleep 6; print addresses('a'), ', ', reach(scalar gethostbyname('a'), 80), "\n"`))
	for keeps, want := range map[bool]string{true: "10.0.0.33, connected\n", false: "10.0.0.33, Connection refused\n"} {
		recreate := atTwoSeconds(faults.Recreate{Target: faults.On(sim.Server(1)), KeepFiles: keeps})
		if got := printedBy(t, p, recreate)(semantics.Current); got != want {
			t.Errorf("with KeepFiles %v: got %q, want %q", keeps, got, want)
		}
	}
}

func TestEveryPlanMasksEncodedSecrets(t *testing.T) {
	p := loaded(t, `  user: {command: "sh -c 'printf $API_TOKEN | base64'", x-sim: {role: client}}`, map[string]string{".env": "API_TOKEN=hunter234\n"})
	semanticstest.Always(t, "<API_TOKEN>\n", printedBy(t, p))
}

func TestEveryPlanMasksSecrets(t *testing.T) {
	p := loaded(t, `  user: {command: "echo $API_TOKEN $DB_PASSWORD", x-sim: {role: client}}`, map[string]string{".env": "API_TOKEN=hunter2\nDB_PASSWORD=password\n"})
	semanticstest.Always(t, "<API_TOKEN> password\n", printedBy(t, p))
}

func TestEveryPlanMasksPrivateValues(t *testing.T) {
	p := loaded(t, `  user: {command: "echo $API_TOKEN $PLAIN", x-sim: {role: client}}`, map[string]string{".env": "API_TOKEN=hunter2\nPLAIN=hunter3\n"})
	semanticstest.Always(t, "<API_TOKEN> <PLAIN>\n", printedBy(t, p))
}
