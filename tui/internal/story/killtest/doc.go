// Package killtest runs the whole program as a separate process on a
// pseudo-terminal. Its tests kill, disconnect and restart the program, often in
// the middle of a count, and check that nothing is lost.
//
// The package has only tests, which may import any package of the module. On
// Linux, the type terminal drives the process, and countFixture prepares a count.
// On Windows, the type console types bursts of keys into thuky.exe.
package killtest
