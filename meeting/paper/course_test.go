package paper

import (
	"testing"

	"thuky/meeting"
)

// TestAnItemIsToldInItsOrder: a note stands where it was made among the speeches, but before what was decided, which it leads to.
func TestAnItemIsToldInItsOrder(t *testing.T) {
	h := newHall(t).open().at(8, 10, meeting.ItemBegun{Item: "talk"})
	speak := func(min int, unit meeting.ID, id meeting.ID) {
		h.at(8, min, meeting.SpeechQueued{NewSpeech: meeting.NewSpeech{ID: id, Unit: unit, Speaker: h.m.Unit(unit).Name}}, meeting.SpeechBegun{Speech: id}).
			at(8, min+2, meeting.SpeechEnded{Speech: id})
	}
	speak(11, "a", "s1")
	h.at(8, 14, meeting.ItemNoted{Item: "talk", Note: "Chủ trì trả lời"})
	speak(15, "b", "s2")
	h.says("Sở A", "Chủ trì trả lời.", "Sở B")
	h.at(8, 20, meeting.ItemNoted{Item: "talk", Note: "Chủ trì trả lời từng ý kiến"}).says("Sở A", "Chủ trì trả lời từng ý kiến.", "Sở B")

	h.at(8, 21, meeting.ItemBegun{Item: "rest"}).hands(8, 22, "r1", "Thông qua quy chế", 5, 0)
	h.at(8, 25, meeting.ItemNoted{Item: "rest", Note: "Thư ký trình bày dự thảo quy chế"}).says("Thư ký trình bày", "“Thông qua quy chế”")
}

// TestAnActionStandsWhereItWasAgreedOn, and not below the election that came after it.
func TestAnActionStandsWhereItWasAgreedOn(t *testing.T) {
	h := club(t).at(19, 25, meeting.UnitsMarked{Units: []meeting.ID{"k", "l", "a", "b", "m"}, Status: meeting.Present}).
		at(19, 30, meeting.ItemBegun{Item: "other"}).
		at(19, 31, meeting.DirectiveGiven{NewDirective: meeting.NewDirective{ID: "d1", Text: "Book the hall", Owner: "Member A"}}).
		at(19, 32, meeting.Nominated{Title: "chair", NewNominee: meeting.NewNominee{ID: "n1", Unit: "b"}}, meeting.NominationsClosed{Title: "chair"}).
		at(19, 33, meeting.RoundOpened{ID: "r1", Title: "chair"}, meeting.ConsensusAsked{Round: "r1", Agreed: true}).declare(19, 34, "r1", "").
		at(19, 35, meeting.DirectiveGiven{NewDirective: meeting.NewDirective{ID: "d2", By: "Member B", Text: "Tell the bank", Owner: "Member L"}})
	h.says("Any other business", "Book the hall (Member A)", "### Election of Chair", "Tell the bank")
}

// English minutes have every item that was begun, and every office, though nothing came of it.
func TestNothingIsMissingFromEnglishMinutes(t *testing.T) {
	club(t).at(19, 30, meeting.ItemBegun{Item: "accounts"}, meeting.ItemBegun{Item: "elections"}).
		at(19, 35, meeting.Nominated{Title: "committee", NewNominee: meeting.NewNominee{ID: "na", Unit: "a"}},
			meeting.Nominated{Title: "committee", NewNominee: meeting.NewNominee{ID: "nb", Unit: "b"}},
			meeting.NomineeRuled{Title: "committee", Nominee: "nb", Standing: meeting.Withdrawn, Reason: "Moving away"},
			meeting.NominationsClosed{Title: "committee"}).
		never("Not filled").at(19, 40, meeting.Closed{}).
		says("4. Accounts", "Taken at 7.30 pm.", "5. Elections", "Not filled: Chair (nobody stood)", "(no election was completed).").
		says("(withdrawn: Moving away).").never("candidate stood")
}
