// Package name treats the words people type: it cleans them at the door, tells whether two names are the same one, finds them
// without diacritics, and puts people in Vietnamese order. It knows nothing of meetings.
package name
