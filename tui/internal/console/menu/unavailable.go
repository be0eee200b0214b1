package menu

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// commonCommands lists the commands that a search always finds, under the way to reach
// them. A way that is empty means that any open meeting has the commands.
var commonCommands = []struct {
	way   lang.Text
	names []lang.Text
}{
	{text.MenuNeedsStartScreen, []lang.Text{text.HomeAdd, text.HomePage, text.DeleteName, text.BookSwitch}},
	{text.MenuNeedsPlanned, []lang.Text{text.MeetingOpen, text.WriteUpName}},
	{text.MenuNeedsClosing, []lang.Text{text.SignName}},
	{text.MenuNeedsElection, []lang.Text{text.Nominate, text.NominationsClose, text.RoundOpen, text.TitleEdit}},
	{text.MenuNeedsCandidate, []lang.Text{text.NomineeWithdraw, text.NominationsReopen}},
	{text.MenuNeedsMotion, []lang.Text{text.AmendmentOpen, text.MotionLeave, text.PollDemand}},
	{text.MenuNeedsCount, []lang.Text{text.PaperSpoil, text.PaperBack, text.RecountBegin, text.Declare}},
	{text.MenuNeedsResult, []lang.Text{text.SettleName, text.RoundVoid}},
	{text.MenuNeedsSpeech, []lang.Text{text.SpeechEnd, text.SpeechPause}},
	{text.MenuNeedsAbsentee, []lang.Text{text.MarkPresent}},
	{text.MenuNeedsMember, []lang.Text{text.MarkLeft}},
	{text.MenuNeedsAction, []lang.Text{text.DirectiveFinish}},
	{names: []lang.Text{
		text.InfoName, text.CloseMeetingName, text.UndoName, text.HistoryOpen, text.RehearseName, text.AfterName,
		text.ItemInsert, text.SkipOrPostpone, text.ConfidentialName, text.SpeechAdd,
		text.UnitAdd, text.GuestAdd, text.MarkOther, text.HoldingsName, text.MotionOpen, text.TitleAdd,
		text.ItemNote, text.DecisionAdd, text.DirectiveAdd, text.SpellingName,
		text.CorrectThis, text.ReopenMeeting, text.ClearRehearsal, text.ClockWasWrong,
		text.ProjectorChoose, text.RoomCover, text.SceneBreak,
		text.ExportName, text.HouseStyleName,
	}},
}

// unavailableActions returns a disabled action for each of the common commands. The menu
// lists it in a search if it has no real command of that name. m is the open meeting, or nil.
func unavailableActions(m *meeting.Meeting) (actions []ui.Action) {
	for _, group := range commonCommands {
		way := group.way
		if m == nil {
			way = text.MenuNeedsMeeting
		}
		if way == (lang.Text{}) {
			continue
		}
		reason := ui.FixedReason(lang.Errorf(nil, way))
		isAtAnyStage := way == text.MenuNeedsStartScreen || way == text.MenuNeedsPlanned || way == text.MenuNeedsClosing
		canEditActions := m != nil && m.Finishing() && way == text.MenuNeedsAction
		if m != nil && m.Phase() == meeting.Ended && !isAtAnyStage && !canEditActions { // the way to it is closed too
			reason = ui.FixedReason(meeting.ErrAdjourned)
		}
		for _, name := range group.names {
			actions = append(actions, ui.Action{Name: name, SearchOnly: true, DisabledReason: reason})
		}
	}
	return actions
}
