package published

import "testing"

func init() {
	register(Library{
		Name: "psycopg-pool", Set: HeldOut, Bug: "3.1.1", Fixed: "3.1.2",
		test: func(t *testing.T, version string) *system {
			app := python(t, "psycopgpool", version).Node("-m", "app")
			return keyValue(t, keyValuePostgres(), app, app)
		},
	})
}
