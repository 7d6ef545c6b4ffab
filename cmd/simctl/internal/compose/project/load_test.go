package project

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"distsim/faults"
	"distsim/internal/guests/container"
)

func TestReadsAWholeProject(t *testing.T) {
	p := tree{"conf/a.ini": "", "password": "s3cret\n", "templates/first_a": "", "compose.yaml": `
x-sim: {check: kv, faults: [default, sync_fail], recovery: 20m, crash_clients: true}
services:
  db:
    image: postgres:15-alpine
    command: -c fsync=on
    volumes: ["rows:/var/lib/postgresql/data"]
    x-sim: {protect: true}
  migrate:
    image: postgres
    command: psql -U postgres -f 'my schema.sql'
    depends_on: {db: {condition: service_healthy}}
  web:
    build: .
    entrypoint: [python, -m]
    command: app
    working_dir: /app
    restart: unless-stopped
    deploy: {replicas: 2}
    hostname: front
    links: ["db:database"]
    networks: {default: {aliases: [api, web]}}
    environment: {B: 2, A: true}
    healthcheck: {test: curl -f localhost, interval: 5s}
    volumes: [".:/app", /app/node_modules, /cache, "./conf:/conf:ro"]
    secrets: [password, {source: password, target: /etc/pw}]
    configs: [motd]
    depends_on: {migrate: {condition: service_completed_successfully}}
  load:
    container_name: loader
    volumes: ["./templates:/opt/antithesis/test/v1/shop"]
  audit:
    command: ./audit.sh
    x-sim: {role: audit}
    depends_on: {load: {condition: service_completed_successfully}}
volumes: {rows: }
secrets: {password: {file: ./password}}
configs: {motd: {content: "costs $$1"}}
`}.load(t)

	p.places = nil
	p.Masked = slices.DeleteFunc(p.Masked, func(s container.Secret) bool { return string(s.Value) != "s3cret" }) // its encodings
	equal(t, "project", p, &Project{
		Dir: p.Dir, Files: []string{"compose.yaml"}, Variables: map[string]string{},
		Name: "shop", Masked: container.Secrets{{Name: "password", Value: []byte("s3cret")}},
		Check: "kv", Faults: []faults.Kind{DefaultFaults, "sync_fail"}, Recovery: 20 * time.Minute, CrashClients: true,
		Services: []Service{
			{Name: "audit", Role: Audit, Replicas: 1, Command: []string{"./audit.sh"}, Dir: Folder},
			{Name: "db", Role: Server, Protect: true, Replicas: 1, Image: Postgres, Version: "15", Command: []string{"-c", "fsync=on"},
				Dir: Folder, Aliases: []string{"database"}, Volumes: []string{"/var/lib/postgresql/data"}},
			{Name: "load", Role: Workload, Replicas: 1, Dir: Folder, Aliases: []string{"loader"},
				Binds: []Bind{{filepath.Join(p.Dir, "templates"), TemplateFolder + "/shop"}}},
			{Name: "migrate", Role: SetupJob, Replicas: 1, Command: []string{"psql", "-U", "postgres", "-f", "my schema.sql"},
				Dir: Folder, DependsOn: []Dependency{{"db", Healthy}}},
			{Name: "web", Role: Server, Replicas: 2, Command: []string{"python", "-m", "app"}, Dir: "/app", Env: []string{"A=true", "B=2"},
				Restart: true, Health: []string{"/bin/sh", "-c", "curl -f localhost"}, Hostname: "front", Aliases: []string{"api"},
				Binds:     []Bind{{p.Dir, "/app"}, {filepath.Join(p.Dir, "conf"), "/conf"}},
				Volumes:   []string{"/cache"},
				Files:     map[string]string{"/run/secrets/password": "s3cret\n", "/etc/pw": "s3cret\n", "/motd": "costs $1"},
				DependsOn: []Dependency{{"db", Started}, {"migrate", Completed}},
				Since3:    Since3{Policy: "always", HealthPatience: 105 * time.Second, ReadOnly: []string{"/conf"}}},
		},
	})
}

func TestAnyNetworkEnablesIPv6(t *testing.T) {
	for networks, want := range map[string]bool{
		"{back: }": false, "{default: {enable_ipv6: false}}": false,
		"{back: , default: {enable_ipv6: true}}": true, "{default: {enable_ipv6: '${T_NO:-true}'}}": true,
	} {
		equal(t, networks, services("  s: {command: a}\nnetworks: "+networks).load(t).IPv6, want)
	}
}

