package project

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Each case has one refusal. If that offers YAML without a TODO, pasting it must give a project that loads.
func TestRefusals(t *testing.T) {
	const db = "\n  db: {image: redis}"
	for _, c := range []struct {
		files          tree
		path, why, add string
	}{
		{services("  s: {}"), "services.s.command", "neither a command nor an image", "command: TODO"},
		{services("  s: {build: .}").with("Dockerfile", "FROM x\nCMD [\"a\", \"$B, c\"]"), "services.s.command", "nothing is built", `command: [a, "$$B, c"]`},
		{services("  s: {command: TODO}"), "services.s.command", "replace TODO", ""},
		{services("  s: {command: a, entrypoint: TODO}"), "services.s.entrypoint", "replace TODO", ""},
		{services("  s: {image: mongo, command: --quiet}"), "services.s.image", "mongo is not run", leaveOut},
		{services("  s: {image: oliver006/redis_exporter}"), "services.s.image", "is not run", leaveOut},
		{services("  s: {image: postgis/postgis, command: postgres -c a=b}"), "services.s.image", "extensions", "image: postgres"},
		{services("  s: {image: bitnami/redis}"), "services.s.image", "other variables", "image: redis"},
		{services("  s: {image: valkey/valkey, command: valkey-server --port 1}"), "services.s.image", "another server", "image: redis"},
		{services("  s: {image: redis, command: sh -c 'mkdir /a && exec redis-server'}"), "services.s.command", "a script", "command: redis-server"},
		{services("  s: {image: redis, command: sh -c 'redis-server --a $$(cat /a)'}"), "services.s.command", "a script", "command: redis-server"},
		{services("  s: {image: postgres, entrypoint: /e.sh, command: postgres}"), "services.s.entrypoint", "a script", "entrypoint: !reset null"},
		{services("  s: {command: a, network_mode: host}"), "services.s.network_mode", "own address", "network_mode: !reset null"},
		{services("  s: {command: a, networks: {default: {ipv4_address: 10.0.0.2}}}"), "services.s.networks.default.ipv4_address", "assigns", "networks: {default: {ipv4_address: !reset null}}"},
		{services("  s: {command: a, networks: {default: {ipv4_address: db}}}"), "services.s.networks.default.ipv4_address", "such as", "networks: {default: {ipv4_address: !reset null}}"},
		{services("  s: {command: a, scale: 2, networks: {default: {ipv4_address: 10.5.0.2}}}"), "services.s.networks.default.ipv4_address", "replicas", "networks: {default: {ipv4_address: !reset null}}"},
		{services("  s: {command: a, enviroment: [A=1]}"), "services.s.enviroment", "did you mean environment?", ""},
		{services("  s: {command: a, role: client}"), "services.s.role", "belongs under x-sim", ""},
		{services("  s: {command: a, x-sin: {role: client}}"), "services.s.x-sin", "did you mean x-sim?", ""},
		{services("  s: {command: a, deploy: {x-sim: {protect: true}}}"), "services.s.deploy.x-sim", "directly in a service", ""},
		{services("  s: {command: a, x-sim: client}"), "services.s.x-sim", "want a mapping", ""},
		{services("  s: {command: a, x-sim: {rol: client}}"), "services.s.x-sim.rol", "did you mean role?", ""},
		{services("  s: {command: a, x-sim: {check: kv}}"), "services.s.x-sim.check", "at the top level", ""},
		{services("  s: {command: a, x-sim: {role: clients}}"), "services.s.x-sim.role", "did you mean client?", ""},
		{services("  s: {command: a, x-sim: {protect: 1}}"), "services.s.x-sim.protect", "want true or false", ""},
		{services("  s: {image: redis, x-sim: {role: client}}"), "services.s.x-sim.role", "runs the redis server", ""},
		{services("x-sim: {file_system: zfs}"), "x-sim.file_system", "want ext4, xfs or posix", ""},
		{services("x-sim: {public: A}"), "x-sim.public", "want a list of variables", ""},
		{services("x-sim: {public: [A=1]}"), "x-sim.public", "want the name of one variable", ""},
		{services("x-sim: {crash-clients: true}"), "x-sim.crash-clients", "did you mean crash_clients?", ""},
		{services("x-sim: {clock_skew: -1s}"), "x-sim.clock_skew", "or 0s for exact clocks", ""},
		{services("x-sim: {clock_skew: 50}"), "x-sim.clock_skew", "want a value such as 50ms", ""},
		{services("x-sim: {check: [kv]}"), "x-sim.check", "got a list", ""},
		{services("x-sim: {check: }"), "x-sim.check", "got nothing", ""},
		{services("x-sim: {check: TODO}"), "x-sim.check", "replace TODO", ""},
		{services("x-sim: {faults: crash}"), "x-sim.faults", "want a list", ""},
		{services("x-sim: {faults: [partitions]}"), "x-sim.faults", "did you mean partition?", ""},
		{services("x-sim: {faults: [everything]}"), "x-sim.faults", "docs/reference/faults.md lists them", ""},
		{services("x-sim: {recovery: 30}"), "x-sim.recovery", "such as 30s", ""},
		{services("x-sim: {recovery: -1s}"), "x-sim.recovery", "positive", ""},
		{services("include: [a.yaml]").with("a.yaml", "x-sim: {check: kv}"), "x-sim", "a.yaml is included", ""},
		{services("web: {image: a}"), "web", "belongs under services", ""},
		{tree{"compose.yaml": "services: {probe: {command: a}}"}, "services", "no service is a probe or a client", "services:\n  sim-probe:\n    command: TODO\n    x-sim: {role: probe}"},
		{services("  a: &a {command: a, x-sim: {role: probe}}\n  b: *a"), "services.b.x-sim.role", "a is the probe", leaveOut},
		{services("  s: {command: a, x-sim: {role: probe}, scale: 2}"), "services.s.scale", "one node", "scale: 1"},
		{services("x-sim: {exceptions: true}"), "x-sim.exceptions", "want a value such as fail", ""},
		{services("x-sim: {accept: [busy-lop]}"), "x-sim.accept", `no doubt has the name "busy-lop"`, ""},
		{services("x-sim: {accept: busy-loop}"), "x-sim.accept", "want a list of doubts", ""},
		{services("x-sim: {exceptions: ignore}"), "x-sim.exceptions", "want warn or fail", ""},
		{services("  a: &a {command: a, x-sim: {role: audit}}\n  b: *a"), "services.b.x-sim.role", "a is the audit", leaveOut},
		{services("  s: {command: a, x-sim: {role: audit}, scale: 2}"), "services.s.scale", "one node", "scale: 1"},
		{services("  s: {command: a, scale: 2, deploy: {replicas: 3}}"), "services.s.scale", "differs", "scale: !reset null"},
		{services("  j: {command: a, scale: 2}\n  s: {command: a, depends_on: {j: {condition: service_completed_successfully}}}"), "services.j.scale", "a setup job runs on one node", "scale: 1"},
		{services("  s: {command: a, deploy: {replicas: 32}}"), "services.s.deploy.replicas", "32 nodes", "deploy: {replicas: 1}"},
		{services("  s: {command: a, restart: alway}"), "services.s.restart", "did you mean always?", ""},
		{services("  s: {command: a, healthcheck: {test: [CMD]}}"), "services.s.healthcheck.test", "go on with a command", ""},
		{services("  s: {command: a, hostname: a b}"), "services.s.hostname", "no host name", "hostname: !reset null"},
		{services("  s: {command: a, container_name: DB, networks: [other]}" + db), "services.s.container_name", "a name of the service db", "container_name: !reset null"},
		{services("  s: {command: a, scale: 2}\n  s-2: {command: b}"), "services.s.scale", "the name of the service s-2", ""},
		{services("  s: {command: a, scale: 2}\n  t: {command: b, hostname: s-1, networks: [other]}"), "services.t.hostname", "a name of the service s", "hostname: !reset null"},
		{services("  s: {command: a, env_file: s.env}").with("s.env", `A="\0000"`), "services.s.environment", "A has a NUL", ""},
		{services("  s: {command: a, working_dir: /app}"), "services.s.working_dir", "a folder of the image", "working_dir: ."},
		{services("  s: {command: a, working_dir: ../x}"), "services.s.working_dir", "a folder of the image", "working_dir: ."},
		{services("  s: {command: a, working_dir: src}"), "services.s.working_dir", "no folder src", "working_dir: ."},

		{services("  s: {command: a, depends_on: [d]}"), "services.s.depends_on.d", "no service d", "depends_on: {d: !reset null}"},
		{services("  s: {command: a, depends_on: [d]}\n  d: {command: d, profiles: [x]}"), "services.s.depends_on.d", "profile x", "depends_on: {d: !reset null}"},
		{services("  s: {command: a, depends_on: {d: {condition: service_healthy}}}\n  d: {command: d}"), "services.s.depends_on.d", "no healthcheck", "depends_on: {d: {condition: service_started}}"},
		{services("  s: {command: a, depends_on: {db: {condition: service_completed_successfully}}}" + db), "services.s.depends_on.db", "never completes", "depends_on: {db: {condition: service_healthy}}"},
		{services("  s: {command: a, depends_on: {d: {condition: service_completed_successfully}}}\n  d: {command: d, restart: always}"), "services.d.restart", "always start again", "restart: !reset null"},
		{services("  s: {command: a, depends_on: [c]}"), "services.s.depends_on.c", "c is a client", "depends_on: {c: !reset null}"},
		{services("  s: {command: a, x-sim: {role: client}, depends_on: {c: {condition: service_completed_successfully}}}"), "services.s.depends_on.c", "c is a client", "depends_on: {c: !reset null}"},
		{services("  s: {command: a, x-sim: {role: client}, depends_on: [d]}\n  d: {command: d, x-sim: {role: audit}}"), "services.s.depends_on.d", "is the audit", "depends_on: {d: !reset null}"},
		{services("  a: {command: a, depends_on: [b]}\n  b: {command: b, depends_on: [a]}"), "services.b.depends_on.a", "a → b → a", "depends_on: {a: !reset null}"},
		{services("  a: {command: a, depends_on: [b]}\n  b: {command: b, links: [a]}"), "services.b.links", "a → b → a", "links: !reset []"},

		{services("  s: {command: a, volumes: ['./data:/data']}"), "services.s.volumes", "./data does not exist", "volumes: [/data]"},
		{services("  s: {command: a, volumes: ['./a.conf:/a.conf']}"), "services.s.volumes", "cannot mount ./a.conf", "volumes: !reset []"},
		{services("  s: {command: a, volumes: ['./docker.sock:/var/run/docker.sock', /b]}"), "services.s.volumes", "is a socket", "volumes: !override [/b]"},
		{services("  s: {command: a, volumes: [{type: npipe, target: /t}]}"), "services.s.volumes", "type npipe", "volumes: [/t]"},
		{services("  s: {command: a, volumes: ['rows:/v']}"), "services.s.volumes", "not declared", "volumes: [/v]"},
		{services("  s: {command: a, volumes: ['rows:/v']}\nvolumes: {rows: {driver_opts: {o: bind, device: /a}}}"), "services.s.volumes", "driver", "volumes: [/v]"},
		{services("  a: {image: redis, volumes: ['rows:/v']}\n  b: {command: b, volumes: ['logs:/w']}\nvolumes: {rows: {name: x}, logs: {name: x}}"), "services.b.volumes", "shares the volume x with a", "volumes: [/w]"},
		{services("  s: {command: a, scale: 2, volumes: [{type: volume, source: rows, target: /v, volume: {subpath: a}}]}\nvolumes: {rows: }"), "services.s.volumes", "without subpath", "volumes: [/v]"},
		{services("  s: {command: a, env_file: [a.env, b.env, {path: c.env, required: false}]}").with("b.env", ""), "services.s.env_file", "cannot read a.env", "env_file: !override [./b.env]"},
		{services("  s: {command: a, env_file: a.env}").with("a.env", "A=1\nB C=2"), "services.s.env_file", "a.env: line 2", "env_file: !override []"},
		{services("  s: {command: a, secrets: [k]}\nsecrets: {k: {external: true}}"), "secrets.k", "external", "secrets: {k: !override {file: TODO}}"},
		{services("  s: {command: a, secrets: [k]}\nsecrets: {k: {environment: T_NO}}"), "secrets.k", "T_NO is not set", "secrets: {k: !override {file: TODO}}"},
	} {
		t.Run(c.path+" "+c.why, func(t *testing.T) {
			dir := c.files.write(t)
			_, err := Load(Request{Dir: dir})
			all, ok := errors.AsType[*Refused](err)
			if !ok || len(all.Refusals) != 1 {
				t.Fatalf("got %v, want one refusal", err)
			}
			wantError(t, err, ".yaml:", c.path+": ", c.why)
			equal(t, "YAML to add", all.Refusals[0].Add, c.add)
			if _, paste, ok := strings.Cut(err.Error(), ":\n\n"); ok {
				must(t, os.WriteFile(filepath.Join(dir, SimFile), []byte(paste), 0o644))
				_, err = Load(Request{Dir: dir})
				if strings.Contains(paste, todo) {
					wantError(t, err, SimFile+":", "replace TODO")
				} else {
					must(t, err)
				}
			}
		})
	}
}

