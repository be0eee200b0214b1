package walktest_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
	"thuky/meeting/tally/ranked"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// countedElection returns a ballot for two seats, of which every paper has been entered.
func countedElection() []meeting.Body {
	return story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "aa-", "a-a")
}

// decidedElection returns [countedElection] with its result declared.
func decidedElection(t *testing.T) []meeting.Body { return storytest.Declared(t, countedElection()) }

// countedMotion returns a meeting of owners that has counted the hands on a motion.
func countedMotion() []meeting.Body {
	return storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.ShowOfHands, false),
		storytest.ForAndAgainst(2, 1))
}

// submitted returns the event that submits a motion for the second item of the conference.
func submitted(id meeting.ID, question string) meeting.Body {
	motion := meeting.Submission{ID: id, Question: question, Rule: meeting.MotionRule()}
	return meeting.MotionSubmitted{Item: story.ItemID(2), Submission: motion}
}

// inVote returns an action that opens the selected vote, and then presses keys.
func inVote(keys ...string) action { return inTurn(showing(ui.VoteScreen, "enter"), pressing(keys...)) }

// motionErrands returns the errands that submit, put and decide motions.
func motionErrands() []scenario {
	business := atItem(meeting.Other)
	waiting := extended(business, submitted("m1", "Mua bàn"), submitted("m2", "Mua ghế"))
	open := func(events []meeting.Body, question string) []meeting.Body {
		return extended(events, meeting.RoundOpened{ID: "m1", Question: question, Rule: story.HandsRule()})
	}
	counted := extended(story.Committee(0)[:2], meeting.AttendanceCounted{Present: 4})
	tooMany := showing(ui.VoteScreen, "end", "enter", "enter", "5 0 0", "f4")
	weighted := storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.ShowOfHands, false),
		meeting.PollDemanded{Round: "r1"})
	submit := showing(ui.AgendaScreen, "ctrl+o")

	return []scenario{
		errand("motions.submitMotionForm", business, submit),
		errand("motions.submissionDialog", waiting, submit),
		errand("motions.PutSubmission", waiting, pressing("f4")),
		errand("motions.resultForm", open(business, "Mua bàn"), showing(ui.VoteScreen, "end", "enter", "enter")),
		errand("motions.resultPicker", business, pressing("f5", "Mua bàn", "f6")),
		errand("motions.DivideActions", open(business, "Thống nhất:\n1. Mua bàn\n2. Mua ghế"),
			giving(text.MotionDivide)),
		errand("motions.namedVoteForm", open(business, "Mua bàn"), giving(text.NamedVote)),
		errand("motions.AskBeforeClosing", open(business, "Mua bàn"), pressing("f8")),
		errand("motions.withMajorityAnswer", countedMotion(), inVote("enter", "f7")),
		errand("motions.withElectionMajorityAnswer", countedElection(), inVote("ctrl+r", "enter", "f7")),
		errand("motions.winnersAndResultForm", business, pressing(ui.ElectionKey, "Tổ trưởng", ui.MotionKey)),
		errand("people.arrivalsForm", open(story.Begun(5, 4), "Mua bàn"), tooMany),
		errand("people.headCountForm", open(counted, "That it be mended"), tooMany),
		errand("vote.pollTotalsForm", weighted, inVote("ctrl+k")),
		errand("vote.conflictOfInterestVotesForm", weighted, inVote("ctrl+k", "60 20 0", "f4", "esc", "ctrl+u")),
	}
}

// nominating returns an action that types a member's name as a nominee, and then presses keys.
func nominating(keys ...string) action {
	return inTurn(showing(ui.NominationsScreen, story.Sign("+"), "thanh tra"), pressing(keys...))
}

