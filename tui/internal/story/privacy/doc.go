// Package privacy holds the stories that test that private notes, confidential
// items and sealed counts reach neither the audience nor a public document. It
// has no code of its own. Package story explains how to write a story.
package privacy
