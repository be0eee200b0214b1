package minutes

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
)

// Reading implements [thuky/meeting/paper.Reading].
func Reading(m *meeting.Meeting) []document.Document {
	if m.Began().IsZero() {
		return nil
	}
	aloud := modeFor(m.MinutesStyle())
	aloud.forReading = true
	w := newWriterInMode(m, aloud)
	d := w.buildMinutes()
	d.File += w.LocaliseFileName(lang.Text{"-ban-doc", "-to-read"})
	d.Subject = append(d.Subject, w.Localise(lang.Text{"(Bản rút gọn để đọc)", "(shortened for reading aloud)"}))
	d.Signatures, d.Receivers, d.Annexes = nil, nil, nil
	return []document.Document{d}
}

// shortenForReading hides the included reports of s. It also hides the list of a full record,
// which repeats every vote, except where it assigns work.
func (w *writer) shortenForReading(s *Section) {
	for i := range s.Entries {
		e := &s.Entries[i]
		onlyRepeats := e.repeats && !w.concise && w.M.Task(e.Key.DecisionID()) == nil
		e.hidden = e.hidden || e.Key.IsReport() || onlyRepeats
	}
}
