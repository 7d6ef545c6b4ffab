package guests

// The coverage points of services, which programs in a Go test do not have.
const (
	SetupComplete = "antithesis: setup_complete"
	UsesSDK       = "antithesis: an SDK is loaded" // only with container.Options.NeedsAssertions
	Asserted      = "antithesis: an assertion is evaluated"

	// CommandProbe precedes the name of a test command that has begun. It also begins the property of its exit status.
	CommandProbe = "command: "
)
