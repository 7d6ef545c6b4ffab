package cli

import (
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"distsim/internal/guests/bootcache"
	"distsim/internal/guests/oci"
)

// cacheDocument is what `cache --json` prints.
type cacheDocument struct {
	Version int    `json:"version"`
	Folder  string `json:"folder"`
	Size    int64  `json:"size"`  // in bytes
	Limit   int64  `json:"limit"` // 0: the cache is off
	Freed   int64  `json:"freed"` // by --clear, of images too

	ImagesFolder string `json:"images_folder"`
	ImagesSize   int64  `json:"images_size"`
}

func (a *app) cache() *cobra.Command {
	var asJSON, clears bool
	cmd := &cobra.Command{
		Use:   "cache",
		Short: "Show or clear the caches of boots and of container images",
		Long: `Show the folder and the size of the cache of boots, which spares tests of native programs
what earlier runs have computed. It changes only the cost of a run, so you can clear it
at any time. It has the memory of your programs, and only you can read it.

SIM_CHECKPOINTS=8GiB sets its limit, and SIM_CHECKPOINTS=off turns it off.
Unpacked container images have a folder of their own, which is cleared too.

Exit status: 0 success, 2 error.`,
		Example: `  simctl cache
  simctl cache --clear`,
		Args: maximumArgs(0),
		RunE: func(*cobra.Command, []string) error {
			d, err := describeCache(clears)
			switch {
			case err != nil:
				return err
			case asJSON:
				return a.out.json(d)
			}
			a.printCache(d, clears)
			return nil
		},
	}
	cmd.Flags().BoolVar(&clears, "clear", false, "remove all of it")
	cmd.Flags().BoolVar(&asJSON, "json", false, "print one JSON document")
	return cmd
}

func describeCache(clears bool) (d cacheDocument, err error) {
	d.Version = 1
	if d.Limit, err = bootcache.ParseLimit(os.Getenv(bootcache.Env)); err != nil {
		return d, err
	}
	if d.Folder, err = bootcache.Location(); err == nil {
		d.ImagesFolder, err = oci.Location()
	}
	if err != nil {
		return d, fmt.Errorf("there is no cache folder (%w); set XDG_CACHE_HOME", err)
	}
	cache := bootcache.Cache{Dir: d.Folder}
	d.Size, d.ImagesSize = cache.Size(), oci.Size(d.ImagesFolder)
	if !clears {
		return d, nil
	}
	if err := cache.Clear(); err != nil {
		return d, fmt.Errorf("cannot clear the cache: %w", err)
	}
	oci.Clear(d.ImagesFolder)
	inUse := oci.Size(d.ImagesFolder)
	d.Freed = d.Size + d.ImagesSize - inUse
	d.Size, d.ImagesSize = 0, inUse
	return d, nil
}

func (a *app) printCache(d cacheDocument, cleared bool) {
	mib := func(bytes int64) string { return fmt.Sprintf("%d MiB", (bytes+1<<20-1)>>20) }
	size, limit := mib(d.Size), mib(d.Limit)
	if cleared {
		size += ", after removing " + mib(d.Freed)
	}
	if d.Limit == 0 {
		limit = "off, by " + bootcache.Env
	}
	a.out.printf("folder  %s\nsize    %s\nlimit   %s\n", d.Folder, size, limit)
	if d.ImagesSize > 0 {
		a.out.printf("images  %s in %s\n", mib(d.ImagesSize), d.ImagesFolder)
	}
}
