package terms

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/paper/internal/prose"
)

// WinnersResultPhrase returns the words that say what the named winners of r
// have won, without their names, such as "was elected".
func (w *Writer) WinnersResultPhrase(r *meeting.Round, winners []string) string {
	if text := w.VietnameseAwardRecommendationPhrase(r, winners); text != "" {
		return text
	}
	n, noun := len(winners), w.WinnersNoun(r, winners)
	award := w.AwardNameForPhrase("votes.result", w.OfficeOrAwardName(r))
	text := w.Phrase("votes.result", "danh hiệu", award, "số", w.FormatCount(n), "loại", noun)
	switch office := w.OfficeOrAwardName(r); {
	case !w.IsElection(r):
	case w.ShouldSayElectedToCommittee(office) && !w.HasCustomPhrase("votes.result-office"):
		text = w.Localise(lang.Text{"bầu %s %s vào %s", "elected %s %s to %s"}, w.FormatCount(n), noun, office)
	default:
		text = w.Phrase("votes.result-office", "số", w.FormatCount(n), "loại", noun,
			"chức vụ", w.ElectedRoleName(office))
	}
	switch {
	case w.IsVietnamese():
		return text
	case n == 1:
		return "was " + text
	}
	return "were " + text
}

// ShouldSayElectedToCommittee reports whether the minutes should say "elected into
// the committee" ("bầu vào") instead of "elected as members of the committee".
// It is true in Vietnamese minutes if office names a committee, except at a
// congress.
func (w *Writer) ShouldSayElectedToCommittee(office string) bool {
	return w.IsVietnamese() && !w.MeetingType.IsCongress && committeePattern().MatchString(office)
}

// ElectedRoleName returns, in Vietnamese, what the winner of an election
// becomes. This is usually the office itself. If office names a committee, the
// result is the Vietnamese for "member of" followed by that name.
func (w *Writer) ElectedRoleName(office string) string {
	switch {
	case !committeePattern().MatchString(office):
		return LowercaseDelegateTitle(office)
	case w.MeetingType.IsCongress:
		return "ủy viên " + office
	}
	return "thành viên " + office
}

// LowercaseDelegateTitle returns the Vietnamese name of an elected position,
// for use in the middle of a sentence. It changes "Đại biểu" (delegate) to
// lower case, because that is a common noun.
func LowercaseDelegateTitle(office string) string {
	return strings.Replace(office, "Đại biểu ", "đại biểu ", 1)
}

var committeePattern = lazy.Regexp(`^(?:Ban|[UỦ][yỷ] ban|Hội đồng|Đoàn|Tổ) `)

// WinnersSentence returns the sentence that names the winners of the vote r,
// such as "Member A was elected."
func (w *Writer) WinnersSentence(r *meeting.Round, names []string) string {
	if s := w.EnglishAwardRecommendationSentence(r, names, ""); s != "" {
		return s
	}
	return w.WinnersAnnouncementSentence(w.WinnersResultPhrase(r, names), names)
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
