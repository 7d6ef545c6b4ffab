"""What the scripts of this folder share."""
import contextlib, os, re, shutil, subprocess, sys, tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
PLAN_KEYS = "seed semantics file_system date start settle min_chaos max_chaos full_recovery calm params faults overrides workload reseed".split()
failures = []


def fail(what, why):
    failures.append(what)
    print(f"FAIL {what}: {' '.join(why.split())[:600]}", flush=True)


def refuse(why):
    """Ends the script for bad usage."""
    print(why, file=sys.stderr)
    sys.exit(2)


def run(*args, stdin="", **options):
    try:
        return subprocess.run(args, input=stdin, capture_output=True, encoding="utf-8", errors="replace", timeout=1800, **options)
    except (OSError, subprocess.TimeoutExpired) as error:
        return subprocess.CompletedProcess(args, 127, "", str(error))


def read(name):
    with open(name, encoding="utf-8-sig") as f:
        return f.read()


def write(name, text):
    with open(name, "w", encoding="utf-8") as f:
        f.write(text)


def rows(name):
    return [line.split("\t") for line in read(name).splitlines() if line and not line.startswith("#")]


def arguments():
    """The checkout, and the further arguments."""
    if len(sys.argv) < 2 or not os.path.isfile(os.path.join(sys.argv[1], "go.mod")):
        refuse(sys.modules["__main__"].__doc__)
    return os.path.realpath(sys.argv[1]), sys.argv[2:]


@contextlib.contextmanager
def temporary_folder():
    """Gives a folder that also takes distsim's caches. Only Go's own caches stay where they are."""
    with tempfile.TemporaryDirectory() as work:
        names = "GOCACHE", "GOMODCACHE", "GOFLAGS"
        settings = dict(zip(names, run("go", "env", *names).stdout.split("\n")))
        for name in [n for n in os.environ if n.startswith(("SIM_", "RAPID_", "COMPOSE_")) or n in ("BUG", "FIXED", "GOWORK")]:
            del os.environ[name]
        os.mkdir(work + "/tmp")
        os.environ.update(settings, GOGC="400", TMPDIR=work + "/tmp", XDG_CACHE_HOME=work + "/cache")
        try:
            yield work
        finally:
            os.chdir("/")


def install(checkout, work, *programs):
    """Builds programs of a checkout, and puts them first in PATH. Each is built in its folder, which may be a module of its own."""
    for program in programs:
        built = run("go", "build", "-ldflags=-s", "-o", work + "/bin/", ".", cwd=f"{checkout}/cmd/{program}")
        if built.returncode:
            sys.exit(f"FAIL {program} does not build: {built.stderr}")
    os.environ["PATH"] = work + "/bin" + os.pathsep + os.environ["PATH"]


def unpack(source, target):
    """Copies a folder, with NAME.go for each NAME.go.txt."""
    shutil.copytree(source, target, copy_function=lambda name, copy: shutil.copy(name, re.sub(r"\.go\.txt$", ".go", copy)))


def make_module(folder, checkout):
    """Makes a folder a user's module that imports the checkout."""
    module, go = (re.search(rf"(?m)^{key} (\S+)", read(checkout + "/go.mod"))[1] for key in ("module", "go"))
    write(folder + "/go.mod", f'module example.com/app\n\ngo {go}\n\nrequire {module} v0.0.0\n\nreplace {module} => "{checkout}"\n')
    shutil.copyfile(checkout + "/go.sum", folder + "/go.sum")
    os.environ["GOWORK"] = "off"


def simctl(*args, stdin=""):
    return run("simctl", *args, stdin=stdin, env={**os.environ, "GOMAXPROCS": "1"})


def expect(plan, key):
    """A value of a plan's expect section, or "-"."""
    found = re.search(rf"(?ms)^expect:.*?\b{key}: ([\w+-]+)", read(plan))
    return found[1] if found else "-"


def rewrite(plan):
    """Runs a plan and writes it to again.yaml. Returns the complaint, if it is refused."""
    if os.path.exists("again.yaml"):
        os.remove("again.yaml")
    got = simctl("run", plan, "--out", "again.yaml")
    return None if os.path.exists("again.yaml") else got.stderr or f"exit status {got.returncode}"


def kept(plan):
    """The keys and values of a plan that are also in again.yaml. Defaults and what the seed draws are left out."""
    again, stored, words = re.sub(r"(?m)^expect:.*", "", read("again.yaml")), read(plan).lower(), set()
    for key in PLAN_KEYS:
        part = re.search(rf"(?ms)^{key}:.*?(?=^\w|\Z)", again)
        if part and re.search(rf"\b{key}\W?:", stored):
            pairs = re.findall(r"(\w+): ([{\[]|[^\s,}]+)", part[0])
            words |= {f"{key}.{name}={value}" for name, value in pairs if name in stored and name != "was"}
    return words
