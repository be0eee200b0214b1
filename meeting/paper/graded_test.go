package paper_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
)

func TestConclusions_KeepGradedVotesNameAndSeparateItsGroups(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Elections[0].Name = "Sao Khuê"
		s.Elections[0].Rule.Rule = ballot.DefinitionNamed(graded.Paper).
			ConvertRuleToThisBallotType(lang.Vietnamese, tally.Default(tally.Valid))
	}).CallRoll()
	for _, id := range []meeting.ID{"a", "b"} {
		h.Now(meeting.Nominated{Election: "flag", ID: "n-" + id, Unit: id})
	}
	second := tally.MarkForGradeOrRank(2)
	sealed := meeting.PaperSealed{Round: "r", Marks: tally.Marks{second, second}}
	h.Now(meeting.NomineesGrouped{
		Election: "flag", Group: meeting.NomineeGroup{Name: "Cấp ủy"}, Nominees: []meeting.ID{"n-a"},
	},
		meeting.NominationsClosed{Election: "flag"}, meeting.RoundOpened{ID: "r", Election: "flag"},
		meeting.PapersIssued{Round: "r", Issued: 5}).
		Now(slices.Repeat([]meeting.Body{sealed}, 5)...).Declare(9, 0, "r", "").
		WantMinutes("Sao Khuê").WantNotInMinutes("sao Khuê")
	papertest.WantInOrder(t, paper.KindNamed("conclusions").Build(h.M)[0], "Cấp ủy. ", "Sở A. Các trường hợp khác. ",
		"Sở B.")
}
