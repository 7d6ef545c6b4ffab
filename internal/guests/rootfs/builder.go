package rootfs

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

// The limits of a tree.
const (
	MaxEntries = 1_000_000
	MaxDepth   = 256

	maxSteps = 64 * MaxEntries // of all paths together, through their symbolic links
)

// The names with which a layer removes one entry of the layers below, and all entries of a directory.
const whiteout, opaque = ".wh.", ".wh..wh..opq"

// A Builder applies layers, as the OCI image specification says.
type Builder struct {
	root  *node
	nodes int64
	steps int
}

// A node is a file of the merged tree. Hard links share one.
type node struct {
	Entry
	children map[string]*node // of a directory
}

// NewBuilder returns one with an empty tree.
func NewBuilder() *Builder {
	b := new(Builder)
	b.root = b.newNode(Entry{Mode: Directory | 0o755})
	return b
}

func (b *Builder) newNode(e Entry) *node {
	b.nodes++
	n := &node{Entry: e}
	n.Number = b.nodes
	if e.Is(Directory) {
		n.children = map[string]*node{}
	}
	return n
}

// Apply puts the list of a layer over the tree. Its whiteouts hide only what lower layers have, wherever they stand.
func (b *Builder) Apply(layer int, list []Entry) error {
	for _, e := range list {
		if err := b.remove(e.Name); err != nil {
			return fmt.Errorf("%.200q %w", e.Name, err)
		}
	}
	for _, e := range list {
		if strings.Contains(e.Name, "/"+whiteout) {
			continue
		}
		e.Layer = int64(layer)
		if err := b.add(e); err != nil {
			return fmt.Errorf("%.200q %w", e.Name, err)
		}
	}
	return nil
}

// remove applies a name if it is a whiteout. It follows no link: the layer may put a directory in its place.
func (b *Builder) remove(name string) error {
	parent, base := path.Split(name)
	hidden, isWhiteout := strings.CutPrefix(base, whiteout)
	if !isWhiteout {
		return nil
	}
	if hidden == "" || hidden == "." || hidden == ".." {
		return errors.New("is a whiteout without a name")
	}
	dir := b.root
	for part := range strings.SplitSeq(parent, "/") {
		if part != "" && dir != nil {
			dir = dir.children[part]
		}
	}
	switch {
	case dir == nil:
	case base == opaque:
		clear(dir.children)
	default:
		delete(dir.children, hidden)
	}
	return nil
}

func (b *Builder) add(e Entry) error {
	if e.Name == "/" {
		return b.root.update(e)
	}
	parent, base := path.Split(e.Name)
	dir, err := b.directory(parent)
	if err != nil {
		return err
	}
	switch old := dir.children[base]; {
	case e.Mode == 0:
		return b.link(dir, base, e.Target)
	case e.Is(Directory) && old != nil && old.Is(Directory):
		return old.update(e)
	}
	dir.children[base] = b.newNode(e)
	return nil
}

// update gives a directory new attributes.
func (n *node) update(e Entry) error {
	if !e.Is(Directory) {
		return errors.New("is the root, but no directory")
	}
	e.Number = n.Number
	n.Entry = e
	return nil
}

func (b *Builder) link(dir *node, name, target string) error {
	parent, base := path.Split(target)
	from, err := b.directory(parent)
	if err != nil {
		return err
	}
	file := from.children[base]
	if file == nil || file.Is(Directory) {
		return fmt.Errorf("is a hard link to %.200q, which is no file of the image", target)
	}
	dir.children[name] = file
	return nil
}

// directory finds one through symbolic links, and makes those that are missing.
func (b *Builder) directory(name string) (*node, error) {
	names, dir, err := follow(b.root, name, b.step)
	switch {
	case err == errCircle:
		return nil, errors.New("lies below a circle of symbolic links")
	case len(names) >= MaxDepth:
		return nil, fmt.Errorf("is more than %d levels deep", MaxDepth)
	}
	return dir, err
}

func (b *Builder) step(dir *node, name string) (child *node, target string, err error) {
	child = dir.children[name]
	if child == nil {
		child = b.newNode(Entry{Mode: Directory | 0o755})
		dir.children[name] = child
	}
	b.steps += 1 + len(child.Target)/8
	switch {
	case b.nodes > 2*MaxEntries || b.steps > maxSteps:
		err = errors.New("exceeds the limit on the directories and links that paths lead through")
	case strings.HasPrefix(name, whiteout) || len(name) > 255:
		err = errors.New("lies below an invalid name")
	case !child.Is(Directory) && !child.Is(Symlink):
		err = errors.New("lies below a file")
	}
	return child, child.Target, err
}

// Index appends the records of the tree to the beginning of an index, and returns its root. It leaves out the folders
// that every node has of its own. The Builder is then used up.
func (b *Builder) Index(beginning []byte) (index []byte, root Entry) {
	for _, own := range []string{"dev", "proc", "sys"} {
		delete(b.root.children, own)
	}
	b.root.countLinks()
	index = b.root.appendRecords(beginning)
	b.root.Name = ""
	return index, b.root.Entry
}

func (n *node) countLinks() {
	for _, child := range n.children {
		child.Links++
		child.countLinks()
	}
}

// appendRecords adds that of a directory after those below it, and enters its place in the node.
func (n *node) appendRecords(index []byte) []byte {
	names := slices.Sorted(maps.Keys(n.children))
	for _, name := range names {
		if child := n.children[name]; child.Is(Directory) {
			index = child.appendRecords(index)
		}
	}
	n.At = int64(len(index))
	for _, name := range names {
		e := n.children[name].Entry
		e.Name = name
		index = Append(index, e)
	}
	n.Size = int64(len(index)) - n.At
	return index
}
