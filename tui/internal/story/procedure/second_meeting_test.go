package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A kiteClub is a story in English about the successive meetings of one club.
type kiteClub struct{ *story.Story }

// newKiteClub creates a meeting of the type that query finds. The keys accept its agenda. It
// has a title of its own, a quorum of 3/4, a clerk without a vote, and a guest.
func newKiteClub(t *testing.T, query, title, agenda string, keys ...string) kiteClub {
	t.Helper()
	k := kiteClub{story.OpenIn(t, lang.English, nil)}
	k.Press("+", query, "enter").Paste(agenda)
	k.Press(keys...).Press("Kite Club", "f4", "f4")
	k.Paste("Ada Reed, Chair\nBen Holt\nCy Marsh\nDi Frost")
	k.Press("f4", "4", "f4")

	info, clerk := k.last().Info, k.last().Units[3]
	info.Title, info.Place, info.Quorum = title, "The shed", tally.Fraction{Num: 3, Den: 4}
	noVote := meeting.PersonParticipation{ID: clerk.ID, NoVote: true}
	k.record(meeting.InfoChanged{Info: info}, meeting.ParticipationSet{People: []meeting.PersonParticipation{noVote}},
		meeting.OfficerAdded{ID: "clerk", Role: meeting.Secretary, Person: clerk.Sent()},
		meeting.GuestAdded{ID: "otto", Person: meeting.Person{Name: "Otto Vale"}})
	return k
}

func (k kiteClub) last() *meeting.Meeting { return storytest.LastMeeting(k.Story) }

func (k kiteClub) record(bodies ...meeting.Body) {
	k.T.Helper()
	k.Backend.Record(k.T, k.MeetingIDs()[len(k.MeetingIDs())-1], k.Clock, bodies...)
}

// hold holds the last meeting, records more before it closes, and shows the start screen.
func (k kiteClub) hold(more ...meeting.Body) {
	k.T.Helper()
	k.Advance(max(0, k.last().Info.Start.Sub(k.Now())))
	k.record(append(storytest.EventsToTakeAgenda(k.last()), more...)...)
	k.record(meeting.Closed{Draft: true})
	k.Restart(story.StartAtHome, func(o *tui.Options) { o.Lang = lang.English })
}

func (k kiteClub) wantItems(names ...string) {
	k.T.Helper()
	got := slice.Map(k.last().Items, func(it *meeting.Item) string { return it.Name })
	k.Assert(slices.Equal(got, names), "the items are %q", got)
}

// afterFirstBoard returns a club whose board has bought a mower, postponed an item and assigned two actions.
func afterFirstBoard(t *testing.T) kiteClub {
	t.Helper()
	k := newKiteClub(t, "board", "Flyers' meeting",
		"1. Welcome\n2. Field report for December | Ben Holt\n3. To approve the purchase of a mower\n4. Roof", "f4")
	k.record(meeting.ItemSetAside{Item: k.last().Items[3].ID, Disposal: meeting.ItemPostponed})
	k.hold(meeting.ActionGiven{ID: "string", Text: "Buy string"},
		meeting.ActionGiven{ID: "gate", Text: "Oil the gate"})
	return k
}

const secondBoardAgenda = "1. Welcome\n2. Summer fair\n3. That the fees be raised"

func TestSecondBoard_IsPreparedInTwelveKeysAndSignedUnedited(t *testing.T) {
	k := afterFirstBoard(t)
	k.Presses = 0
	k.Press("f4").Paste(secondBoardAgenda)
	k.Want("Roof", "Actions from the previous meeting")
	k.Press("f4").Want("The shed", "3/4", "Di Frost")
	k.Press("15 Jan 2021", "f4").Want("[ ] Otto Vale")
	k.Want("nothing missing")
	t.Logf("%d command keys", k.Presses)
	k.Assert(k.Presses <= 12, "the preparation took %d command keys", k.Presses)
	k.wantItems("Welcome", "Roof", "Summer fair", "That the fees be raised")

	k.hold(meeting.ActionDone{Action: k.last().Carried()[0].ID, Done: true})
	minutes := export.Text(paper.Minutes(k.last()))
	k.Assert(strings.Contains(minutes, "Buy string (done)") && !strings.Contains(minutes, "Oil"), "%s", minutes)
	storytest.WantFinalDocuments(t, k.last(), []string{"3 of 3 members", "fees be raised"}, "Otto", "mower")
}

