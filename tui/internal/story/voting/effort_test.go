package voting_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget/dialog"
)

// clubOfTwenty returns an English meeting of twenty that has reached its item for voting, with an
// election for each of the given posts.
func clubOfTwenty(posts ...string) []meeting.Body {
	created := storytest.NumberedPeople(20, "Member %d", meeting.Britain, tally.Fraction{Num: 1, Den: 2})
	created.Items[3].Name = "Business"
	for i, name := range []string{"Alma Reed", "Boris Quill", "Cleo Vane", "Dev Marsh", "Eva Thorn", "Finn Oak"} {
		created.Units[i].Name = name
	}
	for _, post := range posts {
		id := meeting.ID(strings.ToLower(post))
		rule := meeting.Rule.WithSeats(meeting.Majorities()[0].Rule, 1).Contested()
		created.Elections = append(created.Elections,
			meeting.NewElection{ID: id, Name: post, Office: meeting.OtherOffice, Rule: rule})
	}
	return []meeting.Body{
		created,
		meeting.ItemBegun{Item: story.ItemID(1)},
		storytest.MarkPresent(20),
		meeting.ItemBegun{Item: story.ItemID(4)},
	}
}

// scriptStep matches a key, or text in braces.
var scriptStep = regexp.MustCompile(`\{[^}]*\}|\S+`)

// perform presses the keys in script, and types the text in braces. A digit or sign gets any Enter that
// it needs. It returns the number of those keys, and of the dialogs that opened. A picker that asks for
// another name counts once.
func perform(s *story.Story, script string) (keys, dialogs int) {
	s.T.Helper()
	for _, step := range scriptStep.FindAllString(script, -1) {
		before := s.App.Controls().Dialog()
		if typed, isText := strings.CutPrefix(step, "{"); isText {
			s.Wait(1)
			s.Type(strings.TrimSuffix(typed, "}"))
		} else {
			pressed := s.Presses
			if len(step) == 1 {
				step = story.Sign(step)
			}
			s.Press(step)
			keys += s.Presses - pressed
		}
		after := s.App.Controls().Dialog()
		asksAgain := dialog.TraitsOf(before).TakesFreeText && dialog.TraitsOf(after).TakesFreeText
		if after != nil && after != before && !asksAgain {
			dialogs++
		}
	}
	return keys, dialogs
}

// moveMotion fills in the form for a motion, as far as its seconder.
const moveMotion = "f5 {That a shed be built} enter {alma} enter {boris} "

// wantPrinted fails the test unless the minutes contain each of the given texts.
func wantPrinted(s *story.Story, texts ...string) {
	s.T.Helper()
	for _, want := range texts {
		s.Assert(strings.Contains(storytest.PrintedMinutes(s), want), "no %q in\n%s", want, storytest.PrintedMinutes(s))
	}
}

