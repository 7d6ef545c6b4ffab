"""Runs a Python program in lockstep with the simulator, on CPython 3.9 or later. docs/programs/maelstrom.md has the protocol.

Threads are real, but only one runs at a time, until it waits. When all of them wait, the turn ends. Clocks, randomness
and blocking calls are replaced in the interpreter's built-in modules, before the library that rests on them is loaded.
Every node of every seed starts here, so this file imports no Python module but os and site.
"""

import _datetime
import _random
import _signal
import _thread
import builtins
import faulthandler
import gc
import io
import os
import select
import site
import stat
import sys
import time
from _frozen_importlib_external import PathFinder
from _heapq import heappop, heappush
from _thread import allocate_lock as real_lock
from _thread import start_new_thread as real_start
from io import open as real_open
from os import fstat as real_fstat
from os import read as real_read
from select import poll as real_poll
from select import select as real_select

real_start_joinable = getattr(_thread, "start_joinable_thread", None)  # from 3.13 on
real_sentinel = getattr(_thread, "_set_sentinel", None)  # before

TURNS, IDLE = 3, 4  # the descriptors of the protocol
MICROSECOND, MILLISECOND, SECOND, NEVER = 10**3, 10**6, 10**9, 2**62
BUDGET = 500  # of clock reads and lock operations; a thread that exceeds it in one turn is polling
EMPTY_POLL = 20  # what a poll that finds nothing costs of it
CROWD = 8  # polling threads, from which on they share two budgets and are parked for longer

entropy = _random.Random(int(os.environ["DISTSIM_SEED"]))  # for the program
chance = _random.Random(entropy.getrandbits(64))  # for the scheduler

now = 0  # the monotonic clock, in nanoseconds
epoch = 0  # what the wall clock is ahead of it
received = 0  # bytes of input so far
uncollected = 0  # turns since the last garbage collection

current = None  # the thread that runs
threads = {}  # ident → live thread
runnable = []
alarms = []  # a heap of (deadline, ident, thread); an entry is stale unless it is the thread's alarm
watchers = {}  # blocked thread → function that reports whether it can go on
effort = {}  # thread → what it has spent of BUDGET
pollers = set()  # threads that have not waited since they polled, but for each other
polling_since = polling_until = 0  # some thread has been parked all that time because it polls
busy_logged = False
exiting = []  # functions that wait until an ended thread has left the interpreter


# Scheduling


def begin_turn():
    global now, epoch, received, uncollected
    line = real_read(TURNS, 256)
    if not line:
        os._exit(0)
    monotonic, wall, received = map(int, line.split()[1:])
    now, epoch = max(now, monotonic), wall - monotonic
    uncollected += 1
    effort.clear()
    while next_alarm() <= now:
        thread = heappop(alarms)[-1]
        thread.wake()


def end_turn():
    os.write(IDLE, b"idle %d\n" % (next_alarm() % NEVER))


def next_alarm():
    while alarms and alarms[0] is not alarms[0][-1].alarm:
        heappop(alarms)
    return alarms[0][0] if alarms else NEVER


def wake_watchers():
    for thread, ready in watchers.items():
        try:
            if ready():
                thread.wake()
        except (OSError, ValueError):  # a closed file, which the thread will find itself
            thread.wake()


def hand_over():
    """Lets the seed pick the next thread, which may be the calling one. Turns pass until one is runnable."""
    global current
    if not runnable:
        wake_watchers()
    while not runnable:
        end_turn()
        begin_turn()
        wake_watchers()
    current = runnable.pop(int(chance.random() * len(runnable)))
    current.baton.release()


def block(deadline=NEVER, ready=None, polls=False):
    """Suspends the current thread until it is woken, the deadline passes or ready() is true."""
    thread = current
    thread.blocked, thread.naps = True, 0
    if not polls:
        pollers.discard(thread)
    if deadline < NEVER:
        thread.alarm = (deadline, thread.ident, thread)
        heappush(alarms, thread.alarm)
    if ready:
        watchers[thread] = ready
    hand_over()
    thread.resume()
    watchers.pop(thread, None)