func TestSecondBoard_HasStandingAndUnfinishedFactsByEveryRoute(t *testing.T) {
	for route, create := range map[string]func(kiteClub){
		"scheduled":        func(k kiteClub) { k.Press("f4", "f4", "f4", "15 Jan 2021", "f4") },
		"take minutes now": func(k kiteClub) { k.Press("ctrl+n", "enter") },
		"from its type": func(k kiteClub) {
			k.Press("+", "board", "enter", "f4", "f4").Want("Field report")
			k.Press("f4")
		},
		"with a new title": func(k kiteClub) {
			k.Press("+", "board", "enter").Paste("Winter meeting of the Directors\n" + secondBoardAgenda)
			k.Press("f4").Want("Winter meeting", "Follows", "Flyers' meeting", "3/4")
			k.Press("f4", "f4")
		},
		"with a new agenda": func(k kiteClub) {
			k.Press("+", "board", "enter").Paste(secondBoardAgenda)
			k.Press("f4").Want("Flyers' meeting", "The shed", "3/4")
			k.Press("f4").Want("Roof", "Summer fair", "Actions from the previous meeting")
			k.Press("f4")
		},
	} {
		t.Run(route, func(t *testing.T) {
			k := afterFirstBoard(t)
			k.WaitMinutes(7 * 24 * 60)
			create(k)

			m, isShown := k.last(), route != "take minutes now"
			k.Assert(m.Phase() == meeting.Planned && m.Info.Quorum.Den == 4 && !m.HasVote(m.Units[3]), "%+v", m.Info)
			k.Assert(len(m.Carried()) == 2, "the actions are %v", m.Carried())
			k.Assert((m.Info.Place != "") == isShown && (len(m.Officers) == 2) == isShown, "%v", m.Officers)
			k.hold()
			storytest.WantFinalDocuments(t, k.last(), []string{"Roof"}, "Otto", "mower", "Presented", "(open)")
		})
	}
}

func TestSecondBoard_NeedsADateWhichTheAgendaFollows(t *testing.T) {
	k := afterFirstBoard(t)
	k.Press("f4", "f4").Want("Field report for January")
	k.Press("end", "delete", "f4", "f4").Want("The date is missing")

	k.Press("5 March 2021", "f4")
	k.wantItems("Welcome", "Field report for March")
}

func TestSecondBoard_ReviewsActionsOnlyOnRequest(t *testing.T) {
	k := afterFirstBoard(t)
	k.Press("f4").Paste("1. Welcome\n2. Roof\n3. Fair")
	k.Press("space", "f4", "15 Jan 2021", "f4")

	k.wantItems("Welcome", "Actions from the previous meeting", "Roof", "Fair")
	k.Assert(k.last().Items[1].Type == meeting.FollowUp, "the item is %+v", k.last().Items[1])
}

func TestPrepare_TicksAndRemovesLastTimesGuest(t *testing.T) {
	k := afterFirstBoard(t)
	k.Press("f4", "f4", "f4", "15 Jan 2021", "f4")
	storytest.OpenChecklistRow(k.Story, text.PrepareLastGuest).Want("[✓] Otto Vale")
	k.Assert(len(k.last().Guests) == 1, "the guest was not added")

	k.Show(ui.AttendanceScreen).Press("right", "delete", "esc").Want("[ ] Otto Vale")
	k.Press("space", "delete").WantNot("] Otto Vale")
	k.Assert(len(k.last().Guests) == 0, "the guest was not removed")
}

