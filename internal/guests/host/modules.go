package host

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"

	"distsim/internal/guests/modules"
	"distsim/internal/guests/system/wire"
)

// The size of an answer, and of each part of a file in it.
const answerSize, partSize = len(wire.Mailbox{}.Answer), wire.MaxData / 2

func (n *node) tellModules() {
	if tree := n.spec.Modules; tree != nil {
		n.tell(&wire.Message{Kind: wire.Modules, Name: tree.Tested})
	}
}

// modulesEffect reports whether it has answered an effect. What a test has read enters the trace hash.
func (n *node) modulesEffect(m *wire.Message) bool {
	tree := n.spec.Modules
	p, ok := n.process.(supplier)
	if tree == nil || !ok || m.N < 0 {
		return false
	}
	var answer []byte
	var err error
	switch m.Kind {
	case wire.ModuleName:
		answer, err = describeModuleFile(tree, m.Name)
	case wire.ModuleList:
		answer, err = listModuleFolder(tree, m.Name, m.N)
	case wire.ModuleRead:
		answer, err = readModuleFile(tree, m.Name, m.N)
	default:
		return false
	}
	if err != nil {
		n.abort("cannot read its module: " + err.Error())
		return true
	}
	n.kernel.Digest(checksum(answer))
	p.Supply(answer)
	return true
}

func describeModuleFile(tree *modules.Tree, name string) ([]byte, error) {
	f, err := tree.Stat(name)
	if f == nil {
		return nil, err
	}
	return wire.Append(nil, wire.NewModuleFile(f.Name, f.Mode, f.Size, f.Target)), nil
}

func listModuleFolder(tree *modules.Tree, name string, from int64) (answer []byte, err error) {
	files, err := tree.List(name)
	for _, f := range files[min(from, int64(len(files))):] {
		longer := wire.Append(answer, wire.NewModuleFile(f.Name, f.Mode, f.Size, f.Target))
		if len(longer) > answerSize {
			break
		}
		answer = longer
	}
	return answer, err
}

func readModuleFile(tree *modules.Tree, name string, from int64) (answer []byte, err error) {
	const eacces = 13
	f, err := os.Open(tree.Real(name))
	if errors.Is(err, fs.ErrPermission) {
		return wire.Append(nil, &wire.Message{Kind: wire.Content, Errno: eacces}), nil
	}
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.NewSectionReader(f, from, int64(answerSize-partSize)))
	for part := range slices.Chunk(data, partSize) {
		answer = wire.Append(answer, &wire.Message{Kind: wire.Content, Data: part})
	}
	return answer, err
}