func TestFormsGiveTheSameServices(t *testing.T) {
	const db = "\n  db: {image: redis}"
	want := services(`  web: {command: [run, "a b"], environment: {A: "1", B: x=y}, depends_on: {db: {condition: service_started}}}` + db).load(t)
	const web = `command: run "a b", environment: [B=x=y, A=1], depends_on: [db]`
	for name, files := range map[string]tree{
		"short forms": services("  web: {" + web + "}" + db),
		"entrypoint":  services(`  web: {entrypoint: run, command: "'a b'", environment: {A: 1, B: x=y}, links: [db]}` + db),
		"anchors": {"compose.yaml": "x-a: &a {command: wrong, environment: &env {A: 1, B: wrong}}\nx-b: &b {" + web + "}\n" +
			"services:\n" + client + "  web: {<<: [*b, *a], environment: {B: x=y, <<: *env}}" + db},
		"two documents": services("  web: {command: wrong}" + db + "\n---\nservices: {web: {" + web + "}}"),
		"override": services(`  web: {command: [wrong, too], environment: {A: 0, B: x=y}}`+db).
			with("compose.override.yaml", `services: {web: {command: run "a b", environment: [A=1], depends_on: [db]}}`),
		"tags": services("  web: {command: wrong, environment: [C=1], depends_on: [db, gone], privileged: true}\n  gone: {image: x}"+db).
			with(SimFile, `services: {gone: !reset null, web: {command: run "a b", environment: !override [A=1, B=x=y], `+
				`depends_on: {gone: !reset null}, privileged: !reset null}}`),
		"extends":             services("  base: {"+web+"}\n  web: {extends: base}"+db).with(SimFile, "services: {base: {scale: 0}}"),
		"extends and a reset": services("  web: {extends: {file: b.yaml, service: b}, user: !reset null, devices: !reset []}"+db).with("b.yaml", "services: {b: {devices: [/a], "+web+"}}"),
		"extends from files": services("  web: {extends: {file: sub/a.yaml, service: a}, depends_on: [db]}"+db).
			with("sub/a.yaml", "services: {a: {extends: b, environment: [A=1]}, b: {extends: {file: deep/c.yaml, service: c}}, other: {image: '${T_NO:?}'}}").
			with("sub/deep/c.yaml", "services: {c: {command: run 'a b', env_file: c.env}}").
			with("sub/deep/c.env", "A=0\nB=x=y"),
		"include": services("include: [sub/web.yaml]").
			with("sub/web.yaml", "include: [{path: [db.yaml, db2.yaml], env_file: db.env}]\nservices: {web: {command: run '$T_ARG', env_file: web.env, depends_on: [db]}}").
			with("sub/.env", "T_ARG=a b").with("sub/web.env", "export A=1\nB='x=y' # comment").with("sub/db.env", "T_IMAGE=redis").
			with("sub/db.yaml", "services: {db: {image: wrong}}").with("sub/db2.yaml", "services: {db: {image: $T_IMAGE}}"),
		"extends what is included": services("  web: {extends: base}\ninclude: [base.yaml]").
			with("base.yaml", "services:\n  base: {"+web+"}"+db).with(SimFile, "services: {base: !reset null}"),
		"ignored keys": services("  web: {" + web + ", expose: ['${T_NO:?}'], label_file: /nowhere, privileged: false, x-other: 1}" + db + "\nversion: '3'"),
		"left out": services("  web: {" + strings.Replace(web, "[db]", "{db: {condition: service_started}, tool: {condition: service_started, required: false}}", 1) + "}" +
			db + "\n  tool: {image: x, profiles: [debug], privileged: true}"),
	} {
		t.Run(name, func(t *testing.T) {
			got := files.load(t)
			equal(t, "services", got.Services, want.Services)
			equal(t, "notes", got.Notes, nil)
		})
	}
}