func TestSecondAGM_TakesItsElectionsFromItsAgenda(t *testing.T) {
	k := newKiteClub(t, "annual", "AGM 2020",
		"1. Welcome\n2. Election of three trustees\n3. Election of the Treasurer\n4. That the hut be sold",
		"f4")
	k.hold()
	k.Press("f4").Paste("Date: 10 December 2021, 7 pm\n1. Welcome\n2. Election of two trustees\n3. That fees rise")
	k.Want("2 seats")
	k.Press("f4", "f4").Want("nothing missing")

	m := k.last()
	k.Assert(len(m.Elections) == 1 && m.Elections[0].Rule.Quota == 2, "the elections are %v", m.Elections)
	k.hold()
	storytest.WantFinalDocuments(t, k.last(), []string{"AGM 2021", "10 December 2021", "elected"},
		"Otto", "hut", "2020")
}

func TestSecondPage_TakesANewAgendaAsHeadings(t *testing.T) {
	k := kiteClub{story.OpenIn(t, lang.English, storytest.ClosedPage())}
	k.Choose(text.AfterName).Paste("1. Bees\n2. Compost\n3. Paths")
	k.Press("f4", "15 Jan 2021", "f4")

	k.wantItems("Bees", "Compost", "Paths")
	k.Assert(k.last().Items[0].Written, "the item is no heading")
}

func TestSecondAGM_KeepsPostponedAndConfidentialBusinessUnderANewAgenda(t *testing.T) {
	const agenda = "Date: 10 December 2021, 7 pm\n1. Welcome\n2. Staff\n3. Summer fair"
	for _, keys := range [][]string{{"f4"}, {"+", "annual", "enter"}} {
		k := newKiteClub(t, "annual", "AGM 2020", "1. Welcome\n2. Election of the Treasurer\n3. Staff", "f4")
		m := k.last()
		voters := []meeting.ID{m.Units[0].ID, m.Units[1].ID, m.Units[2].ID}
		k.record(meeting.ConfidentialitySet{Item: m.Items[2].ID, Confidential: true},
			meeting.UnitsMarked{Units: voters, Status: meeting.Present}, meeting.ItemBegun{Item: m.Items[0].ID},
			meeting.RoundOpened{ID: "hut", Question: "That the hut be sold", Rule: new(m.LikelyMotionRule())},
			meeting.MotionLeft{Round: "hut", State: meeting.PutOff},
			meeting.ItemSetAside{Item: m.Items[1].ID, Disposal: meeting.ItemPostponed})
		k.hold()
		k.Press(keys...).Paste(agenda)
		k.Press("f4", "f4")
		if keys[0] == "+" {
			k.Want("hut be sold")
			k.Press("f4")
		}

		m = k.last()
		k.Assert(m.Phase() == meeting.Planned && m.HasClosedSession(), "no item is confidential")
		k.hold()
		storytest.WantFinalDocuments(t, k.last(), []string{"RESOLVED: That the hut be sold", "Treasurer: Ada"})
	}
}

func TestTakeMinutesNow_OpensThePageOfABoard(t *testing.T) {
	k := afterFirstBoard(t)
	k.Press("ctrl+n", "enter", "Hello", "esc")

	m := k.last()
	k.Assert(m.ItemText(m.Items[0]) == "Hello", "the text is %q", m.ItemText(m.Items[0]))
}

func TestSecondBoard_HasTheDateThatWasAgreed(t *testing.T) {
	k := newKiteClub(t, "board", "Board of 18 December 2020", secondBoardAgenda, "f4")
	k.hold(meeting.NextDateSet{Date: "2021-02-03"})
	k.Press("f4", "f4", "f4", "f4")

	k.Assert(k.last().Info.Title == "Board of 3 February 2021", "the title is %q", k.last().Info.Title)
}

