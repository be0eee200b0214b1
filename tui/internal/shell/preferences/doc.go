// Package preferences holds the console's language and theme, and saves them for the next start. The
// room view uses the meeting's language instead.
package preferences
