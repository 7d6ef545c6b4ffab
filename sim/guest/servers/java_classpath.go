package servers

import (
	"archive/zip"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"distsim/internal/guests/mounts"
)

// A classPath is that of a Java program.
type classPath struct {
	text        string
	mounts      []string
	entries     []string // jars and folders of classes, by their paths in the node
	leadingJars int      // the entries before the first folder; an archive can have no others

	classes    map[string]bool // such as java/lang/String
	archivable []string        // those of the leading jars
}

// startDir is where relative mounts begin.
var startDir, _ = os.Getwd()

var classPaths sync.Map // its text → func() (*classPath, error)

// openClassPath reads the names of the classes, once for each process.
func openClassPath(text string) (*classPath, error) {
	once, _ := classPaths.LoadOrStore(text, sync.OnceValues(func() (*classPath, error) {
		c := &classPath{text: text, classes: map[string]bool{}}
		for entry := range strings.SplitSeq(text, ":") {
			if entry == "" {
				return nil, fmt.Errorf("the class path %q has an empty entry; list jars and folders, with colons between them", text)
			}
			if err := c.add(strings.TrimSuffix(entry, "/*")); err != nil {
				return nil, err
			}
		}
		return c, nil
	}))
	return once.(func() (*classPath, error))()
}

// add takes a jar, a folder of jars, or a folder of classes.
func (c *classPath) add(entry string) error {
	real, inNode := entry, path.Clean(entry)
	if !filepath.IsAbs(entry) {
		real, inNode = filepath.Join(startDir, entry), mounts.OwnPath(entry)
	}
	info, err := os.Stat(real)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s of the class path does not exist; build it first, and name it by its absolute path or relative to %s", entry, startDir)
	} else if err != nil {
		return err
	}
	c.mounts = append(c.mounts, entry)
	if !info.IsDir() {
		return c.addJar(real, inNode)
	}
	jars, _ := fs.Glob(os.DirFS(real), "*.jar") // the pattern is valid
	if len(jars) == 0 {
		return c.addFolder(real, inNode)
	}
	for _, jar := range jars {
		if err := c.addJar(filepath.Join(real, jar), path.Join(inNode, jar)); err != nil {
			return err
		}
	}
	return nil
}

func (c *classPath) addJar(real, inNode string) error {
	jar, err := zip.OpenReader(real)
	if err != nil {
		return fmt.Errorf("cannot read %s as a jar: %w", real, err)
	}
	defer jar.Close()
	leading := c.leadingJars == len(c.entries)
	if leading {
		c.leadingJars++
	}
	c.entries = append(c.entries, inNode)
	for _, f := range jar.File {
		name, isClass := strings.CutSuffix(f.Name, ".class")
		if !isClass || strings.Contains(name, "-") { // META-INF, module-info and package-info
			continue
		}
		c.classes[name] = true
		if leading {
			c.archivable = append(c.archivable, name)
		}
	}
	return nil
}

func (c *classPath) addFolder(real, inNode string) error {
	c.entries = append(c.entries, inNode)
	return fs.WalkDir(os.DirFS(real), ".", func(file string, _ fs.DirEntry, err error) error {
		if name, isClass := strings.CutSuffix(file, ".class"); isClass {
			c.classes[name] = true
		}
		return err
	})
}

func (c *classPath) checkMain(main string) error {
	name := strings.ReplaceAll(main, ".", "/")
	if c.classes[name] {
		return nil
	}
	var similar []string
	for class := range c.classes {
		if path.Base(class) == path.Base(name) {
			similar = append(similar, strings.ReplaceAll(class, "/", "."))
		}
	}
	if len(similar) > 0 {
		return fmt.Errorf("the class path %s has no class %q; did you mean %s?", c.text, main, slices.Min(similar))
	}
	return fmt.Errorf("the class path %s has no class %q; give the main class with its package, and add its jar or folder", c.text, main)
}
