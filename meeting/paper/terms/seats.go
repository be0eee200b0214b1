package terms

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// awardTerms rewords a built-in English text about seats for an award, which
// has no seats to fill. It leaves placeholders alone.
var awardTerms = strings.NewReplacer(
	"{seats}", "{seats}", "Seats", "Awards", "seat", "award",
	"filled in order", "given in order", "unfilled", "unallocated", "Unfilled", "Unallocated", "vacant", "unallocated",
)

// UseAwardTermsUnlessElection replaces election terms in text with award terms,
// so that "2 seats unfilled" becomes "2 awards unallocated". It returns text
// unchanged for an election, and in Vietnamese. Pass only the program's own
// text, because words that the user typed would be replaced too.
func (w *Writer) UseAwardTermsUnlessElection(e *meeting.Election, text string) string {
	if (e != nil && e.Office != meeting.Award) || w.Lang() != lang.English {
		return text
	}
	if e.IsChoice() {
		return choiceTerms.Replace(text)
	}
	return awardTerms.Replace(text)
}

// PhraseForElectionOrAward returns the customisable phrase with the given key,
// filled in from pairs of placeholder names and values. For an award or a choice, the
// standard text is reworded so that it does not mention seats. Custom text is
// kept.
func (w *Writer) PhraseForElectionOrAward(e *meeting.Election, key string, pairs ...any) string {
	if w.HasCustomPhrase(key) {
		return w.Phrase(key, pairs...)
	}
	if own, ok := choicePhrases[key]; ok && e.IsChoice() {
		return w.FillTemplate(w.StyleForDecisions().Localise(own), pairs...)
	}
	return w.FillTemplate(w.UseAwardTermsUnlessElection(e, w.StandardTemplate(key)), pairs...)
}

// FormatSeatCount formats the number of seats under the rule r, or says that
// there is no limit.
func (w *Writer) FormatSeatCount(r tally.Rule) string {
	if r.Quota > 0 {
		return w.FormatCount(r.Quota)
	}
	return w.localise(lang.Text{"không hạn chế", "no limit"})
}

// FormatSeats returns a phrase such as "3 seats" for the number n. It says "3
// awards" unless the vote r is an election.
func (w *Writer) FormatSeats(r *meeting.Round, n int) string {
	if w.IsElection(r) {
		return w.localise(lang.Text{"%s vị trí", "%s seat(s)"}, w.FormatCount(n))
	}
	if w.M.Election(r.Election).IsChoice() {
		return w.localise(lang.Text{"%s phương án", "%s option(s)"}, w.FormatCount(n))
	}
	return w.localise(lang.Text{"%s chỉ tiêu", "%s award(s)"}, w.FormatCount(n))
}

// TieBreakLabels names each way in which a tied candidate can win a seat.
var TieBreakLabels = map[meeting.Way]lang.Text{
	meeting.HigherScore: {"lấy điểm cao hơn", "higher score"},
	meeting.Lot:         {"bốc thăm", "drawn by lot"},
	meeting.ChairWay:    {"theo kết luận của chủ tọa", "decided by the Chair"},
	meeting.HeadsWay:    {"người đứng đầu và cấp phó quyết định", "decided by the officers"},
	meeting.ChairVote:   {"theo phiếu của chủ tọa", "by the Chair's vote"},
}
