package walktest_test

import (
	"fmt"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// vietnameseMeeting returns a planned meeting of the standard type with the given key.
func vietnameseMeeting(key, organisation string) []meeting.Body {
	kind, last := meeting.TemplateOf(key, meeting.Templates()), 0
	setup := kind.For(organisation).Setup(2020, story.StartTime, func() meeting.ID {
		last++
		return meeting.ID(fmt.Sprint("t", last))
	})
	setup.Info.Start, setup.Info.Place = story.StartTime, "Hội trường"
	setup.Units = []meeting.NewUnit{{ID: story.MemberID(1), Name: "Lê Thị Na"}}
	return meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, kind.InitialEvents()...)
}

// setupFieldErrands returns the errands to the rare fields of a meeting's details, agenda and documents.
func setupFieldErrands(t *testing.T) []scenario {
	begun, board, agenda := story.Begun(5, 5), standardMeeting("board", 0), showing(ui.AgendaScreen)
	style := func(s meeting.HouseStyle) []meeting.Body {
		return extended(begun, meeting.HouseStyleSet{HouseStyle: s})
	}
	twoDays := pasting("Day 1", "09:00 Welcome", "- Coffee is served", "10:00 Roof", "Day 2", "09:00 Drains")
	detailed := meeting.ProgrammeSet{
		Items: []meeting.ItemSlot{{Item: story.ItemID(1), Lines: []string{"Có trà"}}},
	}
	outline := storytest.BuildMeeting(t, begun).CurrentOutlinePayload()
	outline.Items[1].Label = "A"
	proposed := extended(begun, meeting.DefaultsMarked{Proposed: []meeting.Default{meeting.DefaultAttachments}})
	staff := story.StaffMeeting(t)
	staff = extended(staff, meeting.ItemBegun{Item: storytest.BuildMeeting(t, staff).Items[0].ID},
		meeting.DecisionMade{ID: "d1", Text: "Mua bàn"}, meeting.Closed{Draft: true})
	offersNotice := func(s *story.Story) { s.Backend.ExtraDocuments = []string{"conclusions"} }

	heldWithAction := extended(standardMeeting("board", 2),
		meeting.ActionGiven{ID: "a1", Text: "Mend the roof"}, meeting.Closed{})
	atHome := func(s *story.Story) { s.Restart(story.StartAtHome, func(o *tui.Options) { o.Lang = lang.English }) }
	retitle := inTurn(atHome, pressing("+", "board", "enter", "f4"),
		func(s *story.Story) { storytest.FocusField(s, "Title") }, pressing("Boat committee", "tab"))

	return []scenario{
		fieldErrand(text.PrepareChair, board, agenda,
			pasting("Chair: Cleo Vane", "Place: The old mill", "1. Welcome", "2. Drains"), pressing("f4")).inEnglish(),
		fieldErrand(text.ItemDay, board, agenda, twoDays, pressing("f4", "home", "ctrl+e")).inEnglish(),
		fieldErrand(text.ItemLines, extended(begun, detailed), showing(ui.AgendaScreen, "home", "ctrl+e")),
		fieldErrand(text.OwnLabels, extended(begun, outline), giving(text.NumberingName)),
		fieldErrand(text.QuorumWhy, begun, giving(text.InfoName), answering(text.NewQuorum, "3/4")),
		fieldErrand(text.ReportsLabel, proposed, giving(text.AttachedName)),
		fieldErrand(text.Terms, style(meeting.HouseStyle{
			Terms: []meeting.Term{{Old: "đơn vị", New: "tổ"}}, Company: meeting.Company{Code: "0101"},
		}), giving(text.HouseStyleName)),
		fieldErrand(text.LetterNumber, begun,
			showing(ui.DecisionsScreen, "ctrl+o"), pressing("Lê Văn Na", "enter", "enter", "left")),
		fieldErrand(text.SignerList, begun, giving(text.SignersName), pressing("right", "tab")),
		fieldErrand(text.Submitter, vietnameseMeeting("hoi-dong", "Hội đồng Thi đua - Khen thưởng Trường Mây"),
			giving(text.ProposalDetailsName)),
		fieldErrand(text.Initials, staff, offersNotice, giving(text.ExportName), choosing(lang.Same("Thông báo"))),
		fieldErrand(text.Follows, heldWithAction, retitle),
		fieldErrand(text.OtherActions, heldWithAction, retitle, pressing("ctrl+u", "tab")),
		fieldErrand(text.NotesContinue, heldWithAction, atHome, openingText("Minutes", "Present: Ada", "It leaks.")),
	}
}

// meetingFieldErrands returns the errands to the rare fields of attendance and votes.
func meetingFieldErrands() []scenario {
	begun, owners := story.Begun(5, 5), storytest.FiveOwners(meeting.Britain, tally.Agree)
	withProxies := extended(story.Committee(5), meeting.QuorumBasisSet{Basis: meeting.WithProxies})
	left := extended(begun, meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Left})
	debate := storytest.OpenMotionBy(meeting.ShowOfHands)
	addProxy := inTurn(giving(text.HoldingsName), pressing("enter"))

	return []scenario{
		fieldErrand(text.CountProxiesLabel, withProxies, giving(text.HeadCountName)),
		fieldErrand(text.KnownTotalLabel, story.Committee(5), giving(text.WeightingName), pressing("left", "tab")),
		fieldErrand(text.LeftLabel, left, showing(ui.AttendanceScreen, "home", "enter"), choosing(text.StayEdit)),
		fieldErrand(text.HoldingPartLabel, owners, addProxy),
		fieldErrand(text.HolderHereLabel, owners, addProxy, answering(text.HolderLabel, "Zed Quill")),
		fieldErrand(text.CeilingSource, begun, pressing(ui.ElectionKey), answering(text.CeilingLabel, "20%")),
		fieldErrand(text.StatedAssent, begun, pressing("f5", "Mua bàn"), answering(text.StatedWord, "+")),
		fieldErrand(text.WhatHappened, begun, pressing("f5", "Mua bàn"),
			answering(text.StatedWord, text.OtherWords[lang.Vietnamese])),
		fieldErrand(text.MotionUntil, debate, showing(ui.VoteScreen, "end", "delete", "down", "down")),
	}
}