def give_way():
    thread = current
    runnable.append(thread)
    hand_over()
    thread.resume()


def spend(cost):
    """Parks the current thread if it polls."""
    global uncollected
    effort[current] = spent = effort.get(current, 0) + cost
    budget = 2 * BUDGET // len(pollers) if len(pollers) >= CROWD and current in pollers else BUDGET
    if spent > budget and not sys.is_finalizing():
        nap()
    if uncollected > 2000:  # automatic collections would run finalizers at times that depend on cached bytecode
        uncollected = 0
        gc.collect()


def nap():
    """Parks a thread until there is input or for 1 to 10 ms: the longer it has polled, the longer."""
    global polling_since, polling_until, busy_logged
    thread, naps, seen = current, current.naps, received
    pollers.update([thread], (other for other, spent in effort.items() if spent > BUDGET // 2 and other in runnable))
    if now > polling_until + MILLISECOND:
        polling_since = now
    busy = now - polling_since > SECOND
    if busy and not busy_logged:
        busy_logged = True
        log_busy_loop()
    length = (10 if busy else min(1 + naps // 20, 10)) * MILLISECOND
    if len(pollers) >= CROWD:
        length = len(pollers) * MILLISECOND
        length -= now % length  # so they share their turns
    polling_until = max(polling_until, now + length)
    block(now + length, lambda: received != seen, polls=True)
    thread.naps = naps + 1


def log_busy_loop():
    """Logs the stack of the current thread, the innermost frame first. The simulator knows the first line."""
    frame, places = sys._getframe(), []
    while frame:
        code = frame.f_code
        if frame.f_globals is not globals() and code.co_filename != "<string>":
            places.append(f"at {os.path.basename(code.co_filename)}:{frame.f_lineno} in {code.co_name}")
        frame = frame.f_back
    os.write(2, ("distsim: a thread is in a busy loop " + "\n  ".join(places[:8]) + "\n").encode())


def after(seconds):
    """Returns the deadline for a timeout. None never expires, and no wait is shorter than 1 ms."""
    if seconds is None:
        return NEVER
    return min(now + max(int(seconds * SECOND), MILLISECOND), NEVER) if seconds > 0 else now


def watch(ready, seconds):
    """Waits until ready(), which looks at descriptors, is true or a timeout expires. Returns its last result."""
    spend(EMPTY_POLL if seconds == 0 else 1)
    deadline = after(seconds)
    while not (result := ready()) and now < deadline:
        block(deadline, ready)
    return result


# Threads and locks


class Thread:
    """A thread of the program. It also serves as _thread._ThreadHandle, which module threading uses from 3.13 on."""

    started = 0

    def __init__(self):
        self.ident, self.alarm, self.naps = 0, None, 0
        self.blocked = self.done = self.daemon = False
        self.alive = Lock()  # held while it runs; before 3.13 module threading acquires it
        self.baton = real_lock()  # released to let it run
        self.baton.acquire()

    def register(self):
        self.ident = Thread.started = Thread.started + 1
        threads[self.ident] = self
        if real_start_joinable:
            self.alive.acquire()
        return self

    def start(self, function, args=(), kwargs=None):
        work = [lambda: function(*args, **(kwargs or {}))]  # run takes it out, so that it is freed before the thread ends
        if real_start_joinable:
            self.real_join = real_start_joinable(lambda: self.run(work)).join
        else:
            real_start(self.run, (work,))
        runnable.append(self.register())
        return self

    def run(self, work):
        self.resume()
        if real_sentinel:
            self.real_join = real_sentinel().acquire
            self.real_join()
        try:
            work.pop()()
        except SystemExit:
            pass
        except BaseException:
            sys.excepthook(*sys.exc_info())
        self._set_done()
        del threads[self.ident]
        pollers.discard(self)
        exiting.append(self.real_join)
        hand_over()

    def resume(self):
        self.baton.acquire()
        while exiting:
            exiting.pop()()

    def wake(self):
        if self.blocked:
            self.blocked, self.alarm = False, None
            runnable.append(self)

    def join(self, timeout=None):
        if self.alive.acquire(True, -1 if timeout is None else timeout):
            self.alive.release()

    def is_done(self):
        return self.done

    def _set_done(self):
        if not self.done and self.alive.locked():
            self.alive.release()
        self.done = True


def start_joinable_thread(function, handle=None, daemon=True):
    thread = handle or Thread()
    thread.daemon = daemon
    return thread.start(function)


def start_new_thread(function, args, kwargs=None):
    thread = Thread()
    thread.daemon = True
    return thread.start(function, args, kwargs).ident


def join_all():
    while thread := next((t for t in threads.values() if not t.daemon and not t.done), None):
        thread.join()


class Lock:
    def __init__(self):
        self._held, self._waiters = False, []

    def acquire(self, blocking=True, timeout=-1):
        if len(threads) > 1:
            spend(1)
        if self._waiters and not self._held:  # or a loop around the lock would starve them
            give_way()
        if self._held and blocking:
            deadline = after(None if timeout == -1 else timeout)
            self._waiters.append(current)
            while self._held and now < deadline:
                block(deadline, polls=now < polling_until)
            self._waiters.remove(current)
        was_free, self._held = not self._held, True
        return was_free

    def release(self):
        if not self._held:
            raise RuntimeError("release unlocked lock")
        self._held = False
        if self._waiters:
            self._waiters[0].wake()

    def locked(self):
        return self._held

    def __exit__(self, *exception):
        self.release()

    __enter__, _at_fork_reinit = acquire, __init__


class RLock(Lock):
    _owner, _depth = None, 0

    def acquire(self, blocking=True, timeout=-1):
        if self._owner is not current and not Lock.acquire(self, blocking, timeout):
            return False
        self._owner, self._depth = current, self._depth + 1
        return True

    def release(self):
        if self._owner is not current:
            raise RuntimeError("cannot release un-acquired lock")
        self._depth -= 1
        if not self._depth:
            self._release_save()

    def _is_owned(self):
        return self._owner is current

    def _recursion_count(self):
        return self._depth if self._is_owned() else 0

    def _release_save(self):
        depth, self._owner, self._depth = self._depth, None, 0
        Lock.release(self)
        return depth

    def _acquire_restore(self, depth):
        self.acquire()
        self._depth = depth

    __enter__ = acquire


def replace_threads():
    global current
    current = main_thread = Thread().register()
    _thread.LockType, _thread.RLock = Lock, RLock
    replace(_thread, allocate_lock=Lock, start_new_thread=start_new_thread, start_new=start_new_thread)
    replace(_thread, get_ident=lambda: current.ident, get_native_id=lambda: current.ident)
    replace(_thread, _set_sentinel=lambda: current.alive)  # before 3.13
    replace(_thread, _ThreadHandle=Thread, start_joinable_thread=start_joinable_thread, _shutdown=join_all)
    replace(_thread, _make_thread_handle=threads.get, _get_main_thread_ident=lambda: main_thread.ident)
    replace(os, cpu_count=lambda: 8, process_cpu_count=lambda: 8)  # the default size of thread pools depends on it


# Time


def monotonic_ns():
    global now
    spend(1)
    now += MICROSECOND
    return now


def time_ns():
    return monotonic_ns() + epoch


def clock_gettime_ns(clock):
    return time_ns() if clock == time.CLOCK_REALTIME else monotonic_ns()


def sleep(seconds):
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    spend(1 if seconds else EMPTY_POLL)
    if seconds:
        block(after(seconds))
    else:
        give_way()


def replace_time():
    def of_now(convert):
        return lambda seconds=None: convert(time.time() if seconds is None else seconds)

    clocks = dict.fromkeys(["monotonic", "perf_counter", "process_time", "thread_time"], monotonic_ns)
    for name, clock in dict(clocks, time=time_ns, clock_gettime=clock_gettime_ns).items():
        replace(time, **{name + "_ns": clock, name: lambda *args, clock=clock: clock(*args) / SECOND})
    asctime, strftime = time.asctime, time.strftime
    replace(time, sleep=sleep, gmtime=of_now(time.gmtime), localtime=of_now(time.localtime), ctime=of_now(time.ctime))
    replace(time, asctime=lambda t=None: asctime(t or time.localtime()))
    replace(time, strftime=lambda layout, t=None: strftime(layout, t or time.localtime()))
    replace(_signal, pause=block)

    # Extensions such as pydantic need the C types of datetime. Those are immutable, except through the garbage collector.
    (date,), (datetime,) = gc.get_referents(vars(_datetime.date)), gc.get_referents(vars(_datetime.datetime))
    date["today"] = classmethod(lambda cls: cls.fromtimestamp(time.time()))
    datetime["now"] = classmethod(lambda cls, tz=None: cls.fromtimestamp(time.time(), tz))
    datetime["utcnow"] = classmethod(lambda cls: cls.now(_datetime.timezone.utc).replace(tzinfo=None))


# Randomness


class Random(_random.Random):
    def seed(self, n=None):
        super().seed(entropy.getrandbits(128) if n is None else n)


def urandom(size, flags=0):
    return entropy.getrandbits(8 * size).to_bytes(size, "little")


def seeded_hash(self):
    """Replaces a hash by address, so that the seed decides the order of a set."""
    try:
        return self._seeded_hash
    except AttributeError:
        self._seeded_hash = entropy.getrandbits(60)
        return self._seeded_hash


def replace_randomness():
    pid = 2 + entropy.getrandbits(22)
    replace(os, urandom=urandom, getrandom=urandom, getpid=lambda: pid)
    _random.Random = Random


# Standard streams


def await_input(fd):
    watch(lambda: real_select([fd], [], [], 0)[0], None if os.get_blocking(fd) else 0)


def read(fd, size):
    await_input(fd)
    return real_read(fd, size)


def select_files(readers, writers, errors, timeout=None):
    def ready():
        found = real_select(readers, writers, errors, 0)
        return any(found) and found

    return watch(ready, timeout) or ([], [], [])


class Poll:
    def __init__(self):
        self._real = real = real_poll()
        self.register, self.modify, self.unregister = real.register, real.modify, real.unregister

    def poll(self, timeout=None):
        return watch(lambda: self._real.poll(0), None if timeout is None or timeout < 0 else timeout / 1000)


class Pipe(io.FileIO):
    read, readall = io.RawIOBase.read, io.RawIOBase.readall  # these call readinto

    def readinto(self, buffer):
        await_input(self.fileno())
        return super().readinto(buffer)


class BufferedPipe(io.BufferedReader):
    """Makes a second reader wait for a Lock, as the one inside BufferedReader would stop the whole process."""

    def __init__(self, raw):
        super().__init__(raw)
        self._lock = Lock()

    def _locked(method):
        def call(self, *args):
            with self._lock:
                return method(self, *args)

        return call

    peek, read, read1, readinto, readline = map(
        _locked, map(vars(io.BufferedReader).get, ["peek", "read", "read1", "readinto", "readline"])
    )


def open_file(file, mode="r", buffering=-1, encoding=None, errors=None, newline=None, closefd=True, opener=None):
    if file in (streams := ("/dev/stdin", "/dev/stdout", "/dev/stderr")):
        file = os.dup(streams.index(file))
    if not (isinstance(file, int) and "r" in mode and stat.S_ISFIFO(real_fstat(file).st_mode)):
        return real_open(file, mode, buffering, encoding, errors, newline, closefd, opener)
    raw = Pipe(file, closefd=closefd)
    if "b" in mode:
        return BufferedPipe(raw) if buffering else raw
    text = io.TextIOWrapper(BufferedPipe(raw), encoding, errors, newline)
    text.mode = mode
    return text


def fstat(fd):
    """Passes standard output and error off as devices, since asyncio's connect_write_pipe refuses files."""
    status = real_fstat(fd)
    if stat.S_ISREG(status.st_mode) and any(os.path.samestat(status, real_fstat(output)) for output in (1, 2)):
        return os.stat(os.devnull)
    return status


def replace_streams():
    replace(os, read=read, fstat=fstat)
    replace(io, open=open_file)
    replace(builtins, open=open_file)
    replace(select, select=select_files, poll=Poll)
    for name in "epoll", "kqueue", "devpoll":  # module selectors falls back to poll
        vars(select).pop(name, None)
    sys.stdin = sys.__stdin__ = open_file(0, "r", -1, sys.stdin.encoding, sys.stdin.errors, "\n", closefd=False)


# What cannot be controlled

REFUSED_EVENTS = {
    **dict.fromkeys(["os.exec", "os.fork", "os.posix_spawn", "os.system", "subprocess.Popen"], "child processes"),
    **dict.fromkeys(["socket.bind", "socket.connect", "socket.sendto"], "sockets"),
}


def refuse(what, error=PermissionError):
    message = f"distsim cannot simulate {what}"
    print(message, file=sys.stderr)  # the program may swallow the exception
    raise error(message)


def audit(event, args):
    if event in REFUSED_EVENTS:
        refuse(f"{REFUSED_EVENTS[event]} ({event})")


# The library


def patch_tasks(tasks):
    def as_completed(awaitables, **options):  # the original starts coroutines in the order of their addresses
        shuffled = sorted(dict.fromkeys(awaitables), key=lambda _: entropy.random())
        return original([tasks.ensure_future(a) for a in shuffled], **options)

    original, tasks.as_completed = tasks.as_completed, as_completed


PATCHES = {
    "asyncio.futures": lambda m: setattr(m.Future, "__hash__", seeded_hash),
    "asyncio.tasks": patch_tasks,
    "concurrent.futures._base": lambda m: setattr(m.Future, "__hash__", seeded_hash),
    "multiprocessing.process": lambda m: replace(m.BaseProcess, start=lambda: refuse("child processes (multiprocessing)")),
    "threading": lambda m: setattr(m.Thread, "__hash__", seeded_hash),
    "uuid": lambda m: setattr(m, "_node", 0x020000000001),  # under Maelstrom too all nodes have one network address
}


class Patcher:
    """An import hook that applies PATCHES to the modules that the program loads."""

    @staticmethod
    def find_spec(name, path=None, target=None):
        spec = PathFinder.find_spec(name, path) if name in PATCHES or name in ("gevent", "uvloop") else None
        if spec is None:
            return None
        execute = spec.loader.exec_module

        def exec_module(module):
            if name not in PATCHES:
                refuse(f"the event loop of {name}; use that of asyncio", ImportError)
            execute(module)
            PATCHES[name](module)

        spec.loader.exec_module = exec_module
        return spec


def replace(module, **functions):
    """Replaces those functions that a module has. Like the built-in ones, they do not become methods in a class."""
    for name, function in functions.items():
        if hasattr(module, name):
            setattr(module, name, function if isinstance(function, type) else function.__call__)


def run_script(path):
    """Runs a file as the interpreter would, and leaves the preamble out of its traceback."""
    script = sys.modules["__main__"] = type(sys)("__main__")
    script.__file__, script.__builtins__ = path, builtins
    sys.path.insert(0, os.path.dirname(os.path.realpath(path)))
    try:
        with real_open(path, "rb") as file:
            code = compile(file.read(), path, "exec")
        exec(code, vars(script))
    except Exception as error:
        error.__traceback__ = error.__traceback__.tb_next
        sys.excepthook(type(error), error, error.__traceback__)
        sys.exit(1)


def main():
    """Runs the script sys.argv[0]. The interpreter must be started with -S, as site may import anything."""
    gc.disable()
    begin_turn()
    replace_threads()
    replace_time()
    replace_randomness()
    replace_streams()
    replace(_signal, alarm=lambda *args: refuse("signals (alarm)"), setitimer=lambda *args: refuse("signals (setitimer)"))
    sys.modules.update(_asyncio=None, _queue=None, _uuid=None)  # the library has versions of these in Python
    sys.meta_path.insert(0, Patcher)
    sys.addaudithook(audit)
    faulthandler.register(_signal.SIGVTALRM, 2, chain=True)  # the simulator asks a process that hangs to log its stacks and end
    site.main()
    run_script(sys.argv[0])
