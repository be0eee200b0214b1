package walktest_test

import (
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/phrase"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// peopleErrands returns the errands about who attends and who speaks.
func peopleErrands() []scenario {
	begun, owners := story.Begun(5, 5), storytest.FiveOwners(meeting.Britain, tally.Agree)
	member, guests := showing(ui.AttendanceScreen, "enter"), showing(ui.AttendanceScreen, "right")
	apology := storytest.TypedText(story.ItemID(1), "Apologies were received from Joan Whitby.")
	markRest := showing(ui.AttendanceScreen, "ctrl+a")
	namesakes := story.WithSetup(storytest.FiveOwners(meeting.Britain, tally.Agree)[:3], func(s *meeting.Setup) {
		s.Units[0].Name, s.Units[1].Name = "Ada Reed (Flat 1)", "Ada Reed (Flat 2)"
	})
	mixed := story.WithSetup(story.Created(0), func(s *meeting.Setup) {
		s.Officers[0].Person = meeting.Person{Honorific: text.Comrade, Name: "Lê Thị Na"}
		s.Officers[1].Person = meeting.Person{Honorific: text.Mr, Name: "Đỗ Văn Tí"}
	})

	return []scenario{
		errand("attendance.AskAboutApologies", extended(story.Committee(3), apology), markRest),
		errand("attendance.AskAboutApologies", extended(story.Committee(4), apology), markRest),
		errand("attendance.namesakePicker", namesakes, giving(text.DoorName), pressing("Ada Reed (Flat 1)", "enter")),
		errand("attendance.guestPicker", begun, guests, pressing("ctrl+f")),
		errand("attendance.ProxiesDialog", owners, giving(text.HoldingsName)),
		errand("attendance.excuseForm", begun, member, choosing(text.ExcuseGive)),
		errand("attendance.askIfProxiesCount", story.Committee(2), giving(text.HeadCountName),
			answering(text.CountProxiesLabel, "2"), pressing("f4")),
		errand("attendance.SubstituteForm", begun, member, choosing(text.SubstituteName)),
		errand("attendance.excusePicker", story.Committee(4), showing(ui.AttendanceScreen, "end", "enter"),
			choosing(text.Statuses[meeting.Excused]), pressing("đi họp")),
		errand("attendance.StayForm", begun, member, choosing(text.StayEdit)),
		errand("people.NameListForm", begun, guests, pressing(story.Sign("+")), pasting("Lê Thị Na", "Đỗ Văn Tí")),
		errand("people.NameListPicker", begun, nominating("tab"), pasting("- Lê Văn An", "- Văn phòng Bộ")),
		errand("setup.FormOfAddressPicker", mixed, checking(text.PrepareAddress)),
		errand("speakers.AddressPicker", atItem(meeting.Directing), pressing("f4")),
		errand("speakers.unrecordedSpeechSpeakerPicker", begun, showing(ui.SpeakersScreen), giving(text.LateSpeechAdd),
			pressing("enter", "down", "enter")),
	}
}

// atItem returns a conference whose running item is of the given type.
func atItem(itemType meeting.ItemType) []meeting.Body {
	events := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Items[1].Type = itemType })
	return extended(events, meeting.ItemBegun{Item: story.ItemID(2)})
}

// searchErrands returns the errands that search the rows of a screen, the help or the commands of a dialog.
func searchErrands() []scenario {
	full := fullConference()
	closed := extended(full, meeting.Closed{})
	return []scenario{
		errand("ui.FindRowAction", full, showing(ui.AttendanceScreen, "left", "ctrl+f")),
		errand("attendance.guestActions", closed, showing(ui.AttendanceScreen, "right", "ctrl+f")),
		errand("speakers.Actions", closed, showing(ui.SpeakersScreen, "ctrl+f")),
		errand("nominations.nominateActions", closed, showing(ui.NominationsScreen, "ctrl+f")),
		errand("decisions.actionCommands", full, showing(ui.DecisionsScreen, "left", "ctrl+f")),
		errand("scores.rankingActions", full, showing(ui.ScoresScreen, "ctrl+f")),
		errand("vote.voteSearchDialog", full, showing(ui.VoteScreen, "ctrl+f")),
		errand("dialog.newSearch", full, pressing("f1", "phieu")),
		errand("menu.OfDialog", story.Created(0), openingList("Đơn vị", "Vụ Gió"), pressing("f2")),
	}
}