func TestListsAllRefusalsAndOnePieceOfYAML(t *testing.T) {
	_, err := Load(Request{Dir: services(`  web:
    command: a
    privileged: true
    volumes: [./a:/a, ./b:/b]
  search:
    image: elasticsearch:8`).write(t)})
	equal(t, "message", err.Error(), `4 problems in the Compose files

compose.yaml:8: services.search.image: elasticsearch:8 is not run without x-sim.images, and only postgres and redis stand for installed servers; set that key, give the service a command that starts an installed program, or leave it out
compose.yaml:6: services.web.volumes: ./a does not exist; create it, or if the service writes to /a, make that a folder on the node's disk
compose.yaml:6: services.web.volumes: ./b does not exist; create it, or if the service writes to /b, make that a folder on the node's disk
compose.yaml:5: services.web.privileged: a node cannot get privileges or change its kernel

Add to compose.sim.yaml (simctl test --init writes a first one):

services:
  search:
    deploy: {replicas: 0}
  web:
    volumes: [/a, /b]
    privileged: !reset null`)
}

func TestDroppedAndReplacedMountsCombine(t *testing.T) {
	files := services("  s: {command: a, volumes: ['./a:/a', './b.conf:/b.conf', './c:/c:ro', './d.sock:/d.sock', './e:/e']}").with("c/f", "")
	_, err := Load(Request{Dir: files.write(t)})
	_, paste, _ := strings.Cut(err.Error(), ":\n\n")
	p := files.with(SimFile, paste).load(t)
	equal(t, "binds", p.service(t, "s").Binds, []Bind{{filepath.Join(p.Dir, "c"), "/c"}})
	equal(t, "volumes", p.service(t, "s").Volumes, []string{"/a", "/e"})
}