func TestTextsKeepTheirLines(t *testing.T) {
	for written, want := range map[string]string{
		">\n      sh -c \"a \\\n        b \\\n        c\"": "sh -c \"a \\\n  b \\\n  c\"\n",
		">-\n      one\n      two\n\n      three":          "one two\nthree",
		"|2\n        lead\n      x":                        "  lead\nx\n",
		"|\n\n      blank":                                 "\nblank\n",
		"|\n      \\\n      \ttab":                         "\\\n\ttab\n",
		"x\n\n      y":                                     "x\ny",
		"'010'":                                            "010",
	} {
		service := "  s:\n    command:\n    - " + written + "\n"
		for how, files := range map[string]tree{
			"directly":   services(service),
			"by extends": services("  s: {extends: {file: b.yaml, service: s}}").with("b.yaml", "services:\n"+service),
			"by include": services("include: [b.yaml]").with("b.yaml", "services:\n"+service),
		} {
			equal(t, written+" "+how, files.load(t).service(t, "s").Command, []string{want})
		}
	}
}

func TestResetRemovesAVariableOfEitherForm(t *testing.T) {
	for _, form := range []string{"[A=1, B=2, C=3]", "{A: 1, B: 2, C: 3}"} {
		p := services("  s: {command: a, env_file: s.env, environment: "+form+"}").with("s.env", "B=file").
			with("compose.override.yaml", "services: {s: {environment: {D: 4}}}").
			with(SimFile, "services: {s: {environment: {A: !reset null, B: !reset null}}}").load(t)
		equal(t, form, p.service(t, "s").Env, []string{"B=file", "C=3", "D=4"})
	}
}

func TestEncodingsGiveTheSameProject(t *testing.T) {
	files := tree{
		"compose.yaml": "include: [sub/a.yaml]\nservices:\n" + client + "  web:\n    extends: {file: base.yaml, service: base}\n" +
			"    env_file: [web.env, {path: raw.env, format: raw}]\n    build: .\n    command:\n    - sh\n    - |\n      é $T_A\n      two\n",
		SimFile:      "services:\n  web:\n    hostname: h\n",
		"base.yaml":  "services:\n  base:\n    restart: always\n",
		".env":       "T_A=1\n",
		"web.env":    "A=\"two\nlines\"\nB=é\n",
		"raw.env":    "C=\"$x\"\n",
		"Dockerfile": "FROM x\nENV D=1 \\\n  E=2\n",
		"sub/a.yaml": "services:\n  a:\n    command: $T_B\n",
		"sub/.env":   "T_B=b\n",
	}
	want := files.load(t)
	equal(t, "environment", want.service(t, "web").Env, []string{"A=two\nlines", "B=é", `C="$x"`})
	wide := func(order binary.AppendByteOrder) func(string) string {
		return func(text string) string {
			var data []byte
			for _, unit := range utf16.Encode([]rune("\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"))) {
				data = order.AppendUint16(data, unit)
			}
			return string(data)
		}
	}
	for name, encode := range map[string]func(string) string{
		"CRLF":     func(text string) string { return strings.ReplaceAll(text, "\n", "\r\n") },
		"BOM":      func(text string) string { return "\ufeff" + text },
		"UTF-16LE": wide(binary.LittleEndian),
		"UTF-16BE": wide(binary.BigEndian),
	} {
		encoded := tree{}
		for file, text := range files {
			encoded[file] = encode(text)
		}
		equal(t, name, encoded.load(t).portable(t), want.portable(t))
	}
}

func TestChoosesFiles(t *testing.T) {
	for _, c := range []struct{ present, named, want string }{
		{"compose.sim.yaml", "", "compose.sim.yaml"},
		{"compose.yaml compose.yml docker-compose.yml", "", "compose.yaml"},
		{"docker-compose.yaml docker-compose.override.yml compose.sim.yaml", "", "docker-compose.yaml docker-compose.override.yml compose.sim.yaml"},
		{"compose.override.yaml compose.sim.yaml", "", "compose.sim.yaml"},
		{"compose.yaml compose.override.yaml compose.sim.yaml", "compose.yaml", "compose.yaml"},
		{"sub/a.yaml b.yaml", "./sub/a.yaml sub/../b.yaml", "sub/a.yaml b.yaml"},
	} {
		files := tree{}
		for name := range strings.FieldsSeq(c.present) {
			files[name] = "services:\n" + client
		}
		dir := files.write(t)
		p, err := Load(Request{Dir: dir, Files: strings.Fields(c.named)})
		must(t, err)
		equal(t, "files of "+c.present, p.Files, strings.Fields(c.want))
		equal(t, "folder", p.Dir, filepath.Dir(filepath.Join(dir, p.Files[0])))
	}
	_, err := Load(Request{Dir: t.TempDir()})
	wantError(t, err, "there is no compose.yaml")
}

