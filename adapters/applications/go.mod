module distsim/adapters/applications

go 1.27.0
