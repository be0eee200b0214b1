// Package prose writes what all documents share: names, times, lists,
// letterheads and signatures.
//
// A [Formatter] formats text for one meeting, a [BlockWriter] adds a body to write
// to, and a [Writer] adds the meeting itself. Each other package embeds a Writer
// in a writer of its own.
//
//   - writer.go, block_writer.go, list.go, typed.go: paragraphs, lists and markup
//   - table.go, mark_table.go: shared columns, and grids of marks
//   - formatter.go, time.go, text.go: numbers, dates, unknown times, punctuation
//   - phrases.go: the sentences that an organisation may reword
//   - person_name.go, member_name.go, office.go, officers.go, noun.go: how people and members are named
//   - meeting_type.go, council.go: what a type of meeting changes
//   - letterhead.go, file_name.go: the top of a document, and its file
//   - signature.go, signers.go: one signature, and who signs
//   - presenter.go, agenda_item.go: sentences about an agenda item
//
// [Formatter.Localise] applies an organisation's terms to templates, never to their
// arguments. In the report of a vote, it applies only those that name the meeting or a
// person's role, so that no term can change an outcome.
package prose