func TestProfiles(t *testing.T) {
	dir := services("  a: {command: a, profiles: [x]}\n  b: {command: b, profiles: [y, z]}").with(".env", "COMPOSE_PROFILES=x").write(t)
	for profiles, want := range map[string]string{"": "a c", "z": "b c", "x y": "a b c", "*": "a b c"} {
		p, err := Load(Request{Dir: dir, Profiles: strings.Fields(profiles)})
		must(t, err)
		equal(t, "services of "+profiles, p.names(), strings.Fields(want))
	}
}

func TestVariablesRepeatTheProjectElsewhere(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("projects run only on Linux, so only a Unix path in a variable is recognized as the project's folder")
	}
	files := services(`  web:
    command: [run, "${T_SHELL}", "${T_FILE}", "${T_ABSENT:-default}", "${T_EMPTY-unused}", "${T_FLAG:+on}", $$T_LITERAL, "${PWD}/x", $COMPOSE_PROJECT_NAME]
    environment: [T_PASSED, T_MISSING, KEY=$T_OVERRIDDEN, DATA=$T_PATH]
    env_file: web.env
    secrets: [token]
    volumes: ["${PWD}/conf:/conf:ro", "${T_PATH}:/more:ro"]
    labels: [a=$T_IGNORED]
  tool: {profiles: [debug], command: $T_INACTIVE $T_UNSET_INACTIVE}
secrets: {token: {environment: T_TOKEN}}`).
		with(SimFile, "services: {web: {environment: {KEY: test}}}").
		with(".env", "T_SHELL=loses\nT_FILE=${T_INDIRECT}-file\nT_UNUSED=1").
		with("web.env", "FROM_FILE=$T_IN_FILE\nT_MISSING=removed").with("conf/a", "")
	dir := files.write(t)
	for _, name := range strings.Fields("SHELL FLAG LITERAL PASSED OVERRIDDEN IGNORED INACTIVE TOKEN INDIRECT IN_FILE") {
		t.Setenv("T_"+name, "real-"+name)
	}
	t.Setenv("T_EMPTY", "")
	t.Setenv("T_PATH", dir+"/conf")
	here, err := Load(Request{Dir: dir})
	must(t, err)

	equal(t, "variables", here.Variables, map[string]string{
		"T_SHELL": "real-SHELL", "T_FILE": "real-INDIRECT-file", "T_EMPTY": "", "T_FLAG": "real-FLAG", "T_PASSED": "real-PASSED",
		"T_PATH": Folder + "/conf", "T_TOKEN": "real-TOKEN", "T_IN_FILE": "real-IN_FILE", "COMPOSE_PROJECT_NAME": "shop",
	})
	web := here.service(t, "web")
	equal(t, "command", web.Command, []string{"run", "real-SHELL", "real-INDIRECT-file", "default", "", "on", "$T_LITERAL", Folder + "/x", "shop"})
	equal(t, "environment", web.Env, []string{"DATA=" + Folder + "/conf", "FROM_FILE=real-IN_FILE", "KEY=test", "T_PASSED=real-PASSED"})
	equal(t, "binds", web.Binds, []Bind{{dir + "/conf", "/conf"}, {dir + "/conf", "/more"}})
	equal(t, "notes", here.Notes, []string{"compose.yaml:5: the variable T_MISSING is not set, and has no default"})

	for _, name := range strings.Fields("SHELL ABSENT MISSING PASSED TOKEN IN_FILE PATH") {
		t.Setenv("T_"+name, "other")
	}
	moved := files.with(".env", "T_ABSENT=other").write(t)
	must(t, os.Rename(moved, moved+"2"))
	there, err := Load(Request{Dir: moved + "2", Files: here.Files, Variables: here.Variables})
	must(t, err)
	equal(t, "project", there.portable(t), here.portable(t))
}

