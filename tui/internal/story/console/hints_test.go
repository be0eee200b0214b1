package console_test

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// hintCase describes a message that tells the user which keys to press.
type hintCase struct {
	bodies  []meeting.Body
	reach   string    // the keys that reach the message
	message any       // the message: a lang.Text or an error
	prepare string    // keys that select the row it means, or close its dialog
	press   string    // the keys that it names
	typed   lang.Text // text to type afterwards, if any
	want    lang.Text // text that must then appear
}

// lettersOnly returns the letters and digits of words in lower case, which
// removes line breaks and borders.
func lettersOnly(words string) string {
	return strings.ToLower(strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, words))
}

// showsText reports whether the screen has the longest literal part of format.
func showsText(s *story.Story, format string) bool {
	parts := regexp.MustCompile(`%\S|\?`).Split(format, -1)
	return strings.Contains(lettersOnly(s.Screen()),
		lettersOnly(slices.MaxFunc(parts, func(a, b string) int { return cmp.Compare(len(a), len(b)) })))
}

func TestHints_LeadWhereTheySay(t *testing.T) {
	begun, createdWith := story.Begun(5, 5), func(change func(*meeting.Setup)) []meeting.Body {
		return story.WithSetup(story.Created(5), change)
	}
	noElections := createdWith(func(s *meeting.Setup) { s.Elections = nil })
	noUnits := createdWith(func(s *meeting.Setup) { s.Units = nil })
	bare := createdWith(func(s *meeting.Setup) { s.Guests, s.Officers = nil, nil })
	closed := append(story.Begun(5, 5), meeting.Closed{Draft: true})
	pledging := story.WithSetup(begun, func(s *meeting.Setup) { s.Items[1].Type = meeting.Pledging })
	listed := story.Nominated(5, 5, 2)
	again := append(story.Tied(t), meeting.RecountBegun{Round: "r1", Teller: "Lan"})
	for _, paper := range []string{"aa-", "aa-", "aa-", "a--", "--a"} {
		again = append(again, meeting.PaperRecounted{Round: "r1", Marks: story.Marks(paper)})
	}
	noTellers := append(listed, meeting.OfficerRemoved{Officer: "o2"})
	recounted := append(again, meeting.RecountEnded{Round: "r1"})
	unscored := story.WithScores(story.Begun(5, 5))[:4]
	for name, h := range map[string]hintCase{
		"members":               {noUnits, "8 enter", text.ErrNoUnits, "", "2", lang.Text{}, text.UnitAdd.Label},
		"guests":                {bare, "2 right", text.GuestsNone, "", "+", lang.Text{}, text.GuestAdd.Label},
		"officers":              {bare, "2 left", text.OfficersNone, "", "+", lang.Text{}, text.Role},
		"speakers":              {begun, "3", text.SpeechesNone, "", "+", lang.Text{}, text.SpeechAdd.Label},
		"titles":                {noElections, "4", text.ElectionsNone, "", "+", lang.Text{}, text.ElectionAdd.Label},
		"titles to enter for":   {noElections, "8 left +", text.ErrNoElections, "", "4", lang.Text{}, text.ElectionsNone},
		"nominations":           {begun, "4", text.NomineesNone, "", "+", lang.Text{}, text.Nominate.Label},
		"tellers":               {noTellers, "2 left 5 f5 X f5 right right right f4", meeting.ErrNoTellers, "esc esc", "2", lang.Text{}, text.Roles[meeting.Chair]},
		"a motion":              {begun[:1], "2 f5", meeting.ErrNotRunning, "esc", "1 enter", lang.Text{}, text.DueAll.With(5)},
		"all papers":            {story.Tied(t), "5 enter", text.PaperAll, "", "enter", lang.Text{}, text.Declare.Label},
		"a second count":        {again, "5 enter", text.RecountAll, "", "enter", lang.Text{}, text.DifferHead},
		"two counts":            {recounted, "5 enter", text.DifferHead, "", "enter", lang.Text{}, text.DifferFirst},
		"open seats":            {story.Tied(t), "5 enter ctrl+r enter enter f8", text.MissingTie, "esc", "5 enter", lang.Text{}, text.SettleSeat},
		"resolutions":           {begun, "6", text.DecisionsNone, "", "+", lang.Text{}, text.DecisionText},
		"actions":               {begun, "6 left", text.ActionsNone, "", "+", lang.Text{}, text.ActionOwner},
		"a pledge to be signed": {pledging, "1 down enter f8", text.MissingSignatures, "esc", "6", lang.Text{}, text.PledgeSection},
		"items left":            {begun, "f8", text.MissingItems, "esc 1 down", "f2", text.SkipOrPostpone.Label, text.AskWhichItem},
		"a missing detail":      {begun, "", nil, "", "f7", lang.Text{}, text.MissingSecretary},
		"scores":                {unscored, "8", text.ScoresNone, "", "enter", lang.Text{}, text.ScoresCrossed.Label},
		"first scores":          {begun, "8", text.ScoresNone, "", "enter", lang.Text{}, text.ScoresTotal},
		"entries":               {begun, "8 left", text.RegisterNone, "", "+", lang.Text{}, text.RegisterNames},
		"the pledge's text":     {closed, "", nil, "", "f2", lang.Text{"giao uoc", "pledge"}, text.NewPledge},
		"a meeting's details":   {begun, "", nil, "", "f2", lang.Text{"thong tin", "details"}, text.InfoName.Label},
	} {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			t.Run(name+"/"+l.String(), func(t *testing.T) {
				s := story.OpenIn(t, l, h.bodies).Press(story.Keys(h.reach)...)
				message := ""
				switch says := h.message.(type) {
				case lang.Text:
					message = says[l]
				case error:
					message = text.Explain(l, says)
				}
				if s.M().Phase() == meeting.Running {
					message = strings.ReplaceAll(message, " + ", " + "+text.KeyThen[l]+" Enter ")
				}
				s.Assert(showsText(s, message), "it does not say %q", message)
				for key := range strings.FieldsSeq(h.press) {
					named := strings.Contains(message+s.KeyHints(), s.App.Controls().KeyName(key))
					if n, err := strconv.Atoi(key); err == nil {
						named = named || strings.Contains(message, ui.ScreenNames[n-1][l])
					}
					s.Assert(message == "" || named, "neither %q nor the footer names %s", message, key)
				}
				s.Press(story.Keys(h.prepare)...).Press(story.Keys(h.press)...)
				if h.typed[l] != "" {
					s.Press(h.typed[l], "enter")
				}
				s.Assert(showsText(s, h.want[l]), "it does not lead to %q", h.want[l])
			})
		}
	}
}

