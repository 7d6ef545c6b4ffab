// Package labrpc has the name by which simctl recognizes a course lab.
package labrpc