func TestPWDIsTheWorkingDirectory(t *testing.T) {
	dir := tree{"conf/a": "", "deploy/compose.yaml": "services:\n" + client + `  web: {command: a, volumes: ["$PWD/conf:/a:ro", "../conf:/b:ro"]}`}.write(t)
	p, err := Load(Request{Dir: dir, Files: []string{"deploy/compose.yaml"}})
	must(t, err)
	conf := filepath.Join(dir, "conf")
	equal(t, "binds", p.service(t, "web").Binds, []Bind{{conf, "/a"}, {conf, "/b"}})
}

func TestHealthChecks(t *testing.T) {
	for check, want := range map[string][]string{
		`{test: [CMD, a, b c]}`:       {"a", "b c"},
		`{test: [CMD-SHELL, a || b]}`: {"/bin/sh", "-c", "a || b"},
		`{test: a $$B}`:               {"/bin/sh", "-c", "a $B"},
		`{test: [NONE]}`:              nil,
		`{test: a, disable: true}`:    nil,
		`{interval: 1s}`:              nil,
	} {
		equal(t, check, services("  web: {command: a, healthcheck: "+check+"}").load(t).service(t, "web").Health, want)
	}
}

func TestRestart(t *testing.T) {
	for keys, want := range map[string]bool{
		"restart: no":                           false,
		"restart: always":                       true,
		"restart: 'on-failure:3'":               true,
		"deploy: {restart_policy: {delay: 5s}}": true,
		"restart: always, deploy: {restart_policy: {condition: none}}": false,
		"restart: always, x-sim: {role: client}":                       false,
	} {
		equal(t, keys, services("  web: {command: a, "+keys+"}").load(t).service(t, "web").Restart, want)
	}
	p := services("  job: {command: a, restart: on-failure}\n  web: {command: a, depends_on: {job: {condition: service_completed_successfully}}}").load(t)
	equal(t, "a setup job repeats", p.service(t, "job").Restart, true)
}

func TestImages(t *testing.T) {
	for _, c := range []struct {
		keys, image string
		version     Version
		command     string
	}{
		{"image: postgres", Postgres, "", ""},
		{"image: 'docker.io/library/postgres:16-alpine'", Postgres, "16", ""},
		{"image: 'localhost:5000/redis:7.2.4'", Redis, "7.2.4", ""},
		{"image: 'public.ecr.aws/docker/library/redis:alpine3.19'", Redis, "", ""},
		{"image: 'redis:6@sha256:12ab'", Redis, "6", ""},
		{"image: 'redis@sha256:12ab'", Redis, "", ""},
		{"image: 'postgres:latest', command: docker-entrypoint.sh postgres -c a=b", Postgres, "", "-c|a=b"},
		{"image: redis, command: /etc/redis.conf --port 1", Redis, "", "/etc/redis.conf|--port|1"},
		{"image: redis, entrypoint: /usr/local/bin/redis-server, command: --port 1", Redis, "", "--port|1"},
		{`image: redis, environment: [P=a b], command: [sh, -ec, 'exec redis-server --save "" --a "$$P" $${P}x $${Q:-q} ''$$P''']`, Redis, "", "--save||--a|a b|a|bx|q|$P"},
		{"image: 'redis:7', command: redis-cli -h db ping", "", "", "redis-cli|-h|db|ping"},
		{"image: postgres, command: sh -c 'until pg_isready -U postgres; do sleep 1; done'", "", "", "sh|-c|until pg_isready -U postgres; do sleep 1; done"},
		{"image: 'python:3', command: python a.py", "", "", "python|a.py"},
	} {
		s := services("  s: {"+c.keys+"}").load(t).service(t, "s")
		equal(t, c.keys, []any{s.Image, s.Version, strings.Join(s.Command, "|")}, []any{c.image, c.version, c.command})
	}
}

