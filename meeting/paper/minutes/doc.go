// Package minutes builds the minutes, and the documents that are drawn from
// them.
//
// The minutes are sections of entries. A writer generates the entries from the
// record, applies the secretary's order and wording, and prints the result. Both
// styles of minutes use the same entry keys.
//
//   - minutes.go, writer.go, style.go, parts.go: the whole, and its modes
//   - attendance*.go, quorum.go, chairs.go, tellers.go: who attended
//   - item*.go, presenter.go, speech.go, nomination.go, vacancy.go, vote.go,
//     awards.go: an agenda item
//   - decision*.go, action*.go, directions.go: decisions and actions
//   - next_date.go, corrections.go, attachments.go, signatures.go, annex.go: the
//     end
//   - entry*.go, passage.go: entries, their types, and the secretary's edits
//   - conclusions.go, confidential.go, delegates.go, extract.go, news.go,
//     reading.go, resolution.go: one other document each
package minutes
