package tui_test

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// hint is a text that names keys as a way on.
type hint struct {
	bodies []meeting.Body
	at     string // the keys that lead to where it is read
	says   any    // a word, or the reason why something cannot be
	there  string // the keys that lead to the row it speaks of, or close the box it stands in
	press  string // the keys that it names
	typed  lang.Text
	leads  lang.Text // what these keys open
}

// letters leaves out what a line's end or a box's edge puts into a text.
func letters(words string) string {
	return strings.ToLower(strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, words))
}

// shows reports whether a text is on the screen: its longest part that is the same whatever is filled in.
func shows(s *story.Story, words string) bool {
	parts := regexp.MustCompile(`%\S|\?`).Split(words, -1)
	return strings.Contains(letters(s.Screen()),
		letters(slices.MaxFunc(parts, func(a, b string) int { return cmp.Compare(len(a), len(b)) })))
}

// Whoever presses what a hint says comes to where it says.
func TestAHintLeadsWhereItSays(t *testing.T) {
	begun, none := story.Begun(5, 5), func(change func(*meeting.Setup)) []meeting.Body {
		return story.With(story.Created(5), change)
	}
	noTitles, noUnits := none(func(s *meeting.Setup) { s.Titles = nil }), none(func(s *meeting.Setup) { s.Units = nil })
	bare := none(func(s *meeting.Setup) { s.Guests, s.Officers = nil, nil })
	closed := append(story.Begun(5, 5), meeting.Closed{Draft: true})
	hands := append(story.Begun(5, 5), meeting.RoundOpened{ID: "m1", Question: "Mua máy tính", Rule: story.HandsRule()})
	pledging := story.With(begun, func(s *meeting.Setup) { s.Items[1].Part = meeting.Pledging })
	listed := story.Nominated(5, 5, 2)
	again := append(story.Tied(t), meeting.RecountBegun{Round: "r1", Teller: "Lan"})
	for _, paper := range []string{"aa-", "aa-", "aa-", "a--", "--a"} {
		again = append(again, meeting.PaperRecounted{Round: "r1", Marks: story.Marks(paper)})
	}
	for name, h := range map[string]hint{
		"members":               {noUnits, "8 enter", text.ErrNoUnits, "", "2", lang.Text{}, text.UnitAdd},
		"guests":                {bare, "2 right", text.GuestsNone, "", "+", lang.Text{}, text.GuestAdd},
		"officers":              {bare, "2 left", text.OfficersNone, "", "+", lang.Text{}, text.OfficerAdd},
		"speakers":              {begun, "3", text.SpeechesNone, "", "+", lang.Text{}, text.SpeechAdd},
		"titles":                {noTitles, "4", text.TitlesNone, "", "+", lang.Text{}, text.TitleAdd},
		"titles to vote on":     {noTitles, "5", text.VotesNone, "", "4", lang.Text{}, text.TitlesNone},
		"titles to enter for":   {noTitles, "8 left +", text.ErrNoTitles, "", "4", lang.Text{}, text.TitlesNone},
		"nominations":           {begun, "4", text.NomineesNone, "", "+", lang.Text{}, text.Nominate},
		"an open list":          {listed[:len(listed)-1], "5 enter", meeting.ErrNominationsOpen, "", "4 space", lang.Text{}, text.ListClosed},
		"a closed list":         {listed, "4 +", meeting.ErrNominationsClosed, "", "4 space", lang.Text{}, text.ListOpen},
		"tellers":               {append(listed, meeting.OfficerRemoved{Officer: "o2"}), "2 left 5 enter", meeting.ErrNoTellers, "", "2", lang.Text{}, text.OfficerEdit},
		"a motion":              {begun[:1], "f5", meeting.ErrNotRunning, "esc", "1 enter", lang.Text{}, text.ShortLabels[text.ItemFinish]},
		"a motion alone":        {story.With(begun, func(s *meeting.Setup) { s.Titles = nil }), "5", text.VotesNone, "", "f5", lang.Text{}, text.Question},
		"an amendment":          {hands, "f5", text.AmendmentKey, "esc 5 end", "ctrl+e", lang.Text{}, text.AmendmentOpen},
		"all papers":            {story.Tied(t), "5 enter", text.PaperAll, "", "enter", lang.Text{}, text.Declare},
		"a second count":        {again, "5 enter", text.RecountAll, "", "enter", lang.Text{}, text.DifferHead},
		"two counts":            {append(again, meeting.RecountEnded{Round: "r1"}), "5 enter", text.DifferHead, "", "enter", lang.Text{}, text.DifferFirst},
		"open seats":            {story.Tied(t), "5 enter ctrl+r enter enter f8", text.MissingSeats, "esc", "5 enter", lang.Text{}, text.SettleSeat},
		"resolutions":           {begun, "6", text.DecisionsNone, "", "+", lang.Text{}, text.DecisionText},
		"actions":               {begun, "6 left", text.DirectivesNone, "", "+", lang.Text{}, text.DirectiveOwner},
		"a pledge to be signed": {pledging, "1 down enter f8", text.MissingSignatures, "esc", "6", lang.Text{}, text.PledgeSection},
		"items left":            {begun, "f8", text.MissingItems, "esc 1 down", "1 -", lang.Text{}, text.Reason},
		"a lack":                {begun, "f8", text.AddMissingHint, "", "esc f7", lang.Text{}, text.MissingSecretary},
		"scores":                {story.Scored(story.Begun(5, 5))[:4], "8", text.ScoresNone, "", "enter", lang.Text{}, text.ScoresCrossed},
		"criteria":              {begun, "8", text.ScoresFirst, "", "right +", lang.Text{}, text.CriterionMax},
		"criteria to score by":  {begun, "8 enter", text.ErrNoCriteria, "right", "8", lang.Text{}, text.CriteriaNone},
		"entries":               {begun, "8 left", text.RegisterNone, "", "+", lang.Text{}, text.RegisterNames},
		"a closed meeting":      {closed, "2 space", meeting.ErrAdjourned, "", "f6", lang.Text{}, text.AmendText},
		"a declared result":     {story.Tied(t), "5 enter ctrl+r enter enter ctrl+z", meeting.ErrDeclaredFinal, "", "f6", lang.Text{}, text.AmendText},
		"the pledge's text":     {closed, "", nil, "", "f2", lang.Text{"giao uoc", "pledge"}, text.NewPledge},
		"a meeting's details":   {begun, "", nil, "", "f2", lang.Text{"thong tin", "details"}, text.InfoName},
	} {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			t.Run(name+"/"+l.String(), func(t *testing.T) {
				s := story.Speaking(t, l, h.bodies).Press(strings.Fields(h.at)...)
				said := ""
				switch says := h.says.(type) {
				case lang.Text:
					said = says[l]
				case error:
					said = text.Explain(l, says)
				}
				s.That(shows(s, said), "it does not say %q", said)
				for _, key := range strings.Fields(h.press) {
					s.That(said == "" || strings.Contains(said+s.Keys(), tui.KeyName(key)), "neither %q nor the foot names %s", said, key)
				}
				s.Press(strings.Fields(h.there)...).Press(strings.Fields(h.press)...)
				if h.typed[l] != "" {
					s.Press(h.typed[l], "enter")
				}
				s.That(shows(s, h.leads[l]), "it does not lead to %q", h.leads[l])
			})
		}
	}
}

// The second teller begins with the key that her device names.
func TestTheSecondTellerBeginsAsItSays(t *testing.T) {
	all := story.On(t, story.Tied(t))
	s := takes(t, all.Desk, all.Watch, meeting.TellerSeat)
	s.Says(text.StationBegin, 5)
	s.Press("enter", "enter")
	s.Says(text.RecountPaper, 1, "Lan")
}
