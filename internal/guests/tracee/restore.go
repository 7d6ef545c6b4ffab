//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"bytes"
	"encoding/gob"

	"golang.org/x/sys/unix"
)

// Restore gives a machine without processes those of a snapshot. The files that they map must not have changed. After an
// error it has none again.
func (m *Machine) Restore(saved []byte) error {
	err := m.try(func() {
		var all snapshot
		size := As[uint64](saved[len(saved)-8:])
		m.must("decoding a snapshot", gob.NewDecoder(bytes.NewReader(saved[size:])).Decode(&all))
		for _, r := range all.Shared {
			m.store(r.At, saved[r.Off:][:r.Size])
		}
		for i := range all.Processes {
			p := &all.Processes[i]
			r := restorer{thread: m.spawn(p.Threads[0].ID), pages: saved}
			r.process(p)
		}
	})
	if err != nil {
		m.KillAll()
		m.free(allShared)
	}
	return err
}

// A restorer builds one process through its first thread.
type restorer struct {
	*thread
	pages  []byte
	opened string
}

func (r *restorer) process(p *savedProcess) {
	r.pin()
	if p.TrapsCPUID {
		r.mustInject(unix.SYS_ARCH_PRCTL, args{SetCPUID, 0})
	}
	r.mustInject(unix.SYS_MMAP, args{PageAt, PageSize, readWrite, unix.MAP_SHARED | unix.MAP_FIXED, SharedFD})
	r.write(StubData, BytesOf(new(Ticks())))
	r.mustInject(unix.SYS_SETITIMER, args{unix.ITIMER_VIRTUAL, StubData})
	for i := range p.Areas {
		r.area(&p.Areas[i])
	}
	r.open(p.Opened)
	r.p.actions = p.Actions
	for signal, action := range p.Actions {
		if action != (sigaction{}) {
			r.write(StubData, BytesOf(&action))
			r.mustInject(unix.SYS_RT_SIGACTION, args{uint64(signal), StubData, 0, 8})
		}
	}
	for _, t := range p.Threads[1:] {
		r.check(unix.SYS_CLONE, r.call(Call{Number: unix.SYS_CLONE, Args: args{OfThreads}, Child: int64(t.ID)}))
	}
	for _, t := range p.Threads {
		r.m.threads[t.ID].restore(t)
	}
	r.write(StubData, p.Data)
}

// OfThreads are the flags of a clone that makes a thread.
const OfThreads = unix.CLONE_VM | unix.CLONE_FS | unix.CLONE_FILES | unix.CLONE_SIGHAND | unix.CLONE_THREAD

// open puts a file at openedFD, or for "" none.
func (r *restorer) open(path string) {
	if path == r.opened {
		return
	}
	if r.opened != "" {
		r.mustInject(unix.SYS_CLOSE, args{openedFD})
	}
	if r.opened = path; path != "" {
		r.write(StubData, []byte(path+"\x00"))
		r.mustInject(unix.SYS_OPEN, args{StubData, unix.O_RDONLY})
	}
}

func (r *restorer) area(a *area) {
	flags, fd := uint64(unix.MAP_PRIVATE), uint64(SharedFD)
	switch {
	case a.Shared && a.ReadOnly:
		flags, fd = unix.MAP_SHARED, ReadOnlyFD
	case a.Shared:
		flags = unix.MAP_SHARED
	case a.GrowsDown:
		flags |= unix.MAP_ANON | unix.MAP_GROWSDOWN
	case a.Path == "":
		flags |= unix.MAP_ANON
	case a.Path != sharedName:
		r.open(a.Path)
		fd = openedFD
	}
	size, prot := a.To-a.From, a.Prot
	if len(a.Runs) > 0 {
		prot |= readWrite
	}
	r.mustInject(unix.SYS_MMAP, args{a.From, size, prot, flags | unix.MAP_FIXED | unix.MAP_NORESERVE, fd, a.Off})
	for _, run := range a.Runs {
		if r.write(run.At, r.pages[run.Off:][:run.Size]) != int(run.Size) {
			r.m.Fail(ErrLostPage)
		}
	}
	if prot != a.Prot {
		r.mustInject(unix.SYS_MPROTECT, args{a.From, size, a.Prot})
	}
	if a.WipesOnFork {
		r.mustInject(unix.SYS_MADVISE, args{a.From, size, unix.MADV_WIPEONFORK})
	}
}

func (t *thread) restore(saved savedThread) {
	const onStack, disabled = 1, 2 // in the flags of a stack_t
	if stack := saved.Stack; stack[1]&disabled == 0 {
		stack[1] &^= onStack
		t.write(StubData, BytesOf(&stack))
		t.mustInject(unix.SYS_SIGALTSTACK, args{StubData})
	}
	t.vectors(unix.PTRACE_SETREGSET, saved.Vectors)
	t.moved = true
}
