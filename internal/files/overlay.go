package files

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// WriteOverlay writes sources into dir, and returns the argument of go build -overlay that puts them in the place
// of the originals. They are named by their paths below root, or by absolute ones if root is "".
func WriteOverlay(root, dir string, sources map[string][]byte) (string, error) {
	replace := map[string]string{}
	for i, name := range slices.Sorted(maps.Keys(sources)) {
		copied := filepath.Join(dir, fmt.Sprintf("%d-%s", i, filepath.Base(name)))
		replace[filepath.Join(root, name)] = copied
		if err := os.WriteFile(copied, sources[name], 0o666); err != nil {
			return "", err
		}
	}
	data, _ := json.Marshal(map[string]any{"Replace": replace}) // strings cannot fail
	overlay := filepath.Join(dir, "overlay.json")
	return overlay, os.WriteFile(overlay, data, 0o666)
}