func TestEverydayVotes_TakeFewKeysAndDialogs(t *testing.T) {
	printed := func(texts ...string) func(*story.Story) { return func(s *story.Story) { wantPrinted(s, texts...) } }
	elected := func(method meeting.Method, want ...string) func(*story.Story) {
		return func(s *story.Story) {
			var got []string
			for _, r := range s.M().Rounds {
				s.Assert(r.Method == method, "%s was decided by %s", r.Subject, r.Method)
				got = append(got, r.Winners()...)
			}
			s.Assert(slices.Equal(got, want), "the winners are %v, want %v", got, want)
		}
	}
	lastMinutes := story.WithSetup(clubOfTwenty(), func(s *meeting.Setup) { s.Items[3].Type = meeting.LastTime })
	nominating := story.WithSetup(append(story.Begun(12, 12), meeting.ItemBegun{Item: story.ItemID(2)},
		meeting.ItemBegun{Item: story.ItemID(3)}), func(s *meeting.Setup) { s.Items[2].Type = meeting.Nomination })
	const nominateTwo, withReopen = "f4 {alma} enter {boris} enter f4 ", "f4 {12} enter {7} enter {1} f4 enter "
	tasks := []struct {
		name           string
		meeting        []meeting.Body
		before, script string
		check          func(*story.Story)
	}{
		{"carried", clubOfTwenty(), "", moveMotion + "enter + enter enter", printed("Quill. Carried.")},
		{
			"hands", clubOfTwenty(), "", moveMotion + "enter {17 2 1} f4 enter",
			printed("Carried, 17 for, 2 against, 1 abstaining."),
		},
		{
			"debate and amendment", clubOfTwenty(), "",
			moveMotion + "f4 {It costs 200.} enter {It leaks.} esc ctrl+e {That a hut be built} enter {cleo} enter " +
				"{dev} enter {12 7 1} f4 enter f4 {17 2 1} f4 enter",
			printed("It costs 200.", "12 for, 7 against", "That a hut be built.", "17 for"),
		},
		{"last minutes", lastMinutes, "", "f4 enter", printed("were approved")},
		{"roll call", clubOfTwenty(), "", moveMotion + "enter right f4", func(s *story.Story) {
			s.Assert(len(s.Sign("+").M().Rounds[0].Votes) == 1, "the roll call has not started")
		}},
		{"unopposed", clubOfTwenty("Chair"), "", "f4 {alma} enter f4 f4 enter", printed("unopposed")},
		{
			"contested", clubOfTwenty("Chair"), "", nominateTwo + "f4 right f4 {12} enter {8} f4 enter",
			elected(meeting.ShowOfHands, "Alma Reed"),
		},
		{
			"three posts", clubOfTwenty("Chair", "Clerk", "Treasurer"), "",
			nominateTwo + "f4 right tab tab right " + withReopen + "f4 f4 " + // the chair stays
				"f4 {boris} enter {cleo} enter f4 f4 " + withReopen +
				"f4 {cleo} enter {dev} enter f4 f4 " + withReopen,
			elected(meeting.ShowOfHands, "Alma Reed", "Boris Quill", "Cleo Vane"),
		},
		{
			"unplanned", clubOfTwenty(), "",
			"4 ctrl+o {Auditor} f4 {alma} enter {boris} enter f4 f4 left enter {20} f4 {12} enter {8} f4 enter",
			elected(meeting.SecretTotals, "Alma Reed"),
		},
		{
			"first ballot paper", nominating, "f4 {" + story.MemberNames[0] + "} enter", "f4 f4 f4 {12} f4",
			func(s *story.Story) {
				s.EnterPapers("1")
				s.Assert(len(s.M().Rounds[0].Papers) == 1, "the count has not started")
			},
		},
		{
			"two-thirds", story.Begun(12, 12), story.Show(ui.NominationsScreen), "ctrl+e tab {3} tab {2/3} tab right f4",
			func(s *story.Story) {
				rule := s.M().Elections[0].Rule
				s.Assert(rule.Quota == 3 && rule.Base == tally.Present && rule.Needed(12) == 8, "the rule is %+v", rule)
			},
		},
		{
			"heads", story.Begun(12, 12), story.Show(ui.DecisionsScreen),
			"ctrl+o {ông Lê Văn Na} enter {bà Vũ Thị Bo} enter left enter {05/QĐ} enter {1/12/2020} enter {Bộ trưởng} f4",
			printed("05/QĐ", "Lê Văn Na làm Trưởng Cụm"),
		},
	}
	allKeys, allDialogs := 0, 0
	for _, task := range tasks {
		t.Run(task.name, func(t *testing.T) {
			s := story.OpenIn(t, lang.English, task.meeting)
			perform(s, task.before)
			keys, dialogs := perform(s, task.script)
			t.Logf("%d keys, %d dialogs", keys, dialogs)
			allKeys, allDialogs = allKeys+keys, allDialogs+dialogs
			task.check(s)
		})
	}

	t.Logf("in all: %d keys, %d dialogs", allKeys, allDialogs)
	if allKeys > 121 || allDialogs > 38 {
		t.Errorf("the tasks take %d keys and %d dialogs, want at most 121 and 38", allKeys, allDialogs)
	}
}
