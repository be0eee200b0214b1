package minutes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// writePledgeSigners writes which members have and have not signed the pledge
// for the coming year. It writes nothing unless the given agenda item is the
// one for signing it.
func (w *writer) writePledgeSigners(item meeting.ID) {
	if w.M.Signed() == 0 || w.itemAbout(meeting.Pledging) != item {
		return
	}
	var signed, missing []string
	for _, u := range w.M.Signatories() {
		switch {
		case !u.Signed && (u.Status == meeting.Absent || u.Status == meeting.Excused):
			missing = append(missing, w.Localise(lang.Text{"%s (vắng mặt)", "%s (absent)"}, u.Name))
		case !u.Signed:
			missing = append(missing, u.Name)
		case u.SignedBy == u.Attendee().Called() || u.SignedBy == "":
			signed = append(signed, u.Name)
		default:
			signed = append(signed, w.Localise(lang.Text{"%s (%s ký)", "%s (by %s)"}, u.Name, u.SignedBy))
		}
	}
	text := w.Phrase("minutes.signed",
		"số", w.FormatCount(len(signed)), "tổng số", w.FormatCount(len(signed)+len(missing)),
		"năm", w.M.Info.YearName(w.M.Info.Year+1), "đơn vị", w.JoinNames(signed))
	if len(missing) > 0 {
		text += " " + w.Phrase("minutes.unsigned", "đơn vị", w.JoinNames(missing))
	}
	w.WriteParagraph(text)
}

// writeScoreRanking writes the members' total scores in descending order, if
// the given agenda item is the one that approves them.
func (w *writer) writeScoreRanking(item meeting.ID) {
	ranking := w.M.Ranking()
	if item == "" || w.itemAbout(meeting.Scores) != item || len(ranking) == 0 {
		return
	}
	w.WriteParagraph(w.scoresSentence(len(ranking)))
	var lines, missing []string
	for _, r := range ranking {
		lines = append(lines,
			w.Localise(lang.Text{"Hạng %s: %s, %s điểm", "Rank %s: %s, %s"}, w.awards.FormatRank(r), r.Unit.Name,
				w.awards.FormatPoints(r.Total, true)))
	}
	if !w.concise || w.HasCustomPhrase("minutes.scored") { // the custom phrase introduces the list
		w.WriteList(lines)
	}
	for _, u := range w.M.Units {
		if _, ok := w.M.Total(u.ID); !ok {
			missing = append(missing, u.Name)
		}
	}
	if len(missing) > 0 {
		w.WritePhrase("minutes.unscored", "đơn vị", prose.JoinSemicolons(missing))
	}
}

// scoresSentence returns the sentence that introduces the scores of n members. Scores that the
// members gave themselves are no result, and take the secretary's heading if it can start a sentence.
func (w *writer) scoresSentence(n int) string {
	sentence := w.Phrase("minutes.scored", "số", w.FormatCount(n))
	heading, isOwn := w.M.RankingHeading()
	if !isOwn || w.HasCustomPhrase("minutes.scored") {
		return sentence
	}

	if !strings.HasPrefix(heading, "Điểm ") { // such as "Đơn vị tự chấm"
		heading = "Điểm tự chấm"
	}
	return strings.NewReplacer(
		"Kết quả chấm điểm", heading, "Scores", "Self-assessed scores", "scores", "self-assessed scores",
	).Replace(sentence)
}

// writeRegistrations writes how many registered for the award e. Unless the
// minutes are concise, it also lists those found ineligible, grouped by reason.
func (w *writer) writeRegistrations(e *meeting.Election) {
	w.awards.WriteRegistrationTotals(e)
	if w.concise {
		return
	}
	var lines []string
	for _, r := range w.M.Funnel(e.ID).Reasons {
		var names []string
		for _, x := range r.Struck {
			names = append(names, w.M.RegisteredName(x))
		}
		lines = append(lines, prose.UpperFirst(prose.AsClause(name.Normalize(r.Reason)))+": "+
			prose.JoinSemicolons(names))
	}
	w.WriteList(lines)
}
