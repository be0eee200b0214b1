// Package paper composes the documents of a meeting: the minutes, ballot papers,
// tellers' reports, agendas and so on.
//
// Each builder, such as [Minutes] or [Ballots], turns a meeting into one or more
// [Document] values, which are independent of any file format. [Kinds] lists all
// the builders. Functions such as [votes.DecisionText] and [terms.RuleWords] return single
// sentences, so that the screens can use the same wording.
//
// The minutes are built from entries: the secretary's own text, and passages
// generated from the record, which she can reword, omit and move. An editor
// reads them with [MinutesSections], and turns her changes into an event with
// [DiffMinutes].
//
// The minutes have one of two styles. Concise minutes give outcomes, and the full
// record gives every step and time. One writer produces both, with the same entry
// keys, so the secretary's text and order apply to both. "Short minutes" are not a
// third style, but a layout of either: for a simple Vietnamese meeting, they
// normally gather the decisions and actions at the end.
//
// Comments use these terms:
//
//   - A passage is the text of one [minutes.Entry].
//   - An action is a task that the meeting assigned, a [meeting.Action].
//   - The tellers count the votes, and sign a tellers' report.
//   - A combined ballot paper carries several votes, which are counted separately.
//   - A vote is weighted if members have different numbers of votes. Each voter
//     then has a numbered voting card, and an open count of the cards is a poll.
//   - A meeting is written up if it is entered after it was held. Only the times
//     that the secretary typed are then known.
//
// This package decides each document's wording and its file name,
// Document.File. Package data/export renders a Document as DOCX, PDF or another
// format, and adds the file extension.
//
// The package decides no facts: it asks the meeting who won, which seats are
// vacant and which agenda item an event belongs to.
//
// A type of document is one row in table.go and one builder. The builders are in
// these packages, each of which imports only those below it:
//
//   - minutes: minutes, entries and their edits, conclusions, extracts
//   - notices: notice, agenda, attendance sheet, name plates
//   - awards: proposal, register, scores, pledge
//   - polling: ballot papers, tellers' reports, registration
//   - votes: the report of one vote
//   - attendance: turnout, proxies, presence at a vote
//   - terms: the names of a vote, its candidates and its rule
//   - prose: names, times, lists, letterheads, signatures
//   - document: the format-independent document
//
// In them, a writer builds one document. Its methods that start with "write"
// append to the body, and the others return text. Sentences that an
// organisation may reword come from package phrase. Calls name their
// placeholders in Vietnamese, and these names also match their English
// equivalents.
//
// The package does no I/O and reads no clock. Of this module, it may import only
// meeting and the packages below it.
//
// List ballot papers only through Meeting.PapersToPublish, which hides the voters.
// Format a percentage only through tally.ShareOf, which knows its threshold. A
// sentence that mentions a time also needs a wording without one, for a write-up. One
// writer generates concise minutes and the full record, with the same key for each fact.
//
// Signed minutes print the text that [Sign] stored. Only later formal corrections, changes
// to the letterhead and the certification of an extract are written afresh.
package paper