// consoleErrands returns the errands that run the meeting, and those that follow its close.
func consoleErrands(t *testing.T) []scenario {
	inquorate := extended(story.Nominated(5, 5, 2),
		meeting.UnitsMarked{Units: storytest.MarkPresent(3).Units, Status: meeting.Left})
	prepared := meeting.CeremonyPrepared{
		Heads: &meeting.Heads{Year: 2021, Head: meeting.Person{Name: "Lê Thị Na"}}, Directions: []string{"Gửi hồ sơ"},
	}
	speech := extended(atItem(meeting.Directing), prepared,
		meeting.SpeechQueued{ID: "s1", Speaker: "Lê Thị Na"},
		meeting.SpeechBegun{Speech: "s1"})
	written := extended(story.Begun(5, 5), storytest.TypedText(story.ItemID(1), report))
	unplaced := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Info.Place = "" })
	unscored := story.WithSetup(story.Created(5), func(s *meeting.Setup) {
		s.Items[1].Name, s.Items[1].Type = "Thông qua bảng điểm", meeting.Scores
	})
	staff := story.StaffMeeting(t)
	staff = extended(staff, meeting.ItemBegun{Item: storytest.BuildMeeting(t, staff).Items[0].ID},
		meeting.DecisionMade{ID: "d1", Text: "Mua bàn"}, meeting.Closed{})
	offersNotice := func(s *story.Story) { s.Backend.ExtraDocuments = []string{"conclusions"} }
	ownPhrases := func(s *story.Story) { s.Backend.CustomPhrases = phrase.Set{"minutes.place": "Nơi họp"} }
	nextMeeting := func(s *story.Story) {
		s.Advance(28 * 24 * time.Hour)
		storytest.CreateNext(s, lang.English, s.Now().UTC().Format("15:04 2/1/2006"))
	}

	return []scenario{
		errand("nextstep.noQuorumStep", inquorate, pressing("f4")),
		errand("nextstep.guestsRow", story.Introducing(), mirroring, pressing("f4")),
		errand("nextstep.SkipAction", story.Begun(5, 5), showing(ui.AgendaScreen, "down", story.Sign("-"))),
		errand("projector.textPicker", written, giving(text.RoomShow), choosing(text.ShowText)),
		errand("decisions.PreparedDirectionsForm", speech, pressing("f4")),
		errand("decisions.actionForm", story.Begun(5, 5), pressing("space", "ctrl+d")),
		errand("decisions.AnnounceHeadsDialog", speech, showing(ui.DecisionsScreen, "ctrl+o")),
		errand("writeup.EventTimePicker", storytest.AsWriteUp(story.Begun(5, 5)), showing(ui.AttendanceScreen, "enter"),
			choosing(text.StayEdit)),
		errand("setup.singleDetailForm", extended(unplaced, meeting.Closed{Draft: true}),
			giving(text.ExportName), choosing(text.MissingPlace)),
		errand("minutes.nextMeetingDateForm", story.Committee(5), giving(text.NextDateName)),
		errand("setup.MissingScoresPicker", unscored, checking(text.PrepareScores)),
		errand("setup.NoticeForm", staff, offersNotice, giving(text.ExportName), choosing(lang.Same("Thông báo"))),
		errand("setup.importPhrases", extended(written, meeting.Closed{}), ownPhrases,
			giving(text.PhrasesName)),
		errand("stored.choose", storytest.ClosedPage(), nextMeeting, giving(text.HandOverName)).inEnglish(),
		errand("ui.NewMinutesSentenceForm", storytest.ClosedPage(), nextMeeting,
			pressing("f4", "ctrl+a", "enter", "f4", "f6")).inEnglish(),
	}
}

// mirroring says that the projector mirrors the screen.
func mirroring(s *story.Story) { s.SetUpProjector(text.ProjectorMirror) }

