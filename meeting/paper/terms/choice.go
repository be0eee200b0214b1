package terms

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// This file words a choice between options, which has no candidates or seats.

// choiceTerms is like awardTerms, for a choice.
var choiceTerms = strings.NewReplacer(
	"{seats}", "{seats}", "Seats", "To be chosen", "seat", "choice", "unfilled", "open", "Unfilled", "Open",
	"vacant", "open", "candidate", "option", "a candidate", "an option",
	"Nominations were", "The list of options was", "nominations", "options",
)

// ForChoice returns text in the terms of a choice if e is one, and otherwise unchanged. e may be nil.
func ForChoice(e *meeting.Election, text lang.Text) lang.Text {
	if e.IsChoice() {
		text[lang.English] = choiceTerms.Replace(text[lang.English])
	}
	return text
}

// choicePhrases replaces the standard phrases with the same keys.
var choicePhrases = map[string]lang.Text{
	"minutes.nominated":   {"{danh hiệu}: có {số} {loại}:", "Options for {title}:"},
	"minutes.list-closed": {"Hội nghị chốt danh sách gồm {số} {loại}.", "The list of options was closed."},
	"votes.nobody":        {"chưa chọn được phương án nào.", "no option was chosen."},
	"votes.tied": {
		"Có {số} {loại} {bằng phiếu} (cùng được {số phiếu}): {tên}.", "{names} tied with {votes} each.",
	},
	"votes.again-tied": {
		"{cách biểu quyết} lại giữa {số} {loại} {bằng phiếu} ở lần {lần}: {tên}.",
		"{vote} between the {number} {kind} tied in round {round}: {names}.",
	},
	"votes.again-short": {
		"{cách biểu quyết} tiếp giữa {số} {loại} chưa được chọn ở lần {lần}: {tên}.",
		"{vote} between the {number} {kind} not chosen in round {round}: {names}.",
	},
	"votes.seats-left": {"Còn chọn {số chỗ}.", "This left {places} still to choose."},
	"votes.settled-open": {
		"Hội nghị không chọn phương án nào. Lý do: {lý do}.", "The question was left open. Reason: {reason}.",
	},
}

// NoFurtherOption replaces the phrase "votes.settled-open" once a choice of several options has made some.
var NoFurtherOption = lang.Text{
	"Hội nghị không chọn thêm phương án nào. Lý do: {lý do}.", "No further option was chosen. Reason: {reason}.",
}

// ChoiceTexts maps each text of [RuleWords] that mentions seats to its version for a choice.
var ChoiceTexts = map[lang.Text]lang.Text{
	mostVotesForSeats: {"nhiều đồng ý nhất, chọn không quá %s", "the most votes in favour, to choose %s"},
	seatsClause: {
		"; chọn không quá %s phương án theo thứ tự %s từ cao xuống thấp", "; %s to be chosen, in order of %s",
	},
}

// A choiceSpeaker applies [ChoiceTexts].
type choiceSpeaker struct{ lang.Speaker }

func (s choiceSpeaker) T(t lang.Text, args ...any) string {
	if own, ok := ChoiceTexts[t]; ok {
		t = own
	}
	return s.Speaker.T(t, args...)
}

// SpeakerAbout returns l, adapted to e if that is a choice. e may be nil.
func SpeakerAbout(l lang.Speaker, e *meeting.Election) lang.Speaker {
	if e.IsChoice() {
		return choiceSpeaker{l}
	}
	return l
}
