// Package saving writes one change at a time in the background, and deals with those that fail. A change
// that reported an error may have been stored after all, so it remembers those until the record shows.
package saving
