package main

import "os" //simlint:allow os not needed here, and no mistake either

func main() { os.Exit(0) }
