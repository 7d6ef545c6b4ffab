package project

import (
	"fmt"
	"testing"
	"time"
)

func TestStopSignals(t *testing.T) {
	for text, want := range map[string]int{"SIGINT": 2, "quit": 3, "'10'": 10, "SIGWINCH": 28, "SIGRTMIN+3": 37, "RTMAX": 64} {
		equal(t, text, services("  s: {command: a, stop_signal: "+text+"}").load(t).service(t, "s").Since3.StopSignal, want)
	}
}

func TestPatienceOfAHealthCheck(t *testing.T) {
	for keys, want := range map[string]time.Duration{
		"": 3 * time.Minute,
		"start_period: 5m, interval: 2s, timeout: 1s, retries: 10": 330 * time.Second,
		"retries: 9000000000000, interval: 1h":                     maxWait,
	} {
		equal(t, keys, services("  s: {command: a, healthcheck: {test: a, "+keys+"}}").load(t).service(t, "s").Since3.HealthPatience, want)
	}
}

func TestInvalidLifecyclesAreRefused(t *testing.T) {
	for keys, want := range map[string]string{
		"stop_signal: SIGFOO":     `stop_signal: "SIGFOO" is no signal`,
		"stop_signal: '65'":       "is no signal",
		"stop_grace_period: -1s":  "stop_grace_period: it cannot be negative",
		"restart: 'on-failure:x'": `"x" is no number of attempts`,
	} {
		_, err := Load(Request{Dir: services("  s: {command: a, " + keys + "}").write(t)})
		wantError(t, err, want)
	}
}

func TestOnlyAUsedFolderNameNamesContainers(t *testing.T) {
	for text, want := range map[string]string{
		"  web: {command: a}":                                   " map[]",
		"  web: {command: a shop-web-1}":                        "shop-web- map[COMPOSE_PROJECT_NAME:shop]",
		"  web: {command: a}\nname: big":                        "big-web- map[]",
		"  web: {command: a, container_name: front}\nname: big": " map[]",
	} {
		p := services(text).load(t)
		equal(t, text, fmt.Sprint(p.service(t, "web").Since3.Container, " ", p.Variables), want)
	}
}

func TestFilesOfVariables(t *testing.T) {
	dir := services("  s: {command: 'a ${WHICH:-none}'}").with(".env", "WHICH=dot").with("a.env", "WHICH=a").with("b.env", "WHICH=b").write(t)
	which := func(files ...string) string {
		p, err := Load(Request{Dir: dir, EnvFiles: files})
		must(t, err)
		return p.service(t, "s").Command[1]
	}
	equal(t, "by default", which(), "dot")
	t.Setenv("COMPOSE_DISABLE_ENV_FILE", "1")
	equal(t, "without .env", which(), "none")
	t.Setenv("COMPOSE_ENV_FILES", "a.env,b.env")
	equal(t, "with the variable", which(), "b")
	equal(t, "with the flag", which("b.env", "a.env"), "a")
	_, err := Load(Request{Dir: dir, EnvFiles: []string{"c.env"}})
	wantError(t, err, "cannot read c.env")
}

func TestFilesMayLieAboveTheProject(t *testing.T) {
	dir := tree{".env": "A=1", "key": "k", "base.yaml": "services: {base: {command: a}}", "docker/compose.yaml": "services:\n" + client +
		"  s: {extends: {file: ../base.yaml, service: base}, env_file: ../.env, secrets: [key]}\nsecrets: {key: {file: ../key}}"}.write(t)
	p, err := Load(Request{Dir: dir, Files: []string{"docker/compose.yaml"}})
	must(t, err)
	s := p.service(t, "s")
	equal(t, "the service", fmt.Sprint(s.Command, s.Env, s.Files), "[a] [A=1] map[/run/secrets/key:k]")
	_, err = Load(Request{Dir: dir + "/docker"})
	wantError(t, err, "outside the working directory")
}

func TestAnEmptyEntrypointIsNone(t *testing.T) {
	for _, entrypoint := range []string{`""`, `[]`, `[""]`} {
		p := services("  s: {image: alpine, entrypoint: " + entrypoint + ", command: a b}").load(t)
		equal(t, entrypoint, p.service(t, "s").Command, []string{"a", "b"})
	}
}

func TestInitReadsTheStopSignal(t *testing.T) {
	dir := services("  s: {build: .}").with("Dockerfile", "FROM alpine\nSTOPSIGNAL SIGQUIT\nCMD [\"a\"]\n").write(t)
	_, err := Init(Request{Dir: dir}, nil, nil)
	must(t, err)
	p, err := Load(Request{Dir: dir})
	must(t, err)
	equal(t, "the signal", p.service(t, "s").Since3.StopSignal, 3)
}
