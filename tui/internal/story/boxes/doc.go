// Package boxes has the stories about the lines that a box reads: names, results and majorities. Most
// type the rows of a table in testdata into the real box, and check what is stored.
package boxes
