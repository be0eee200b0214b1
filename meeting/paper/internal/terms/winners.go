package terms

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/internal/prose"
)

// WinnersResultPhrase returns the words that say what the named winners of r
// have won, without their names, such as "was elected".
func (w *Writer) WinnersResultPhrase(r *meeting.Round, winners []string) string {
	if text := w.VietnameseAwardRecommendationPhrase(r, winners); text != "" {
		return text
	}
	n, noun := len(winners), w.WinnersNoun(r, winners)
	var text string
	subject := w.OfficeOrAwardName(r)
	switch {
	case !w.IsElection(r):
		text = w.Phrase("votes.result", "danh hiệu", w.AwardAsObject("votes.result", subject),
			"số", w.FormatCount(n), "loại", noun)
	case w.MayElectCommittee(w.M.Title(r.Title)) && !w.HasCustomPhrase("votes.result-office"):
		text = "bầu " + subject
		if seats := w.M.Title(r.Title).Rule.Quota; n < seats { // the winners are not the whole group
			text += " được " + w.FormatCount(n) + " " + w.Localise(noun)
		} else if n > 1 {
			text += " gồm " + w.FormatCount(n) + " " + w.Localise(noun)
		}
	default:
		text = w.Phrase("votes.result-office", "số", w.FormatCount(n), "loại", noun, "chức vụ", subject)
	}
	switch {
	case w.IsVietnamese():
		return text
	case n == 1:
		return "was " + text
	}
	return "were " + text
}

// MayElectCommittee reports whether, in a Vietnamese document, the name of the
// election t may be that of a committee as well as of a post. The winners are
// then not said to "hold" it.
func (w *Writer) MayElectCommittee(t *meeting.Title) bool {
	if w.Settings.Persons {
		return w.IsVietnamese() && t.Rule.Quota != 1
	}
	return w.IsVietnamese() && t.Office != meeting.HeadOffice
}

// WinnersSentence returns the sentence that names the winners of the vote r,
// such as "Member A was elected."
func (w *Writer) WinnersSentence(r *meeting.Round, names []string) string {
	if s := w.EnglishAwardRecommendationSentence(r, names, ""); s != "" {
		return s
	}
	return w.WinnersAnnouncementSentence(w.WinnersResultPhrase(r, names), w.WinnersForSentence(r, names))
}

// WinnersForSentence returns the names of the winners of the vote r as a sentence gives them.
func (w *Writer) WinnersForSentence(r *meeting.Round, names []string) []string {
	if noun := w.WinnersNoun(r, names); noun == prose.IndividualsNoun || noun == prose.ComradesNoun {
		return w.PeopleForSentence(names)
	}
	return w.NamesForSentence(names)
}

// WinnersAnnouncementSentence joins the winners' names and a result, such as
// "was elected", into a sentence: "Ann was elected."
func (w *Writer) WinnersAnnouncementSentence(result string, names []string) string {
	winners := w.JoinNames(w.NamesForSentence(names))
	if w.IsVietnamese() {
		return prose.UpperFirst(result) + ": " + winners + "."
	}
	if strings.Contains(winners, ";") { // a complex list reads better at the end
		return w.Phrase("votes.concluded-order", "kết quả", result, "tên", winners)
	}
	return prose.UpperFirst(w.Phrase("votes.concluded", "kết quả", result, "tên", winners))
}

// NoWinnerSentence returns a sentence stating that r elected or chose nobody.
// The result is not capitalised.
func (w *Writer) NoWinnerSentence(r *meeting.Round) string {
	if w.IsElection(r) {
		return w.Phrase("votes.nobody-office", "chức vụ", w.OfficeOrAwardName(r))
	}
	return w.Phrase("votes.nobody", "loại", w.CandidateNounForVote(r), "mục đích", w.VotePurpose(r))
}

// WinnersNoun returns the word that describes the winners of the vote r, such
// as "individuals" or "collectives". For example, it returns "individuals" if
// both kinds competed but only individuals won. Each string in winners is a
// name, optionally followed by a vote count in brackets.
func (w *Writer) WinnersNoun(r *meeting.Round, winners []string) lang.Text {
	noun := w.CandidateNounForVote(r)
	if noun != prose.MixedNoun && noun != prose.NeutralNoun {
		return noun
	}
	won := *w.M.Title(r.Title)
	won.Nominees = slices.DeleteFunc(slices.Clone(won.Nominees), func(n *meeting.Nominee) bool {
		nominee := w.M.NomineeName(n)
		isNominee := func(s string) bool { return s == nominee || strings.HasPrefix(s, nominee+" (") }
		return !slices.ContainsFunc(winners, isNominee)
	})
	if len(won.Nominees) != len(winners) || len(winners) == 0 {
		return noun
	}
	return w.NomineeNoun(&won)
}
