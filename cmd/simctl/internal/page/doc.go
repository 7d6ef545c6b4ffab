// Package page has the browser tests of the HTML report, which [distsim/internal/report/page] writes. They are here
// so that users of the library do not download the modules that they need.
package page
