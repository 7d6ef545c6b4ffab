package cli_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/reporttest"
	"distsim/internal/dev/testlevel"
	"distsim/testdata/generators/ocitest"
)

// withCompose is a project with that file, a server that logs and echoes one line, and a client that sends its arguments and fails.
func withCompose(t *testing.T, file string) *invocation {
	testlevel.Costly(t)
	in := inProject(t, lockingStore)
	in.write("compose.yaml", file)
	in.write("echo.pl", `socket S, 2, 1, 0; bind S, pack('Snx12', 2, 80); listen S, 9;
while (accept C, S) { $line = <C>; warn "error: cannot serve $line"; syswrite C, $line; close C }`)
	in.write("send.pl", `socket S, 2, 1, 0; connect S, pack('SnC4x8', 2, 8080, 127, 0, 0, 1); syswrite S, "GET @ARGV\n"; print <S>; exit 1`)
	return in
}

func TestSecretsStayOutOfAllFiles(t *testing.T) {
	in := withCompose(t, `services:
  web: {command: perl echo.pl, ports: ["8080:80"]}
  app:
    command: sh -c 'perl send.pl $$(cat /run/secrets/*) $DB_PASSWORD $ADDRESS $PASSED'
    secrets: [one, two]
    x-sim: {role: client}
secrets: {one: {environment: LICENSE}, two: {file: two.txt}}
x-sim: {public: [PASSED]}
`)
	in.write("two.txt", "hushfile\n")
	in.write("test.env", "DB_PASSWORD=hushdotenv\nADDRESS=db://app:hushurl@db\n")
	own := in.with("LICENSE=hushshell", "PASSED=visible")
	const plan = "failures/compose-1.yaml"
	texts := []string{
		own.says(1, "test --no-faults --env-file test.env", "plans store the values of PASSED, and only digests of ADDRESS, DB_PASSWORD, LICENSE",
			"The last errors of web:\n  error: cannot serve GET <one><two> <DB_PASSWORD> <ADDRESS> visible"),
		in.read(plan),
		own.says(0, "replay "+plan, exactReplay),
		own.says(0, "export --format jsonl "+plan, "GET ******"),
		own.says(1, "test --no-faults --env-file test.env --json --junit junit.xml", "DB_PASSWORD"),
		in.read("junit.xml"),
	}
	own.says(1, "run --html page.html "+plan)
	page := string(reporttest.Data(t, in.read("page.html")))
	if !strings.Contains(page, "GET ******") {
		t.Error("the page lacks the masked request")
	}
	for _, text := range append(texts, page) {
		if leak := regexp.MustCompile(`.{0,80}hush(file|dotenv|url|shell).{0,80}`).FindString(text); leak != "" {
			t.Errorf("a secret is in %q", leak)
		}
	}
	in.says(2, "replay "+plan, "set LICENSE in the environment")
	in.with("LICENSE=another").says(1, "run "+plan, "your value of LICENSE differs")
}

// The law: no marked value of the environment is in any file or output, whatever its name, length and source.
func TestNoValueOfTheEnvironmentIsInAnyFileOrOutput(t *testing.T) {
	in := withCompose(t, `services:
  web: {command: perl echo.pl, ports: ["8080:80"]}
  app: {command: sh app.sh $A, environment: [B, C], env_file: app.env, x-sim: {role: client}}
x-sim: {faults: [pause]}
`)
	in.write("app.sh", `. ./.env; part=${C%@*}; perl send.pl $1 $B $C ${part##*:} $D $UNUSED`)
	in.write(".env", "A=zq7x-of-dotenv\nB=zq7x9\nUNUSED=zq7x-unused\n")
	in.write("app.env", "D=zq7x-of-file\n")
	in = in.with("C=db://app:zq7x-of-shell@db")
	marked := regexp.MustCompile(`.{0,80}zq7x.{0,80}`)
	check := func(where, text string) {
		if leak := marked.FindString(text); leak != "" {
			t.Errorf("%s has %q", where, leak)
		}
	}
	const plan = "failures/compose-1.yaml"
	in.says(1, "test --no-faults", "GET <A> <B> <C> <C> <D> <UNUSED>")
	in.write("shard.json", in.run("test", "--seeds", "1-1", "--shard", "1/1", "--json").stdout)
	commands := []string{
		"test --seeds 1-1 --shrink --junit test.xml --html pages", "merge shard.json --html merged",
		"replay " + plan + " --json", "replay " + plan + " --history history.jsonl", "run " + plan + " --html run.html",
		"explain " + plan, "explain " + plan + " --json", "shrink " + plan + " -o small.yaml", "diff " + plan + " small.yaml", "fixed " + plan,
	}
	for _, format := range []string{"jsonl", "perfetto", "shiviz", "mermaid", "jepsen"} {
		commands = append(commands, "export "+plan+" --format "+format)
	}
	for _, command := range commands {
		r := in.run(strings.Fields(command)...)
		if r.code > 1 {
			t.Errorf("%s: exit %d\n%s", command, r.code, r.stderr)
		}
		check(command, r.stdout+r.stderr)
	}
	in.do(fs.WalkDir(os.DirFS(in.dir), ".", func(file string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || path.Ext(file) == ".env" {
			return err
		}
		check(file, in.read(file))
		if path.Ext(file) == ".html" && path.Base(file) != "index.html" {
			check(file, string(reporttest.Data(t, in.read(file))))
		}
		return nil
	}))
	in.says(0, "replay "+plan, exactReplay)
	for _, mistake := range []string{"x-sim: {recovery: $A}", "x-sim: {check: $A}", "services: {app: {command: $A}}", "services: {app: {scale: $A}}"} {
		in.write("compose.sim.yaml", mistake)
		check(mistake, in.says(2, "test --no-faults"))
	}
}

