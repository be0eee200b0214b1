// Package paper composes the documents of a meeting: the minutes, ballot papers,
// tellers' reports, agendas and so on.
//
// Each builder, such as [Minutes] or [Ballots], turns a meeting into one or more
// [Document] values, which are independent of any file format. [Kinds] lists all
// the builders. Functions such as [DecisionText] and [RuleWords] return single
// sentences, so that the screens can use the same wording.
//
// The minutes are built from entries: the secretary's own text, and passages
// generated from the record, which she can reword, omit and move. An editor reads
// them with [Entries], and turns her changes into an event with [Edit].
//
// The minutes are either concise or the full record. One writer produces both, with
// the same entry keys, so the secretary's text and order apply to both.
//
// This package decides each document's wording and its file name,
// Document.File. Package data/export renders a Document as DOCX, PDF or another
// format, and adds the file extension.
//
// The package decides no facts: it asks the meeting who won, which seats are
// vacant and which agenda item an event belongs to.
//
// Inside the package, a writer builds one document. Its methods that start with
// "write" append to the body, and the others return text. Sentences that an
// organisation may reword come from package phrase. Calls name their
// placeholders in Vietnamese, and these names also match their English
// equivalents. style.go formats numbers, times and Vietnamese dates, and
// [meeting.Locale.Date] formats English dates.
//
// The package does no I/O and reads no clock. Of this module, it may import only
// meeting and the packages below it.
package paper
