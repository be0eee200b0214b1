package render_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/theme"
)

var startTime = time.Date(2020, 12, 18, 14, 0, 0, 0, meeting.Zone)

// votingOnAward returns the events of a meeting of five members who are about to
// nominate candidates for two seats of the award "t1".
func votingOnAward(l lang.Lang) []meeting.Body {
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	rule.Quota, rule.Marks, rule.Threshold = 2, 2, tally.Fraction{Den: 1}
	setup := meeting.Setup{
		Info: meeting.Info{
			Title:        lang.Text{"Hội nghị tổng kết thi đua năm 2020", "Annual Conference 2020"}[l],
			Organisation: lang.Text{"Cụm thi đua số 1", "Riverside Federation"}[l],
			Head:         "President", Deputy: "Vice-President",
			Year: 2020, Start: startTime, Quorum: tally.Fraction{Num: 2, Den: 3},
		},
		Officers: []meeting.Officer{{ID: "o1", Role: meeting.HeadTeller, Person: meeting.Person{Name: "An"}}},
		Items:    []meeting.NewItem{{ID: "i1", Name: lang.Text{"Bỏ phiếu", "Elections"}[l], Type: meeting.Balloting}},
		Elections: []meeting.NewElection{
			{ID: "t1", Name: lang.Text{"Cờ thi đua Ngành", "Committee"}[l], Office: meeting.Award, Rule: rule},
		},
	}
	if l == lang.English {
		setup.Info.Locale = meeting.Locale{Language: meeting.Britain, Offset: 7 * 60}
	}
	present := meeting.UnitsMarked{Status: meeting.Present}
	for i := range 5 {
		member := meeting.NewUnit{ID: meeting.ID(fmt.Sprint("u", i)), Name: fmt.Sprint("Member ", i)}
		setup.Units, present.Units = append(setup.Units, member), append(present.Units, member.ID)
	}
	return []meeting.Body{meeting.Created{Setup: setup}, meeting.ItemBegun{Item: "i1"}, present}
}

// record applies bodies to m.
func record(t rapid.TB, m *meeting.Meeting, bodies ...meeting.Body) {
	t.Helper()
	for _, body := range bodies {
		e, err := m.Decide(body, startTime, startTime, "secretary")
		if err == nil {
			err = m.Apply(e)
		}
		if err != nil {
			t.Fatalf("%s: %v", body.Kind(), err)
		}
	}
}

// candidateTag returns a word that occurs only in the name of candidate i.
func candidateTag(i int) string { return fmt.Sprintf("Q%02dz", i) }

// From the nominations to the result, a slide of one page shows every name that
// belongs on it, and the heading that names the award. Up to 30 short names
// need only one page, even above the control strip of an 80×24 terminal.
func TestDraw_OnePageListShowsEveryCandidate(t *testing.T) {
	words := rapid.SampledFrom([]string{"Vụ", "Pháp", "luật", "Nguyễn", "-", "Müller", "International", "中村"})
	rapid.Check(t, func(t *rapid.T) {
		l := rapid.SampledFrom([]lang.Lang{lang.Vietnamese, lang.English}).Draw(t, "language")
		f := widget.Frame{
			W: rapid.IntRange(60, 200).Draw(t, "w"), H: rapid.IntRange(15, 50).Draw(t, "h"), Lang: l,
			Theme: theme.New(theme.Dark, true, theme.TrueColour), NoQuadrants: rapid.Bool().Draw(t, "windows console"),
		}
		m := &meeting.Meeting{}
		record(t, m, votingOnAward(l)...)
		award := m.Election("t1")

		count, maxWords := rapid.IntRange(2, 45).Draw(t, "candidates"), rapid.IntRange(1, 7).Draw(t, "words")
		var names []string
		for i := range count {
			parts := rapid.SliceOfN(words, 0, maxWords).Draw(t, "name")
			names = append(names, strings.Join(append(parts, candidateTag(i)), " "))
			nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint("x", i)), Name: names[i]}
			record(t, m, meeting.Nominated{Election: award.ID, NewNominee: nominee})
		}
		check := func(choice roomview.Choice, want []string) {
			p := roomview.Describe(l, roomview.State{M: m, Choice: choice, Theme: theme.Ceremony})
			readable, paged := render.ReadSlide(f, p)
			roomy := f.W >= 80 && f.H >= 21
			if paged && roomy && count <= 30 && maxWords == 1 {
				t.Fatalf("%s turns pages for %d short names", p.State, count)
			}
			for _, phrase := range append(slices.Clone(want), strings.ReplaceAll(p.Heading, "\u00a0", " ")) {
				for word := range strings.FieldsSeq(phrase) {
					if !paged && !strings.Contains(readable, word) {
						t.Fatalf("%s lacks %q:\n%s", p.State, phrase, strings.Join(render.Draw(f, p, 0), "\n"))
					}
				}
			}
		}
		check(roomview.Choice{}, names)

		record(t, m, meeting.NominationsClosed{Election: award.ID}, meeting.RoundOpened{ID: "r1", Election: award.ID},
			meeting.PapersIssued{Round: "r1", Issued: 5})
		for range 5 {
			marks := slices.Repeat(tally.Marks{tally.None}, count)
			for _, i := range rapid.SliceOfN(rapid.IntRange(0, count-1), 1, 2).Draw(t, "marked") {
				marks[i] = tally.Agree
			}
			record(t, m, meeting.PaperSealed{Round: "r1", Marks: marks})
		}
		check(roomview.Choice{}, names)

		verdict, err := m.Round("r1").Count()
		if err != nil {
			t.Fatal(err)
		}
		record(t, m, meeting.RoundDeclared{Round: "r1", Verdict: verdict, Calculator: tally.Version, Decision: "r1"})
		if verdict.Status == tally.Tied {
			check(roomview.Choice{}, verdict.Tied)
		} else {
			check(roomview.Choice{}, verdict.Elected)
		}
		check(roomview.PinScene(m, roomview.Scene{Kind: roomview.ResultTable, ID: "r1"}), names)
	})
}

func TestDraw_MotionHasBarOnceVotesAreCounted(t *testing.T) {
	m, f := &meeting.Meeting{}, widget.Frame{W: 80, H: 21, Theme: theme.New(theme.Dark, true, theme.NoColour)}
	record(t, m, votingOnAward(lang.English)...)
	rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
	record(t, m, meeting.RoundOpened{ID: "r1", Question: "To mend the roof", Rule: &rule},
		meeting.PapersIssued{Round: "r1", Issued: 5},
		meeting.PaperSealed{Round: "r1", Marks: tally.Marks{tally.Agree}})
	shown := strings.Join(render.Draw(f, roomview.Describe(lang.English, roomview.State{M: m}), 0), "\n")
	if !strings.Contains(shown, "│") || !strings.Contains(shown, "·····") {
		t.Errorf("there is no bar with a pass mark:\n%s", shown)
	}
}
