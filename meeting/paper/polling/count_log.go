package polling

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// Logs returns the ballot logs (Nhật ký nhập phiếu), one for each round whose
// ballot papers were entered one by one. A log shows every ballot paper, the
// corrections, and the arithmetic of the result.
//
// It has no times, because with few voters the time of entry could identify a
// voter. An open round has no log, which would reveal the result early and show
// the first count to the second teller.
func Logs(m *meeting.Meeting) []document.Document {
	var out []document.Document
	used := prose.FileNamer{}
	for _, r := range m.Rounds {
		if r.State == meeting.Open || len(r.Papers) == 0 {
			continue
		}
		w := newWriter(m)
		subject := w.terms.OfficeOrAwardName(r)
		if !r.IsMotion() && r.Number > 1 {
			subject += " " + w.terms.RoundLabel(r.Number)
		}
		out = append(out,
			w.buildBallotLog(r, used.UniqueName(w.LocaliseFileName(ballotLogFile), subject)))
	}
	return out
}

func (w *writer) buildBallotLog(r *meeting.Round, file string) document.Document {
	w.WriteLabelled(w.Localise(lang.Text{"Thời gian bỏ phiếu", "Date of the ballot"}),
		prose.AsSentence(w.FormatDay(r.Opened)))
	w.WriteField("minutes.tellers", prose.AsSentence(prose.TextOrBlankField(w.JoinNames(w.TellerNames()))))
	w.WriteParagraph(w.votes.RuleSentence(r))
	w.WriteHeading(1, w.Localise(lang.Text{"Các phiếu đã nhập:", "Papers as entered"}))
	w.votes.WriteBallotPaperTable(r)
	if len(r.Corrected) > 0 {
		w.WriteHeading(1, w.Localise(lang.Text{"Phiếu nhập sai đã sửa:", "Entries corrected"}))
		w.votes.WritePaperCorrections(r)
	}
	if r.Second != nil {
		w.WriteHeading(1, w.Localise(lang.Text{"Kiểm lần thứ hai:", "Second count"}))
		w.votes.WriteRecount(r)
	}
	w.WriteHeading(1, w.Localise(lang.Text{"Kết quả:", "Result"}))
	w.votes.WriteBallotLogResult(r)
	w.writeClearedRehearsals()
	w.writeFingerprint()
	d := w.newTellersDocument(file, "names.log", w.terms.VoteName(r))
	d.Letterhead.Number, d.Letterhead.PlaceDate = "", ""
	return d
}

// writeClearedRehearsals writes when each rehearsal with results was removed from the meeting.
func (w *writer) writeClearedRehearsals() {
	for _, cleared := range w.M.ClearedRehearsals() {
		when := w.FormatDateTime(cleared.At)
		if w.M.IsEnteredAfterMeeting() { // the formatter would give the day of the meeting
			when = cleared.At.In(w.M.Info.Locale.Zone()).Format("15:04, 2006-01-02")
		}
		w.WriteParagraph(w.Localise(lang.Text{
			"Một lần tập dượt có %d kết quả đã được xóa khỏi hồ sơ này lúc %s.",
			"A rehearsal with %d result(s) was cleared from this record at %s.",
		}, cleared.Results, when))
	}
}

// writeFingerprint writes the fingerprint of the meeting record from which the
// document was made.
func (w *writer) writeFingerprint() {
	head := w.M.Head()
	w.WritePhrase("log.record", "số", strconv.FormatUint(head.Seq, 10), "mã", head.Hash.Fingerprint())
}

var ballotLogFile = lang.Text{"nhat-ky-nhap-phieu", "ballot-record"}
