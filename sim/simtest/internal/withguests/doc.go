// Package withguests tests simtest, the analysis and the reports with real guests. It is a package of its own because
// its test binary is compiled a second time, as the guest.
package withguests