func TestNotes(t *testing.T) {
	for want, files := range map[string]tree{
		"compose.yaml:3: the variable T_NO is not set":                          services("  s: {command: a $T_NO}"),
		"s.env:2: the variable T_NO is not set":                                 services("  s: {command: a, env_file: s.env}").with("s.env", "A=1\nB=${T_NO}"),
		"the test has only its clients":                                         services("  s: {command: a, scale: 0}"),
		"POSTGRES_INITDB_ARGS is ignored":                                       services("  s: {image: postgres, environment: [POSTGRES_INITDB_ARGS=--locale=de]}"),
		"all services reach each other, also c and s":                           services("  s: {command: a, networks: [back]}\nnetworks: {back: }"),
		"not simulated: services.s.deploy.resources, services.s.ulimits":        services("  s: {command: a, ulimits: {nofile: 1}, deploy: {resources: {limits: {cpus: '1'}}}}"),
		"only servers and setup jobs restart after an exit: services.s.restart": services("  s: {command: a, restart: always, x-sim: {role: audit}}\n  t: {command: a}"),
		"services.s.command: as in Compose, no shell runs it":                   services("  s: {command: a && b}"),
		"services.s.command: it has a no-break space":                           services("  s: {command: a\u00a0b}"),
		"./data is not used; the server starts without data":                    services("  s: {image: postgres, volumes: ['./data:/var/lib/postgresql/data']}"),
		"other nodes do not see what it writes to /out":                         services("  s: {command: a, scale: 2, volumes: ['./out:/out']}").with("out", ""),
		"it starts with the files in ./out; if that is data":                    services("  s: {command: a, volumes: ['./out:/out']}").with("out/a", ""),
		"a range can have at most 32 ports":                                     services("  s: {command: a, ports: ['1000-2000:1000-2000']}"),
		"the volume rows starts empty":                                          services("  s: {command: a, volumes: ['rows:/v']}\nvolumes: {rows: {external: true}}"),
		"db is left out, so s starts without it":                                services("  s: {command: a, depends_on: [db]}\n  db: {image: mysql, scale: 0}"),
		"ENTRYPOINT is not run":                                                 services("  s: {command: a, build: .}").with("Dockerfile", "FROM x\nENTRYPOINT [\"e\"]"),
		"ENV is not read; set MODE in environment":                              services("  s: {command: a, build: .}").with("Dockerfile", "FROM x\nENV MODE=a PATH=/b"),
		"pw has CRLF line ends":                                                 services("  s: {command: a, secrets: [pw]}\nsecrets: {pw: {file: pw}}").with("pw", "a\r\n"),
		"/run.sh is not executable":                                             services("  s: {command: a, configs: [{source: run.sh, mode: 0755}]}\nconfigs: {run.sh: {content: a}}"),
		"compose.yml is ignored, because there is compose.yaml":                 services("  t: {command: a}").with("compose.yml", ""),
		"no server runs; these services need a profile: s":                      services("  s: {command: a, profiles: [x]}"),
	} {
		if notes := files.load(t).Notes; len(notes) != 1 || !strings.Contains(notes[0], want) {
			t.Errorf("got the notes %q, want one with %q", notes, want)
		}
	}
}

func TestASimFileThatIsNotNamedGetsANote(t *testing.T) {
	const note = "compose.sim.yaml is not read, because -f names the files"
	dir := tree{"a.yaml": "services:\n" + client, "b.yaml": "services: {s: {command: a}}", SimFile: "x-sim: {check: kv}"}.write(t)
	_, err := Load(Request{Dir: dir, Files: []string{"b.yaml"}})
	wantError(t, err, note)
	for files, want := range map[string]bool{"a.yaml": true, "a.yaml " + SimFile: false} {
		p, err := Load(Request{Dir: dir, Files: strings.Fields(files)})
		must(t, err)
		equal(t, "a note for "+files, strings.Contains(strings.Join(p.Notes, "\n"), note), want)
	}
}

func TestAnUnquotedDateGetsANote(t *testing.T) {
	p, err := Load(Request{Dir: services("  s: {command: a, environment: {BARE: 2024-05-06, QUOTED: '2024-05-06'}}").write(t)})
	must(t, err)
	equal(t, "variables", p.service(t, "s").Env, []string{"BARE=2024-05-06 00:00:00 +0000 UTC", "QUOTED=2024-05-06"})
	equal(t, "notes", p.Notes, []string{"compose.yaml:3: as in Compose, the date in BARE is rewritten, and gets a time and a zone; quote it"})
}

func TestTheRootIsNoTargetOfAConfig(t *testing.T) {
	_, err := Load(Request{Dir: services("  s: {command: a, configs: [{source: c, target: /}]}\nconfigs: {c: {content: x}}").write(t)})
	wantError(t, err, "services.s.configs: the target of c is /; name a file, such as /c")
}
