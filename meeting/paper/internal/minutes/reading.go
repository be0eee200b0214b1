package minutes

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
)

// Reading returns the minutes shortened for reading aloud: the number present,
// the text, the decisions and the actions. Lists of names, times, speeches,
// rules and tables appear only in the full minutes, which are the ones that are
// signed. It returns nil before the meeting begins.
func Reading(m *meeting.Meeting) []document.Document {
	if m.Began().IsZero() {
		return nil
	}
	aloud := modeFor(m.MinutesStyle())
	aloud.forReading = true
	w := newWriterInMode(m, aloud)
	d := w.buildMinutes()
	d.File += w.Localise(lang.Text{"-ban-doc", "-to-read"})
	d.Subject = append(d.Subject, w.Localise(lang.Text{"(Bản rút gọn để đọc)", "(shortened for reading aloud)"}))
	d.Signatures, d.Receivers, d.Annexes = nil, nil, nil
	return []document.Document{d}
}

// speechCountEntry returns an entry that says only how many speeches were made,
// for minutes that are read aloud. It has the position of the first speech.
func (w *writer) speechCountEntry(speeches []*meeting.Speech) Entry {
	text := w.Localise(lang.Text{"Có %s ý kiến phát biểu.", "There were %s contributions."},
		w.FormatCount(len(speeches)))
	first := speeches[0]
	return w.newMinutesEntry(meeting.SpeechKey(first.ID),
		entrySource{placement: placeAsSummary, at: speechStartTime(first)},
		func() { w.WriteParagraph(text) })
}
