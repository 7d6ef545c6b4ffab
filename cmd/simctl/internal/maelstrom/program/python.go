package program

import (
	"fmt"
	"slices"

	"distsim/internal/lazyregexp"
)

var python = script{
	language:    "Python",
	extensions:  []string{".py"},
	shebang:     lazyregexp.New(`^python[\d.]*$`),
	interpreter: "python3",
	probe:       []string{"-S", "-c", "import sys; print(sys.executable); print('Python ' + sys.version.split()[0])"},
	preamble:    "lockstep.py",
	flags:       []string{"-S", "-c", pythonLoader},
	seededEnv:   pythonHashSeed,
	dumps:       true,
}

// pythonLoader imports the preamble, since the interpreter caches the bytecode of a module but not that of a script.
const pythonLoader = `import sys
if sys.version_info < (3, 9): sys.exit('distsim needs Python 3.9 or later; name one in the first line of the script')
sys.path = [sys.argv[1].rpartition('/')[0]] + [folder for folder in sys.path if folder]
setting, sys.dont_write_bytecode = sys.dont_write_bytecode, False
import lockstep
sys.dont_write_bytecode = setting
del sys.path[0], sys.argv[:2], sys.modules['lockstep']
lockstep.main()`

var fixedHashes = lazyregexp.New(`^PYTHONHASHSEED=\d+$`)

// pythonHashSeed makes each process hash strings differently, as under Maelstrom, unless the user has fixed the hashes.
func pythonHashSeed(env []string, seed uint64) []string {
	if slices.ContainsFunc(env, fixedHashes.MatchString) {
		return nil
	}
	return []string{fmt.Sprint("PYTHONHASHSEED=", uint32(seed))}
}
