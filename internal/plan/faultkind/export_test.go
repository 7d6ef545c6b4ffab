package faultkind

const None = none

var Table = table