// nominationErrands returns the errands that change an election before its vote.
func nominationErrands() []scenario {
	open := storytest.OpenNominations(2)
	grading := story.WithSetup(storytest.OpenNominations(2), func(s *meeting.Setup) {
		s.Elections = s.Elections[:1]
		useGrades(&s.Elections[0].Rule)
	})

	return []scenario{
		errand("nominations.editAction", open, showing(ui.NominationsScreen, "ctrl+e")),
		errand("nominations.editSponsors", open, nominating("enter", "tab")),
		errand("nominations.addScreenShortcuts", open, nominating("enter", story.Sign("-"))),
		errand("nominations.postponeForm", storytest.CommitteeElection(2), (*story.Story).PostponeElection),
		errand("nominations.nomineeGroupForm", grading, showing(ui.NominationsScreen), giving(text.NomineeGroupSet)),
	}
}

// useGrades makes r give each candidate one of three grades.
func useGrades(r *meeting.Rule) {
	r.Paper, r.Both, r.Quota, r.Marks = graded.Paper, tally.BothName, 0, 0
	r.Options = tally.MustEncodeObject(graded.Options{Levels: []string{"Tốt", "Khá", "Kém"}})
}

// countErrands returns the errands that count and declare an election.
func countErrands() []scenario {
	opened := meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}
	issued := func(change func(*meeting.Rule)) []meeting.Body {
		events := story.WithSetup(story.Nominated(5, 5, 3), func(s *meeting.Setup) {
			s.Elections = s.Elections[:1]
			change(&s.Elections[0].Rule)
		})
		return extended(events, opened, meeting.PapersIssued{Round: "r1", Issued: 5})
	}
	ranks := issued(func(r *meeting.Rule) {
		r.Paper, r.Quota, r.Marks, r.Base = ranked.Paper, 1, 0, tally.Valid
	})
	amounts := issued(func(r *meeting.Rule) { r.Paper, r.Marks = tally.Cumulative, 0 })
	rivals := extended(story.WithRule(func(r *meeting.Rule) {
		r.Method, r.Quota, r.Marks, r.Base = meeting.ShowOfHands, 2, 2, tally.Cast
	}), opened)
	cards := storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.SecretPapers, true))
	cardTotals := storytest.OwnersWithWholeProxy(storytest.RoofMotion(meeting.SecretTotals, true))
	issueCards := inVote("enter", "f4")
	recounted := inVote("ctrl+k", "Tess", "f4", "3\n1 2\n1 2\n1 2\n1 3\n", "enter", "enter")
	atTellersDevice := func(s *story.Story) {
		*s = *storytest.StartDevice(s.T, s.Backend, s.Clock, meeting.TellerSeat)
	}

	return []scenario{
		errand("vote.AnnounceLater", countedElection(), inVote("ctrl+r", "enter", "f6")),
		errand("vote.declareUnbalancedForm", extended(countedElection(), meeting.PapersIssued{Round: "r1", Issued: 6}),
			inVote("ctrl+r", "enter")),
		errand("vote.editBallotPaperLine", story.Counting(5, 5, 3, "ad-"), inVote("pgup", "space")),
		errand("vote.differencePicker", countedElection(), recounted),
		errand("vote.differencePicker", countedElection(), recounted, pressing("down", "enter")),
		errand("vote.Actions", countedElection(), atTellersDevice, pressing("enter")),
		errand("vote.drawnLotForm", ranks, inVote("3\n3\n1 2\n2 1\n", "enter", "enter", "ctrl+r", "enter")),
		errand("vote.assignGradesForm", issued(useGrades),
			inVote("111\n111\n111\n111\n111\n", "enter", "enter", "space")),
		errand("vote.totalsForm", issued(func(r *meeting.Rule) { r.Method = meeting.SecretTotals }), inVote("enter")),
		errand("vote.weightedTotalsForm", cardTotals, issueCards, pressing("enter")),
		errand("vote.votesPerCandidateForm", amounts, inVote("space")),
		errand("vote.recordRivalHands", rivals, inVote("enter", "3", "tab", "2", "tab", "1", "f4")),
		errand("vote.editCardNumberOrVotesAction", cards, issueCards, pressing("=")),
		errand("vote.enterIdenticalPapersForm", cards, issueCards, pressing("ctrl+a")),
	}
}
