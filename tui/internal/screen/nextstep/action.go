package nextstep

import (
	"slices"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/speakers"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// Keys are the keys that run the next step on every screen. The second is for
// keyboards whose function keys need a modifier.
var Keys = []string{"f4", "ctrl+b"}

// Action returns the action that performs due, as far as it can without the
// user's input. Its name describes the step. While winners are being read out,
// it reveals the next one instead. at is the number of the current screen.
func Action(c *ui.Context, due meeting.Due, at int, voting *vote.Screen) ui.Action {
	if name := nextName(c); name != nil {
		return ui.Action{Keys: Keys, Name: capital(name.Name), Do: name.Do}
	}
	words, do := duty(c, due, at, voting)
	return ui.Action{Keys: Keys, Name: words, Do: do}
}

// IsReadingOut reports whether some winners of the result in the room view have
// not been revealed yet.
func IsReadingOut(c *ui.Context) bool { return nextName(c) != nil }

// nextName has the hall see the next of them; nil where there is none.
func nextName(c *ui.Context) *ui.Action {
	r := c.Meeting.Round(c.RoomChoice.Scene.ID)
	if r == nil || vote.WinnersShown(c, r) == 0 || c.RoomChoice.VisibleScene(c.Meeting) != (roomview.Scene{Kind: roomview.Result, ID: r.ID}) {
		return nil
	}
	if next := vote.ReadOutActions(c, r)[0]; slices.Contains(next.Keys, "enter") {
		return &next
	}
	return nil
}

func capital(w lang.Text) lang.Text {
	for l := range w {
		w[l] = text.Capitalise(w[l])
	}
	return w
}

// early is how long before its hour nobody opens a meeting but by mistake.
const early = 6 * time.Hour

// duty is what each duty is called, and what its key does. Where that is done on a screen of its own, the key first goes there.
func duty(c *ui.Context, due meeting.Due, at int, voting *vote.Screen) (lang.Text, func() request.Request) {
	build := func(form func() dialog.Dialog) func() request.Request {
		return func() request.Request { return ui.BuildDialog(form) }
	}
	say := func(body meeting.Body, then ...request.Request) func() request.Request {
		return func() request.Request { return ui.Record{Body: body, Then: request.Batch(then)} }
	}
	officer := func(r meeting.Role) func() request.Request {
		return build(func() dialog.Dialog { return attendance.NewOfficerForm(c, r) })
	}
	switch due.Duty {
	case meeting.SetUp:
		return text.DueSetUp[due.Topic], setUp(c, due.Topic)
	case meeting.NamePlace:
		return text.DuePlace, build(func() dialog.Dialog { return setup.PlaceForm(c) })
	case meeting.NameChair:
		return text.DueChair, officer(meeting.Chair)
	case meeting.NameSecretary:
		return text.DueSecretary, officer(meeting.Secretary)
	case meeting.NameTellers:
		if due.Another {
			return text.DueMoreTellers, officer(meeting.Teller)
		}
		return text.DueTellers, officer(meeting.HeadTeller)
	case meeting.NameAddressee:
		return text.DueAddressee, build(func() dialog.Dialog { return setup.AddresseeForm(c) })
	case meeting.NameCredentials:
		return text.DueCredentials, officer(meeting.Credentials)
	case meeting.ReplaceTeller:
		words := text.DueTeller
		if due.Title != nil {
			words = text.DueStanding
		}
		return c.Literal(words, due.Officer.Person.Called()),
			build(func() dialog.Dialog { return attendance.ReplaceOfficerForm(c, due.Officer) })
	case meeting.WritePledge:
		return text.DuePledgeText, build(func() dialog.Dialog { return setup.PledgeForm(c) })
	case meeting.PlanItem:
		return text.DuePlan, func() request.Request { return ui.GoTo{Screen: ui.AgendaScreen, PressKey: "+"} }
	case meeting.PrintPapers:
		return text.DuePrintDocuments, func() request.Request { return ui.ExportDocuments{} }
	case meeting.PrintNotice:
		return text.DueNotice, build(func() dialog.Dialog { return setup.NoticeForm(c) })
	case meeting.PrintMinutes:
		return text.DueMinutes, func() request.Request { return ui.ExportDocuments{} }
	case meeting.BeginItem:
		begin := agenda.WithTodaysOffset(c, ui.Record{
			Body: meeting.ItemBegun{Item: due.Item.ID},
			Then: request.Batch{ui.FollowAgenda{}, recordedOn[due.Item.Part]},
		})
		do := func() request.Request { return begin }
		if start := c.Meeting.Info.Start; c.Meeting.Phase() == meeting.Planned && start.Sub(c.Now) > early {
			do = func() request.Request {
				line := c.T(text.OpenEarly, text.FormatLongDate(c.Lang, c.Locale, start), c.FormatTime(start))
				return ui.OpenDialog{
					Dialog: dialog.NewConfirm(c.Clock, text.Capitalise(c.T(text.MeetingOpen))+"?", []string{line},
						c.T(text.MeetingOpen), begin),
				}
			}
		}
		return c.Literal(text.DueItem, due.Item.Number, due.Item.Name), do
	case meeting.MarkAttendance:
		if at != ui.AttendanceScreen {
			return text.DueAttendance, func() request.Request { return recordedOn[meeting.RollCall] }
		}
		if rest := people.UnmarkedMembers(c); len(rest) < len(c.Meeting.Units) {
			return text.DueMarkRest.With(len(rest)), build(func() dialog.Dialog { return markRestPicker(c, rest) })
		}
		return text.DueAll.With(len(c.Meeting.Units)),
			say(meeting.UnitsMarked{Units: people.MemberIDs(c.Meeting.Units), Status: meeting.Present},
				recordedOn[meeting.RollCall])
	case meeting.NoteItem:
		return text.DueNote, build(func() dialog.Dialog { return agenda.NoteForm(c, due.Item) })
	case meeting.MeetQuorum:
		q := c.Meeting.Quorum()
		why := text.Explain(c,
			&meeting.Refusal{Why: meeting.ErrNoQuorum, Details: []any{q.Needed, q.Members, q.Present}})
		return text.DueQuorum, build(func() dialog.Dialog {
			return dialog.NewPick(why, []dialog.Option{
				{
					Label: c.T(text.CountAgain),
					Out: ui.ShowScene{
						Scene: roomview.Scene{Kind: roomview.RollCall}, Then: recordedOn[meeting.RollCall],
					},
				},
				{Label: text.Capitalise(c.T(text.CloseMeetingName)), Out: minutes.CloseAction(c).Do()},
			}, nil)
		})
	case meeting.DeclareElected:
		return c.Literal(text.DueElected, due.Title.Name), func() request.Request {
			return vote.UnopposedActions(c, due.Title)[0].Do()
		}
	case meeting.PutMotion:
		if due.Round != nil {
			return c.Literal(text.DueAgain, due.Round.Subject), func() request.Request {
				return vote.PutAgain(c, due.Round)
			}
		}
		if due.Motion != nil {
			return c.Literal(text.DueMotion, due.Motion.Question), func() request.Request {
				return vote.PutSubmission(c, due.Item, due.Motion)
			}
		}
		if vote.ItemMotionText(c, due.Item) == "" {
			return capital(text.MotionOpen), vote.MotionAction(c).Do
		}
		return c.Literal(text.DueMotion, vote.ItemMotionText(c, due.Item)), func() request.Request {
			return vote.PutItemMotion(c, due.Item)
		}
	case meeting.NoteSpeech:
		return c.Literal(text.DueSpeechNote, due.Speech.Speaker),
			build(func() dialog.Dialog { return speakers.NoteForm(c, due.Speech) })
	case meeting.EndSpeech:
		return c.Literal(text.DueSpeechEnd, due.Speech.Speaker),
			say(meeting.SpeechEnded{Speech: due.Speech.ID}, ui.GoTo{Screen: ui.SpeakersScreen})
	case meeting.InviteSpeaker:
		return c.Literal(text.DueSpeech, due.Speech.Speaker),
			say(meeting.SpeechBegun{Speech: due.Speech.ID}, ui.GoTo{Screen: ui.SpeakersScreen})
	case meeting.HonourGuest:
		guests := c.Meeting.GuestsFor(due.Item)
		return c.Literal(text.DueGuest, guests[0].Person.Called()),
			build(func() dialog.Dialog { return speakers.GuestPicker(c, due.Item, guests) })
	case meeting.QueueSpeaker:
		return text.DueSpeaker, func() request.Request {
			return request.Batch{
				ui.GoTo{Screen: ui.SpeakersScreen}, ui.BuildDialog(func() dialog.Dialog { return speakers.Picker(c) }),
			}
		}
	case meeting.NoteDirective:
		return text.DueDirective, build(func() dialog.Dialog { return decisions.NewDirectiveForm(c) })
	case meeting.Nominate:
		words := text.DueNominate
		if len(due.Title.Nominees) > 0 {
			words = text.DueMore
		}
		pick := ui.BuildDialog(func() dialog.Dialog {
			return nominations.NomineePicker(c, due.Title, ui.RunNextStep{})
		})
		return c.Literal(words, due.Title.Name), func() request.Request {
			return request.Batch{ui.GoTo{Screen: ui.NominationsScreen, Title: due.Title.ID}, pick}
		}
	case meeting.CloseList:
		n := len(c.Meeting.Candidates(due.Title))
		closed := say(meeting.NominationsClosed{Title: due.Title.ID},
			ui.GoTo{Screen: ui.NominationsScreen, Title: due.Title.ID}, ui.FollowNominations{})
		return c.Literal(text.DueList, due.Title.Name, n), closed
	case meeting.OpenVote, meeting.SettleSeats:
		if due.Round != nil {
			return c.Literal(text.DueSeats, due.Title.Name), func() request.Request {
				return voting.ContinueRound(at, due.Round)
			}
		}
		words := text.DueVote
		if slices.ContainsFunc(c.Meeting.Rounds, func(r *meeting.Round) bool { return r.Title == due.Title.ID }) { // its result was declared void
			words = text.DueAgain
		}
		words = c.Literal(words, due.Title.Name)
		if sheet := c.Meeting.SheetOf(due.Title); sheet != nil {
			words = text.DueCombinedPaper.With(len(sheet))
		}
		body := meeting.RoundOpened{ID: c.NewID(), Title: due.Title.ID}
		begin := vote.OpenRound(c, due.Title, body, c.CountVisibility)
		if due.Title.Rule.Method.Secret() {
			begin = ui.BuildDialog(func() dialog.Dialog { return vote.OpenRoundForm(c, due.Title, body, false) })
		}
		if !due.Title.Closed { // its names are those that another vote has chosen
			return words, say(meeting.NominationsClosed{Title: due.Title.ID}, begin)
		}
		return words, func() request.Request { return begin }
	case meeting.IssuePapers, meeting.CountVotes, meeting.CompareCounts, meeting.DeclareResult:
		return vote.CountingStep(c, due, at, voting)
	case meeting.NameHeads:
		return text.DueHeads, build(func() dialog.Dialog { return decisions.NextHeadsForm(c) })
	case meeting.SignPledge:
		units := c.Meeting.Unsigned()
		sign := ui.Record{
			Body: meeting.PledgeSigned{Units: people.MemberIDs(units)}, Then: recordedOn[meeting.Pledging],
		}
		if it := c.Meeting.RunningItem(); it != nil && it.Part == meeting.Pledging {
			return text.DuePledge.With(len(units)), func() request.Request { return sign }
		}
		return missed(c, text.DueUnsigned, text.PledgeRest, units, sign)
	case meeting.MarkAbsent:
		units := people.UnmarkedMembers(c)
		return missed(c, text.DueAbsent, text.Statuses[meeting.Absent], units,
			ui.Record{Body: meeting.UnitsMarked{Units: people.MemberIDs(units), Status: meeting.Absent}})
	case meeting.SignMinutes:
		return text.DueSign, minutes.CloseAction(c).Do
	case meeting.HandOver:
		return text.DueHandOver, minutes.CloseAction(c).Do
	}
	return text.DueClose, minutes.CloseAction(c).Do
}

// setUp has something of a new meeting entered, or looked at as it is proposed.
func setUp(c *ui.Context, topic meeting.Topic) func() request.Request {
	there, form := ui.GoTo{Screen: ui.AgendaScreen}, func() dialog.Dialog { return agenda.Form(c) }
	switch topic {
	case meeting.AskMembers:
		there, form = ui.GoTo{Screen: ui.AttendanceScreen, Tab: 1}, func() dialog.Dialog {
			return attendance.MemberListForm(c)
		}
	case meeting.AskPeople:
		there, form = ui.GoTo{Screen: ui.AttendanceScreen, Tab: 2}, func() dialog.Dialog {
			return attendance.GuestForm(c)
		}
	case meeting.AskPapers:
		form = func() dialog.Dialog { return setup.DetailsForm(c, setup.DocumentFields...) }
	case meeting.AskBallots: // each has a form of its own
		return func() request.Request { return ui.GoTo{Screen: ui.NominationsScreen} }
	case meeting.AskAgenda:
	}
	return func() request.Request { return request.Batch{there, ui.BuildDialog(form)} }
}

// missed asks about something that some have not done, and that is late now: it may be so.
func missed(
	c *ui.Context, what, yes lang.Text, units []*meeting.Unit, done ui.Record,
) (lang.Text, func() request.Request) {
	what = what.With(len(units))
	return what, func() request.Request {
		var names []string
		for _, u := range units {
			names = append(names, u.Name)
		}
		return ui.OpenDialog{Dialog: dialog.NewConfirm(c.Clock, c.T(what), names, c.T(yes), done)}
	}
}

// markRestPicker asks how to mark the members whose attendance is not recorded.
// If others were marked present one by one, the rest may not have come, so the
// cursor starts on the option that records nothing.
func markRestPicker(c *ui.Context, rest []*meeting.Unit) dialog.Dialog {
	names := ui.JoinNames(rest, func(u *meeting.Unit) string { return u.Name })
	mark := func(label lang.Text, status meeting.Status) dialog.Option {
		marked := ui.Record{Body: meeting.UnitsMarked{Units: people.MemberIDs(rest), Status: status}}
		return dialog.Option{Label: c.T(label, len(rest)), Note: names, Out: marked}
	}
	options := []dialog.Option{
		mark(text.MarkRestPresent, meeting.Present),
		mark(text.MarkRestAbsent, meeting.Absent),
		{Label: c.T(text.MarkRestLater), Note: names, Out: ui.SkipStep{}},
	}
	picker := dialog.NewPick(c.T(text.MarkRestTitle, len(rest)), options, nil)
	if c.Meeting.Came() > 0 {
		picker.StartAt(len(options) - 1)
	}
	return picker
}

// recordedOn is where what an item is about is recorded; of the others that is the agenda.
var recordedOn = map[meeting.Part]ui.GoTo{
	meeting.RollCall:   {Screen: ui.AttendanceScreen, Tab: 1},
	meeting.Discussion: {Screen: ui.SpeakersScreen},
	meeting.Nomination: {Screen: ui.NominationsScreen},
	meeting.Balloting:  {Screen: ui.VoteScreen},
	meeting.NewHeads:   {Screen: ui.DecisionsScreen, Tab: 1},
	meeting.Pledging:   {Screen: ui.DecisionsScreen, Tab: 2},
	meeting.Directing:  {Screen: ui.DecisionsScreen, Tab: 3},
}