func TestHints_NameGroupThatHasCommand(t *testing.T) {
	noElections := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Elections = nil })
	listed := story.Nominated(5, 5, 2)
	for _, h := range []struct {
		bodies  []meeting.Body
		reach   string
		command lang.Text
	}{
		{noElections, "5", text.ElectionAdd.Label},
		{noElections, "5", text.MotionOpen.Label},
		{listed[:len(listed)-1], "5 enter", text.NominationsClose.Label},
		{listed, "4 +", text.NominationsReopen.Label},
	} {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			s := story.OpenIn(t, l, h.bodies).Press(story.Keys(h.reach)...)
			s.Assert(slices.ContainsFunc(s.EnabledCommands(), func(e tui.MenuEntry) bool {
				return strings.EqualFold(e.Name, h.command[l]) && showsText(s, "F2 › "+e.Group)
			}), "no hint leads to %q", h.command[l])
		}
	}
}

func TestHints_NameMenuForCommandsOfVote(t *testing.T) {
	open := append(story.Begun(5, 5), meeting.RoundOpened{ID: "m1", Question: "Mua máy tính", Rule: story.HandsRule()})
	s := story.Open(t, open).Press("f5")
	s.Assert(showsText(s, text.AmendmentKey[lang.Vietnamese]), "the form has no hint about amending")
	s.Press("esc").Show(ui.VoteScreen).Press("end")
	s.WantForSelection(name.Capitalise(text.AmendmentOpen.Label[lang.Vietnamese]))

	s = story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter", "enter")
	s.WantForSelection(name.Capitalise(text.CorrectThis.Label[lang.Vietnamese]))
	s.WantForSelection(name.Capitalise(text.RoundVoid.Label[lang.Vietnamese]))
}

func TestSecondTeller_BeginsWithHintedKey(t *testing.T) {
	all := story.Open(t, story.Tied(t))
	s := storytest.StartDevice(t, all.Backend, all.Clock, meeting.TellerSeat)
	s.WantText(text.DeviceBegin, 5)
	s.Press("enter", "enter")
	s.WantText(text.RecountPaper, 1, "Lan")
}

func TestHints_ThatSayF2LeadToFirstPage(t *testing.T) {
	t.Parallel()
	for keys, command := range map[string]lang.Text{"1 down": text.SkipOrPostpone.Label, "2": text.MarkLeft.Label} {
		s := story.Open(t, story.Begun(5, 5)).Press(story.Keys(keys)...)
		s.WantForSelection(name.Capitalise(command[lang.Vietnamese]))
	}
}

func TestHints_KeepNameOfMeetingGroup(t *testing.T) {
	hint := meeting.Settings{Called: "conference"}.Substitute(lang.English, text.WriteUpTimeTip)
	if !strings.Contains(hint, "F2 › "+text.MenuMeeting[lang.English]) {
		t.Errorf("the hint is %q", hint)
	}
}

func TestFooter_OffersMotionOnlyWithQuorum(t *testing.T) {
	for present, want := range map[int]bool{1: false, 5: true} {
		s := story.Open(t, story.Begun(5, present)).Show(ui.AgendaScreen)
		got := slices.Contains(s.App.Controls().Keys(), "f5")
		s.Assert(got == want, "with %d of 5 present, F5 is offered: %v", present, got)
	}
}