// minutesErrands returns the errands in the editor of the minutes.
func minutesErrands(t *testing.T) []scenario {
	committee, misspelt := story.Committee(5), pressing("Nói về ngiệp vụ.")
	rightClick := func(s *story.Story) {
		at := storytest.PointerAt(s, "leaks")
		at.Button = tea.MouseRight
		s.Send(tea.MouseClickMsg(at))
	}
	secretResult := extended(decidedElection(t), meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true})
	rewritten := extended(committee, twoParagraphs("It leaks."), twoParagraphs("It is dry."))
	table := pasting("| Task | Who | When |", "|---|---|---|", "| Mend the roof | Joan | May |")

	return []scenario{
		errand("editorpane.MenuAt", committee, pressing("It leaks."), rightClick),
		errand("editorpane.pickCorrection", storytest.AtReport(), misspelt, giving(text.SpellingName)),
		errand("spellcheck.addedWordsPicker", storytest.AtReport(), misspelt, giving(text.SpellingName),
			choosing(text.SpellingAdd), giving(text.SpellingRemove)),
		errand("editorpane.saveReplacement", secretResult, searchingMinutes(story.MemberNames[0]),
			pressing("tab", "Vụ Gió", "ctrl+a", "f4")),
		errand("decisions.NewAssignmentForm", committee, pressing("Action: Joan to mend the roof.", "ctrl+d")),
		errand("ui.ConfirmColumns", committee, pressing("space"), table, pressing("up", "ctrl+d")),
		errand("history.restoreMinutesTextDialog", rewritten, pressing("f3", "down", "enter")),
	}
}

// twoParagraphs returns an edit that writes words under each of the first two items.
func twoParagraphs(words string) meeting.MinutesEdited {
	edit, key := storytest.TypedText(story.ItemID(1), words), meeting.TypedTextKey("t2")
	edit.Entries = append(edit.Entries, meeting.EntryEdit{Key: key, EntryWording: edit.Entries[0].EntryWording})
	edit.Orders = append(edit.Orders,
		meeting.SectionOrder{Section: meeting.ItemSection(story.ItemID(2)), Keys: []meeting.EntryKey{key}})
	return edit
}

// searchingMinutes returns an action that searches the minutes for words, and leaves the search open.
func searchingMinutes(words string) action { return showing(ui.MinutesScreen, "ctrl+f", words) }

// correctionErrands returns the errands that correct the record.
func correctionErrands(t *testing.T) []scenario {
	declared := decidedElection(t)
	correctVote := inTurn(showing(ui.VoteScreen), giving(text.CorrectThis))
	oneSeat := inTurn(correctVote, choosing(text.WrongSeats), pressing("ctrl+u", "1", "f4", "f4"))
	skipped := extended(story.Begun(5, 5), meeting.ItemSkipped{Item: story.ItemID(3), Reason: "hết giờ rồi"})
	motion := storytest.Declared(t, countedMotion())

	return []scenario{
		errand("correct.seatsForm", declared, correctVote, choosing(text.WrongSeats)),
		errand("correct.addPaperForm", declared, correctVote, choosing(text.WrongPaper)),
		errand("correct.electionNameForm", declared, correctVote, choosing(text.WrongElectionName)),
		errand("nominations.RuleForm", declared, correctVote, choosing(text.WrongRule)),
		errand("correct.otherNomineePicker", declared, correctVote, choosing(lang.Same(story.MemberNames[0])),
			choosing(text.WrongNominee)),
		errand("correct.save", declared, oneSeat),
		errand("ui.ExplainChangeForm", declared, oneSeat, pressing("Ghi nhầm số chỉ tiêu", "f4"), correctVote,
			choosing(text.WrongReason)),
		errand("correct.addRemark", skipped, searchingMinutes("hết giờ rồi"), pressing("esc"), giving(text.CorrectThis),
			choosing(text.WrongWording)),
		errand("motions.ReenterForm", motion, correctVote, choosing(text.WrongRule)),
		errand("decisions.NewMotionCorrectionForm", motion, correctVote, choosing(text.WrongWording)),
		errand("attendance.StakeForm", motion, correctVote,
			choosing(text.WrongStake.With(text.Measures[meeting.Percentage])), choosing(lang.Same("Owner 1"))),
	}
}