func TestExplainPrintsOtherRefusalsAlike(t *testing.T) {
	p := services("  db:\n    image: postgres:9").with(SimFile, "").load(t)
	old := &Refusal{Service: "db", Key: "image", Why: "15 is installed", Add: "image: postgres:15"}
	err := p.Explain(errors.Join(io.EOF, errors.Join(old)))
	equal(t, "message", err.Error(), "EOF\ncompose.yaml:4: services.db.image: 15 is installed\n\nAdd to compose.sim.yaml:\n\nservices:\n  db:\n    image: postgres:15")
	equal(t, "keeps both", errors.Is(err, io.EOF) && errors.Is(err, old), true)
	equal(t, "no error", p.Explain(nil), nil)
}

func TestInvalidFilesNameTheLine(t *testing.T) {
	for text, want := range map[string]string{
		"  s:\n    command: a: b":                       `compose.yaml:4: invalid YAML at "command: a: b": mapping values`,
		"  s:\n\tcommand: a":                            "indent with spaces",
		"  s:\n    user: a\n\tcommand: b":               "compose.yaml:5: invalid YAML",
		"  s:\n    user: a\n\n  \tcommand: b":           "compose.yaml:6: invalid YAML",
		"  s: {command: *nowhere}":                      "compose.yaml:3: invalid YAML",
		"  s:\u00a0a\n  t: {}":                          "no-break spaces",
		"  s:\n    command: [a\n    user: b":            `compose.yaml:4: invalid YAML at "command: [a": while parsing a flow sequence: did not find`,
		"  s:\n    command: [a, b\n  t:\n    user: b":   `compose.yaml:4: invalid YAML at "command: [a, b"`,
		"  s:\n    command: \"a\n    user: b":           "compose.yaml:4: invalid YAML",
		"  s:\n    command: a\n   user: b\n  t: {}":     `compose.yaml:5: invalid YAML at "user: b"`,
		"name: a\n- b\nx-c: d":                          `compose.yaml:4: invalid YAML at "- b"`,
		"volumes: [a]":                                  "compose.yaml:3: volumes must be a mapping",
		"  c: {}":                                       `compose.yaml:3: the key "c" is already in line 2`,
		"  s:\n    command: !rest a":                    "compose.yaml:4: unknown tag !rest",
		"  s:\n    command: a\n    restart: [a]":        "compose.yaml:5: services.s.restart must be a string",
		"  s:\n    command: a 'b":                       "compose.yaml:4: services.s.command: ",
		"  s:\n    command: ${T_NO:?name it}":           "compose.yaml:4: services.s.command: required variable T_NO is missing a value: name it",
		"  s:\n    command: ${a b}":                     "compose.yaml:4: services.s.command: invalid variable",
		"  s:\n    volumes: ['$T_NO:/a']":               "compose.yaml:4: services.s.volumes",
		"  s:\n    scale: many":                         "compose.yaml:4: ",
		"  s:\n    extends: {file: [a], service: b}":    "compose.yaml:4: extends",
		"  s:\n    extends: nowhere":                    `compose.yaml:4: extends: compose.yaml has no service "nowhere"`,
		"  s:\n    command: \"a\\0\"":                   "compose.yaml:4: a value has a NUL",
		"  s:\n    command: caf\xe9":                    "compose.yaml: line 4: byte 0xe9 is not UTF-8",
		"---\n- a":                                      "compose.yaml:4: a Compose file must be a mapping",
		"include: ['https://example.invalid/a.yaml']":   "compose.yaml:3: include: https://example.invalid/a.yaml is remote",
		"include: ['oci://example.invalid/a']":          "is remote",
		"include: ['git@example.invalid:a/b.git#main']": "is remote",
	} {
		_, err := Load(Request{Dir: services(text).write(t)})
		wantError(t, err, want)
	}
}

func TestRefusesANULFromAPlan(t *testing.T) {
	_, err := Load(Request{Dir: services("  s: {command: a $T_A}").write(t), Variables: map[string]string{"T_A": "\x00"}})
	wantError(t, err, "compose.yaml:3: services.s.command: a variable has a NUL")
}

func TestEscapesWhatUsersWrote(t *testing.T) {
	const text = `"a\e[2J\nb"`
	for _, keys := range []string{"image: " + text, "command: a, " + text + ": 1", "command: a, volumes: [{type: npipe, target: \"/\\e\\nb\"}]", "extends: {service: a, file: \"\\e\\nb://\"}"} {
		_, err := Load(Request{Dir: services("  s: {" + keys + "}").write(t)})
		if err == nil || strings.Contains(err.Error(), "\x1b") || strings.Contains(err.Error(), "\nb") {
			t.Errorf("%s: got %q, want an error without control characters", keys, err)
		}
	}
}
