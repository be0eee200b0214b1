package typing_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// scheduleNextPage creates the meeting after storytest.ClosedPage, for a later day.
func scheduleNextPage(t *testing.T) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, storytest.ClosedPage())
	storytest.CreateNext(s, lang.English, "")
	return s
}

func TestPage_KeepsFactsTypedBeforeOpening(t *testing.T) {
	s := scheduleNextPage(t)
	s.Type("Agreed: to pay £120.\nAction: Joan to renew the policy by 1 February\n")
	s.Want(text.NotOpenYet[lang.English])
	s.WantForSelection(name.Capitalise(text.PaneEnter.Label[lang.English]))
	s.Press("f8", "enter")
	s.WantNot(text.NotOpenYet[lang.English])
	m := storytest.LastMeeting(s)
	own := len(m.Actions) - len(m.Carried())
	s.Assert(m.Phase() == meeting.Running, "the meeting is %v", m.Phase())
	s.Assert(len(m.Decisions) == 1 && own == 1, "%d decisions and %d actions", len(m.Decisions), own)
}

func TestPage_TicksActionAtCursor(t *testing.T) {
	for _, s := range []*story.Story{scheduleNextPage(t), storytest.HoldNextPage(t)} {
		s.Press("ctrl+f", "book the hall", "esc")
		s.WantForSelection(name.Capitalise(text.ActionFinish.Label[lang.English]))
		s.Press("ctrl+k")
		s.Assert(storytest.LastMeeting(s).Actions[0].Done, "Ctrl+K did not tick the action")
		s.Press("ctrl+e", "not done", "enter")
		s.Assert(!storytest.LastMeeting(s).Actions[0].Done, "Ctrl+E did not reopen the action")
	}
	s := storytest.TypeOnEmptyPage(t, lang.English, "Action: ring the council")
	s.WantForSelection(name.Capitalise(text.ActionFinish.Label[lang.English]))
	s.Press("ctrl+k").Want("no due date · done")
}

func TestPage_ReadsOfficersInBrackets(t *testing.T) {
	const line = "Present: Ann Reed (Chair), Dev Shah (treasurer, minute taker), Sue Lamb (vice chair)"
	s := storytest.TypeOnEmptyPage(t, lang.English, line, "")
	officers := func() (all []string) {
		s.Press("f2", "esc")
		for _, o := range storytest.LastMeeting(s).Officers {
			all = append(all, string(o.Role)+" "+o.Person.Name)
		}
		return all
	}
	s.Assert(fmt.Sprint(officers()) == "[chair Ann Reed secretary Dev Shah]", "the officers are %q", officers())
	s.WantNot("Chair:")
	s.Press("ctrl+f", "(Chair", "esc", "backspace")
	s.Assert(fmt.Sprint(officers()) == "[secretary Dev Shah]", "after an edit, they are %q", officers())
	s.Press("ctrl+a", "backspace")
	s.Assert(officers() == nil, "without the line, they are %q", officers())
}

func TestPage_SaysThatFinishedActionHasNoDate(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Dev Shah",
		"Action: Dev to book the plumber by Easter", "")
	s.Want("Dev Shah · no due date")
	s.Press("The tap").WantNot("no due date")
}

func TestPage_LeavesOutSuggestedPeopleWhomNoLineNames(t *testing.T) {
	s := storytest.HoldNextPage(t)
	units := storytest.LastMeeting(s).Units
	line := "Present: " + units[0].Name + ", " + units[1].Name
	s.Press(line, "enter", "esc")
	minutes := storytest.MinutesAsMarkdown(t, storytest.LastMeeting(s))
	s.Assert(strings.Contains(minutes, line) && !strings.Contains(minutes, "marked"), "the minutes are:\n%s", minutes)
}

func TestPage_NoticeKeepsTypedTerms(t *testing.T) {
	for label, signature := range map[string]string{"Chủ trì": "CHỦ TRÌ", "Chủ tọa": "CHỦ TỌA"} {
		s := storytest.TypeOnEmptyPage(t, lang.Vietnamese, label+": Ông Lê An", "Có mặt: Lê An, Vũ Hà",
			"Kết luận: Thu quỹ.",
			"")
		m := storytest.LastMeeting(s.Press("esc"))
		var notice strings.Builder
		if err := export.Markdown(&notice, paper.KindNamed("conclusions").Build(m)[0]); err != nil {
			t.Fatal(err)
		}
		printed := strings.ReplaceAll(notice.String(), "\u00a0", " ")
		s.Assert(strings.Contains(printed, "ông Lê An") && !strings.Contains(printed, "đồng chí"), "%s", printed)
		s.Assert(strings.Contains(printed, signature), "the notice is not signed %s:\n%s", signature, printed)
		s.Assert(strings.Contains(storytest.MinutesAsMarkdown(t, m), signature), "the minutes are not signed %s",
			signature)
	}
}

func TestPage_FillsWindowAfterRestart(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "# Water", "leak", "# Rents", "rise", strings.Repeat("hire\n", 20))
	s.Restart(func(o *tui.Options) { o.MeetingID, o.Lang = s.MeetingIDs()[0], lang.English })
	s.Want("was recovered")
	s.Resize(80, 60)
	s.Want("leak", "hire")
	s.Press(" it").WantNot("was recovered")
}

func TestPage_AsksForTitleBesideOrganisation(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Rents stay.").Press("f4", "enter")
	s.Press("up", "up", "May meeting", "enter", "enter", "enter")
	info := storytest.LastMeeting(s).Info
	s.Assert(info.Title == "May meeting" && info.LacksOrganisation(), "the details are %+v", info)
	s.Restart(story.StartAtHome, func(o *tui.Options) { o.Lang = lang.English })
	s.Want("May meeting")
	s.WantNot("Organisation ·")
}