func TestSecondBoard_FromItsTypeHasTheAgreedDateAndLastHour(t *testing.T) {
	k := newKiteClub(t, "board", "Flyers of December", "Date: 18 December 2020, 7 pm\n"+secondBoardAgenda, "f4")
	k.hold(meeting.NextDateSet{Date: "2021-02-03"})
	k.WaitMinutes(20 * 60)
	k.Press("+", "board", "enter").Paste(secondBoardAgenda)
	k.Press("f4", "f4")

	i := k.last().Info
	got := i.Title + i.Start.In(i.Locale.Zone()).Format(", 2006-01-02 15:04")
	k.Assert(got == "Flyers of February, 2021-02-03 19:00", "the meeting is %q", got)
}

func TestSecondBoard_KeepsThePauseBetweenItsDays(t *testing.T) {
	k := newKiteClub(t, "board", "Flyers' meeting", "1. Welcome\n2. Field\n3. Fair", "f4")
	k.record(meeting.ProgrammeSet{Items: []meeting.ItemSlot{{Item: k.last().Items[2].ID, Day: 2}}})
	k.hold()
	k.Press("f4", "f4", "f4", "15 Jan 2021", "f4")

	m := k.last()
	k.Assert(m.Phase() == meeting.Planned && m.Items[2].Slot.Day == 2, "the item is %+v", m.Items[2])
}

func TestSecondBoard_KeepsACarriedItemConfidentialUnderItsOwnName(t *testing.T) {
	for _, keys := range [][]string{{"f4"}, {"+", "board", "enter"}} {
		k := newKiteClub(t, "board", "Flyers' meeting", secondBoardAgenda, "f4")
		k.hold(meeting.ItemInserted{ID: "staff", Name: "Staff", Type: meeting.Other},
			meeting.ConfidentialitySet{Item: "staff", Confidential: true})
		k.Press(keys...).Paste("Date: 15 January 2021, 7 pm\n1. Welcome\n2. Staff\n3. Fair")
		k.Press("f4", "f4")
		if keys[0] == "+" { // its first preview could not know the series
			k.Want("Staff [confidential]")
			k.Press("f4")
		}

		k.wantItems("Welcome", "Staff", "Fair")
		_, isConfidential := k.last().ClosedSession(k.last().Items[1].ID)
		k.Assert(isConfidential, "after %q, the item is public", keys)
	}
}

func TestSecondBoard_DoubtsATitleThatNamesLastTimesGuest(t *testing.T) {
	k := newKiteClub(t, "board", "Flyers' meeting", "1. Welcome\n2. Questions for Otto Vale\n3. Fair", "f4")
	k.hold()
	k.Press("f4", "f4").Want("names last time's guest")
	k.Press("ctrl+e", "up", "ctrl+u", "Questions", "f4").WantNot("names last time's guest")

	k.Press("f4", "15 Jan 2021", "f4")
	k.wantItems("Welcome", "Questions", "Fair")
}

func TestSecondBoard_StartsANewSeriesIfItFollowsNothing(t *testing.T) {
	k := afterFirstBoard(t)
	k.Press("+", "board", "enter").Paste("Meeting of the Fair Committee\n" + secondBoardAgenda)
	k.Press("f4").Answer(lang.Same("Follows"), "").Want("Keeps no earlier rules")
	k.Press("f4")

	m := k.last()
	k.Assert(m.Info.Quorum.Den != 4 && m.HasVote(m.Units[3]) && len(m.Carried()) == 0, "%+v", m.Info)
}

func TestFirstAGM_NeverHasTheBoardsQuorum(t *testing.T) {
	for _, title := range []string{"Annual meeting", "Flyers' meeting"} {
		k := afterFirstBoard(t)
		k.Press("+", "annual", "enter").Paste(title + "\nDate: 10 March 2021, 7 pm\n" + secondBoardAgenda)
		k.Press("f4").WantNot("Follows")
		k.Press("f4")

		m := k.last()
		k.Assert(m.Info.Title == title && m.Info.Quorum.Den != 4 && m.HasVote(m.Units[3]), "%+v", m.Info)
	}
}
