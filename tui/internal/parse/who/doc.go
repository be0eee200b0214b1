// Package who finds listed people and organisations in a typed line. Every box that takes a name uses it.
//
// A typed word stands for a word of a name, for its start, or for the initials of several words, as in
// "Vụ PLQT", "cd su pham" and "C Marsh". Accents are optional, but those that are typed must agree.
//
// A [Directory] holds the names among which a box searches. [Directory.Find] reads a line that is one name,
// [Directory.Split] a list of names, and [Directory.Mentions] names among other words. Each returns a [Match],
// whose [Fit] says how far to trust it. The caller decides which fit is enough to record.
//
// [CutPost] and [Person] divide a title, a name and a post. [CutSponsors] divides a nomination.
package who
