package published

import "testing"

func init() {
	register(Library{
		Name: "pgx", Set: HeldOut, Bug: "v4.6.0", Fixed: "v4.7.0",
		test: func(t *testing.T, version string) *system {
			app := goProgram(t, "pgx", "github.com/jackc/pgx/v4", version).Node()
			return keyValue(t, keyValuePostgres(), app, app)
		},
	})
}