func TestASecretChangesNoVerdict(t *testing.T) {
	const services = `services:
  web: {command: perl echo.pl}
  app: {command: sh app.sh, environment: [TOKEN], x-sim: {role: client}}
`
	in := withCompose(t, services)
	in.write("app.sh", `echo '{"antithesis_assert": {"assert_type": "always", "message": "holds", "hit": true, "must_hit": true}}' >$ANTITHESIS_SDK_LOCAL_OUTPUT`)
	in.with("TOKEN=always").says(1, "test --no-faults", "always: holds")
	in.write("compose.yaml", services+"x-sim: {check: kv}")
	in.write("app.sh", `for call in append:test append:123 get:test123; do for type in invoke ok; do
echo "{\"process\": 1, \"type\": \"$type\", \"f\": \"${call%:*}\", \"key\": \"a\", \"value\": \"${call#*:}\"}" >>$SIM_HISTORY
done; done`)
	in.with("TOKEN=test123").says(2, "test --no-faults", "recorded the secret TOKEN")
	in.with("TOKEN=test123").says(0, "test --no-faults --accept bad-recording", "PASS")
}

func TestAnEarlierSavedPlanShowsNoSecret(t *testing.T) {
	in := withCompose(t, `services:
  web: {command: perl echo.pl}
  app: {command: sh app.sh, environment: [TOKEN], secrets: [settings], x-sim: {role: client}}
secrets: {settings: {file: settings.env}}
x-sim: {date: 2030-01-01}
`)
	in.write("settings.env", "STRIPE_KEY=hushfile\n")
	in.write("app.sh", `. /run/secrets/settings; echo $TOKEN $STRIPE_KEY; [ $(date +%Y) = 2030 ]`)
	in.write("testdata/sim/compose/expiry.yaml", "version: 1\nscenario: compose\nseed: 1\nsemantics: 3\ndate: 2040-01-01\nfaults: []\n")
	out := in.with("TOKEN=hushshell").says(1, "test", "<TOKEN> <settings>") + in.says(1, "test", "<settings>")
	if strings.Contains(out, "hush") {
		t.Errorf("a secret is in:\n%s", out)
	}
}

func TestAValueHidesNoException(t *testing.T) {
	in := withCompose(t, `services:
  web: {command: sh web.sh, environment: [WORD, OTHER]}
  app: {command: sleep 3, x-sim: {role: client}}
x-sim: {exceptions: fail}
`)
	in.write("web.sh", `sleep 1; printf 'Exception in thread "worker" java.lang.Error: %s\n\tat shop.Main.run(Main.java:1)\n' $OTHER; exec sleep 1000000`)
	if out := in.with("WORD=thread", "OTHER=hushshell").says(1, "test --no-faults", "java.lang.Error: <OTHER>"); strings.Contains(out, "hush") {
		t.Errorf("a value is in:\n%s", out)
	}
}

func TestAPlanOfEarlierSemanticsIsMaskedAndReplaysExactly(t *testing.T) {
	in := withCompose(t, `services:
  web: {command: perl echo.pl}
  app: {command: sh app.sh, secrets: [key], x-sim: {role: client}}
secrets: {key: {file: key.txt}}
`)
	in.write("key.txt", "hushfile\n")
	in.write("app.sh", `cat /run/secrets/key; [ $(date +%Y) != 2040 ]`)
	in.write("plan.yaml", "version: 1\nscenario: compose\nseed: 1\nsemantics: 3\ndate: 2040-01-01\nfaults: []\n")
	out := in.says(1, "run plan.yaml --out recorded.yaml", "<key>") + in.says(0, "replay recorded.yaml", exactReplay)
	if out += in.read("recorded.yaml"); strings.Contains(out, "hush") {
		t.Errorf("the secret is in:\n%s", out)
	}
}

