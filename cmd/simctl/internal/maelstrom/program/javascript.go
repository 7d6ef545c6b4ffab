package program

import "distsim/internal/lazyregexp"

var javaScript = script{
	language:    "JavaScript",
	extensions:  []string{".js", ".cjs", ".mjs"},
	shebang:     lazyregexp.New(`^node(js)?$`),
	interpreter: "node",
	probe:       []string{"-p", "process.execPath + '\\nNode.js ' + process.versions.node"},
	preamble:    "lockstep.cjs",
	flags:       []string{"--require"},
	env: []string{
		"UV_THREADPOOL_SIZE=1", "UV_USE_IO_URING=0", // so that file requests finish in order
		"NODE_EXTRA_CA_CERTS=", // loading certificates can take longer than the rest of the start
	},
}
