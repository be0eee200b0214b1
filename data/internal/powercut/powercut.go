// Package powercut records what a program writes to its files, and makes the files that a power cut at any moment could have left of
// that. It is for tests, and knows nothing of this program.
//
// What was not synced may be lost, or may have reached the disk in any part and any order; names of files are lost
// in the same way until their folder is synced. The record comes from strace, so it is what the system was asked
// for, whatever the program and its libraries believe.
package powercut
