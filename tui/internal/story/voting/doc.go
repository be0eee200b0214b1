// Package voting holds the stories that test nominations, motions and
// elections, from opening a vote to counting, declaring and correcting it. It
// has no code of its own. Package story explains how to write a story.
package voting
