package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper/document"
)

// This file finds the parts of signed documents that are still written afresh.

// CorrectionsAfter returns the entries that the minutes of m have for all but its first n
// formal corrections. They include the heading if there was none before. followers has the
// keys of the entries below them.
func CorrectionsAfter(m *meeting.Meeting, n int) (entries []Entry, followers []meeting.EntryKey) {
	m = m.Public()
	before := *m
	before.FormalCorrections = m.FormalCorrections[:n]
	earlier := newMinutesWriter(&before, m.MinutesStyle()).buildSections()
	for _, s := range newMinutesWriter(m, m.MinutesStyle()).buildSections() {
		for _, e := range s.Entries {
			if _, old := FindEntry(earlier, e.Key); old == nil || (old.hidden && !e.hidden) {
				entries, followers = append(entries, e), nil
			} else {
				followers = append(followers, e.Key)
			}
		}
	}
	return entries, followers
}

// CutCertification splits the body of an extract into the copied text and its certification.
func CutCertification(body []document.Block) (copied, certification []document.Block) {
	for i, b := range slices.Backward(body) {
		if document.RunsText(document.RunsOf(b)) == extractSeparator {
			return body[:i], body[i:]
		}
	}
	return body, nil
}

// RenewAnnexReferences rewrites, in place, the lines by which the annexes of d, the minutes of m,
// cite their number.
func RenewAnnexReferences(m *meeting.Meeting, d document.Document) {
	w := newWriter(m)
	line := w.CaptureBlocks(func() { w.WriteCentredItalic(w.attachedToLine("Biên bản", d.Letterhead)) })
	for _, annex := range d.Annexes {
		for i, b := range annex.Body[:min(2, len(annex.Body))] { // it may follow a title
			if p, _ := b.(document.Paragraph); p.Center && strings.HasPrefix(document.RunsText(p.Runs), "(Kèm theo") {
				annex.Body[i] = line[0]
			}
		}
	}
}