func TestAnEarlierPlanListsTheChecksThatItLacks(t *testing.T) {
	in := withCompose(t, "services: {web: {command: perl echo.pl}, app: {command: sleep 1, x-sim: {role: client}}}")
	const plan, lacking = "testdata/sim/compose/old.yaml", "servers that never listen again"
	in.write(plan, "version: 1\nscenario: compose\nseed: 1\nsemantics: 2\nfaults: []\n")
	in.says(0, "replay "+plan, "not tested: servers that keep", "semantics 2")
	in.says(0, "test --seeds 1-1 --accept no-faults", "not tested  by "+plan, lacking)
}

func TestAFaultSelectsATextThatIsMasked(t *testing.T) {
	in := withCompose(t, `services:
  web: {command: perl echo.pl, ports: ["8080:80"]}
  app: {command: sh -c 'sleep 1; perl send.pl $ROUTING_KEY | grep GET', x-sim: {role: client}}
`)
	in.write(".env", "ROUTING_KEY=orders\n")
	for text, status := range map[string]int{"orders": 1, "others": 0} {
		in.write("plan.yaml", "version: 1\nscenario: compose\nseed: 1\nsemantics: 4\nfaults: [{reset_connection: {contains: "+text+"}, at: 500ms, for: 5s}]\n")
		in.says(status, "run plan.yaml")
	}
}

func TestEveryRunHasTheDate(t *testing.T) {
	const probe = `services: {web: {command: perl echo.pl}, probe: {command: "perl -e 'exit((gmtime)[5] != 140)'", x-sim: {role: probe}}}` + "\n"
	in := withCompose(t, probe)
	in.says(1, "test --no-faults", "The simulated date was 2024-01-01", "x-sim.date")
	in.write("dated.yaml", "version: 1\nscenario: compose\nseed: 1\nsemantics: 4\ndate: 2040-01-01\nfaults: []\n")
	in.says(0, "run dated.yaml")
	in.write("compose.yaml", probe+"x-sim: {date: 2040-02-03}")
	in.says(0, "test --seed 1")
	in.write("compose.yaml", probe+`x-sim: {date: "2041-02-03T05:00:00+01:00"}`)
	in.says(1, "test --no-faults --out later")
	if plan := in.read("later/compose-1.yaml"); !strings.Contains(plan, "date: 2041-02-03T04:00:00Z") {
		t.Errorf("the plan lacks the date:\n%s", plan)
	}
	in.write("compose.yaml", probe+"x-sim: {date: now}")
	in.says(2, "test", "compose.yaml:2: x-sim.date", "want a fixed date")
}

func TestInitNamesWhatDockerHasLeftOrLacks(t *testing.T) {
	in := withCompose(t, "services: {web: {image: app, volumes: [./data:/data, ./cert.pem:/cert.pem:ro, ./key.pem:/key.pem:ro]}}")
	in.write("data/rows", "")
	issued := time.Now()
	in.says(0, "test --init --images docker", "/cert.pem is left out", "/key.pem is left out", "start empty with `volumes: [/data]`")
	date, err := time.Parse(time.RFC3339, regexp.MustCompile(`\d{4}-\S+Z`).FindString(in.read("compose.sim.yaml")))
	if err != nil || date.Before(issued) || date.After(issued.AddDate(0, 0, 1)) {
		t.Errorf("a certificate of %v for a day is not valid on %v: %v", issued, date, err)
	}
}

func TestNoKeyOfABuildIsDroppedSilently(t *testing.T) {
	in, all := withImages(t, `x-sim: {images: [docker]}
services:
  web: {image: app, command: sleep infinity, ports: ["8080:80", "${UNSET:?}:81", {host_ip: 127.0.0.2, published: 82, target: 82}]}
  app:
    build: {context: ., ssh: [default], network: "${NETWORK:?}", extra_hosts: [a=10.1.1.1], shm_size: 1k, ulimits: {nofile: 9}, no_cache: true}
    command: sh -c 'echo localhost:8080'
    x-sim: {role: client}
`, ocitest.Config{})
	ocitest.Tool(in.dir, "docker", all["app"])
	in.with("PATH="+in.dir).says(0, "test --no-faults", "builds do not get services.app.build.network", "it is bound to 127.0.0.2")
	in.with("PATH="+in.dir, "NETWORK=host").says(0, "test --no-faults", "services.app.build.no_cache", "call web:80", "compose.yaml:3: this port is not published")
	if calls, want := in.read("calls"), "--load --add-host=a:10.1.1.1 --network=host --shm-size=1024 --ssh=default --ulimit=nofile=9:9 --"; !strings.Contains(calls, want) {
		t.Errorf("docker was called without %q:\n%s", want, calls)
	}
}
