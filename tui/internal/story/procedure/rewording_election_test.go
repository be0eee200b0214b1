package procedure_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// A conferenceCase says whether a conference fills an office or gives an award, and whether it has closed.
type conferenceCase struct {
	office    meeting.Office
	isRunning bool
}

// holdConference returns a conference that has decided one election or award. The representative of its
// first member has spoken.
func holdConference(t *testing.T, l lang.Lang, c conferenceCase, award, representative string) board {
	t.Helper()
	person := meeting.Person{Name: representative, Office: "Giám đốc"}
	bodies := story.Begun(3, 3)
	if l == lang.English {
		bodies = story.InEnglish(t, bodies)
	}
	bodies = story.WithSetup(bodies, func(s *meeting.Setup) {
		s.Units[0].Representative = person
		s.Elections[0].Name, s.Elections[0].Official, s.Elections[0].Office = award, "", c.office
	})

	speech := meeting.NewSpeech{ID: "speech", Speaker: person.String()}
	nominee := meeting.NewNominee{ID: "nominee", Unit: story.MemberID(1)}
	bodies = append(bodies, meeting.SpeechAdded{NewSpeech: speech, Item: story.ItemID(1)},
		meeting.SpeechNoted{Speech: speech.ID, Note: "Well done."},
		meeting.Nominated{Election: story.MinistryAward, NewNominee: nominee},
		meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.ResultStated{ID: "r1", Election: story.MinistryAward, Winners: []meeting.ID{nominee.ID}})
	if !c.isRunning {
		bodies = append(bodies, meeting.Closed{Draft: true})
	}
	return board{story.OpenIn(t, lang.English, bodies), l}
}

// saveCorrection accepts the preview of a correction, if it is open, and gives any reason that is required.
func (b board) saveCorrection() {
	b.T.Helper()
	before := b.M().Head().Seq
	if strings.Contains(b.Screen(), "What will change") {
		b.Press("enter")
	}
	if b.M().Head().Seq == before && b.App.Controls().Dialog() != nil {
		b.Press("Mistyped", "enter")
	}
}

// noteOnName matches the line of a document that says how a name in a result was first recorded.
var noteOnName = regexp.MustCompile(`.*(was first recorded as|lúc đầu được ghi là).*\n`)

func TestRenamedAwardOrRepresentative_GivesDocumentsOfTwin(t *testing.T) {
	const award, representative, wrong = "Golden Kite", "Mai Văn Diều", "Lý Quốc Tân"
	mistakes := map[string]struct {
		award, representative string
		correct               func(board)
	}{
		"award/replace all": {wrong, representative, func(b board) { b.replaceAll(wrong, award) }},
		"award/correct this": {wrong, representative, func(b board) {
			b.Show(ui.NominationsScreen).Choose(text.CorrectThis).ChooseRow(text.WrongElectionName[lang.English])
			b.Press("ctrl+a", award, "f4")
		}},
		"representative/replace all": {award, wrong, func(b board) { b.replaceAll(wrong, representative) }},
		"representative/correct this": {award, wrong, func(b board) {
			b.Show(ui.AttendanceScreen).Press("home").Choose(text.CorrectThis).
				ChooseRow(text.WrongListedName[lang.English])
			b.Answer(text.PersonName, representative).Press("f4")
		}},
	}

	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		for _, c := range []conferenceCase{
			{meeting.Award, false}, {meeting.Award, true}, {meeting.OtherOffice, false}, {meeting.OtherOffice, true},
		} {
			want := comparableText(holdConference(t, l, c, award, representative).M(), sentInAdvance...)
			storytest.WantText(t, want, award, representative)

			for name, x := range mistakes {
				t.Run(fmt.Sprintf("%s/%+v", name, c), func(t *testing.T) {
					b := holdConference(t, l, c, x.award, x.representative)
					x.correct(b)
					b.saveCorrection()
					got := comparableText(b.M(), sentInAdvance...)
					wantSameText(t, noteOnName.ReplaceAllString(got, ""), want)
				})
			}
		}
	})
}

func TestUndo_ReversesNameWithItsReviewedCopies(t *testing.T) {
	for _, ownsAction := range []bool{false, true} {
		t.Run(fmt.Sprint("owns an action: ", ownsAction), func(t *testing.T) {
			t.Parallel()
			const wrong, right = "Lê Văn Hùng", "Lê Văn Dũng"
			bodies := append(story.Begun(3, 3),
				meeting.GuestAdded{ID: "guest", Person: meeting.Person{Name: wrong}},
				meeting.Nominated{Election: story.MinistryAward, ID: "w", Name: wrong},
				meeting.NominationsClosed{Election: story.MinistryAward},
				meeting.ResultStated{ID: "r1", Election: story.MinistryAward, Winners: []meeting.ID{"w"}})
			if ownsAction {
				bodies = append(bodies, typedAction(story.ItemID(1), wrong))
			}
			b := board{story.OpenIn(t, lang.English, bodies), lang.Vietnamese}

			wantName := func(name, gone string) {
				t.Helper()
				m := b.M()
				names := fmt.Sprint(m.Guests, m.Round("r1").Winners(), m.Fact(meeting.ActionKey("typed")).Owner)
				storytest.WantText(t, names, name, "!"+gone)
			}
			b.Show(ui.AttendanceScreen).Press("right", "end", "ctrl+e", right, "f4").Want("What will change")
			b.saveCorrection()
			wantName(right, wrong)

			b.Press("ctrl+z")
			wantName(wrong, right)
			b.Press("ctrl+y")
			wantName(right, wrong)
		})
	}
}
