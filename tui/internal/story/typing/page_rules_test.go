package typing_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// wantOwners fails the test unless the saved page has one action for each of the owners.
func wantOwners(s *story.Story, owners ...string) {
	s.T.Helper()
	var got []string
	for _, a := range savedPage(s).Actions {
		got = append(got, a.Owner)
	}
	s.Assert(strings.Join(got, "|") == strings.Join(owners, "|"), "the owners are %q, want %q", got, owners)
}

func TestChangedLine_IsReadHoweverItChanged(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		page string
		keys []string
	}{
		"left with Find": {"It leaks.", []string{"Action: Dev to ring", "ctrl+f", "Roof", "esc"}},
		"replaced":       {"Todo: Dev to ring", []string{"ctrl+f", "Todo", "tab", "Action", "enter", "esc"}},
		"all replaced":   {"Agreed: Dev to ring", []string{"ctrl+f", "Agreed", "tab", "Action", "ctrl+a", "enter"}},
		"label added":    {"It leaks.\n- Dev to ring", []string{"up", "up", "end", "enter", "Actions:", "down"}},
		"label replaced": {"Agreed:\n- Dev to ring", []string{"ctrl+f", "Agreed", "tab", "Actions", "ctrl+a", "enter"}},
		"put in a list":  {"Actions:\nDev to ring", []string{"up", "tab", "down"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := pastePage(t, "# Roof", c.page).Press(c.keys...)
			wantOwners(s, "Dev Stone")
			s.Assert(len(savedPage(s).Decisions) == 0, "it is a decision too")
		})
	}
}

func TestChangedLine_IsReadAfterSaveAndCrash(t *testing.T) {
	t.Parallel()
	s := pastePage(t)
	s.Paste("# Roof\nAction: Dev to ring") // the heading saves the unfinished line too
	restartOnPage(s)
	wantOwners(s, "Dev Stone")
}

func TestAction_KeepsTickWhenJoinedAndSplit(t *testing.T) {
	t.Parallel()
	for name, keys := range map[string][]string{
		"joined":            {"home", "backspace", "enter"},
		"saved and changed": {"home", "backspace", "f2", "esc", "enter", "end", " Soon."},
		"split after label": {"home", "ctrl+right", "enter", "backspace"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := pastePage(t, "# Money", "All is well.", "Action: Boris to pay.").Press("up", "ctrl+k").Press(keys...)
			actions := savedPage(s).Actions
			s.Assert(len(actions) == 1 && actions[0].Done, "the actions are %+v", actions)
		})
	}
}

func TestCut_MovesVoteWithItsText(t *testing.T) {
	t.Parallel()
	for _, reword := range [][]string{nil, {"up", "end", "backspace", ". Good."}} {
		s := pastePage(t, "# Lawn", "It is green.", "# Other", "The grass is long.")
		s.Press("f5", "That we buy a mower", "ctrl+s").CountHands("3 1")
		s.Press("Boris objected.").Press(reword...)
		goToText(s, "grass")
		s.Press("shift+down", "shift+down", "shift+end", "ctrl+x")
		goToText(s, "green")
		printed := printedPage(s.Press("end", "enter", "ctrl+v"))
		hasMoved := strings.Contains(printed, "It is green.\nThe grass is long.")
		s.Assert(hasMoved && strings.Count(printed, "buy a mower") == 1, "%s", printed)
		m := storytest.LastMeeting(s)
		section, vote := minutes.FindEntry(paper.MinutesSections(m), meeting.VoteKey(m.Rounds[0].ID))
		s.Assert(section.Item.Name == "Lawn" && !vote.Omit, "the vote is under %q", section.Item.Name)
		s.Assert(isEditedResult(*vote) == (reword != nil), "the vote has the words %q", vote.Lines)
	}
}

func TestNotes_RefuseTooManyItems(t *testing.T) {
	t.Parallel()
	s := pasteNotes(t, strings.Repeat("# Plot\nWeeds.\n", editor.MaxPastedItems+1))
	s.Press("3/11/2020", "enter").Want("the limit is")
}

func TestAction_WarnsWhileLineAndListDiffer(t *testing.T) {
	t.Parallel()
	const warning = "The action list has another"
	s := pastePage(t, "Action: Boris to call the bank by 6 April.")
	s.Press("esc").Show(ui.DecisionsScreen).Press("right", "enter", "tab", "ctrl+u", "Dev Stone", "ctrl+s").
		Show(ui.MinutesScreen).Press("ctrl+n")
	goToText(s, "call the bank")
	s.Want(warning)
	s.Press("ctrl+e", "enter", "down", "More.", "f2", "esc").WantNot(warning)
	s.Press("up", "ctrl+d").Fill("Cleo Marsh", "6 April")
	s.Want(warning)
	s.Press("ctrl+f", "Boris to", "tab", "Cleo to", "ctrl+a", "enter").WantNot(warning)
	wantOwners(s, "Cleo Marsh")
}

func TestAction_OwnerFollowsWordsInForm(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "Action: Boris to call the bank by 6 April.")
	s.Press("esc").Show(ui.DecisionsScreen).Press("right", "enter", "ctrl+u", "Dev to call by 9 April.", "ctrl+s")
	wantOwners(s, "Dev Stone")
	s.Assert(strings.HasSuffix(savedPage(s).Actions[0].Due, "04-09"), "the due date is the old one")
}

func TestCorrectedName_ReachesActions(t *testing.T) {
	t.Parallel()
	s := typePage(t, "Present: Alma Reed, Cleo Marsj", "# Clocks", "Action: Cleo and Alma to order them.", "")
	goToText(s, "Marsj")
	s.Press("end", "backspace", "h", "ctrl+end")
	wantOwners(s, "Cleo Marsh, Alma Reed")
	s.Press("ctrl+z").Want("Alma Reed, Cleo Marsj")
	wantOwners(s, "Cleo Marsj, Alma Reed")
}

func TestCorrectedName_InFormReachesMotionAndAction(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Lawn", "Action: Boris to mow.")
	s.Press("f5", "That we buy a mower", "tab", "Boris Quill", "ctrl+s").CountHands("3 1")
	s.Press("esc").Show(ui.AttendanceScreen).Press("home", "down")
	s.Find(text.UnitEdit.Label[lang.English])
	s.Press("enter", "ctrl+u", "Boris Quince", "ctrl+s").Want("still has “Boris Quill”")
	wantOwners(s, "Boris Quince")
	s.Assert(savedPage(s).Rounds[0].Mover == "Boris Quince", "the mover keeps the old name")
}

func BenchmarkOpenNotes(b *testing.B) {
	for _, items := range []int{500, editor.MaxPastedItems, 5000} {
		b.Run(strconv.Itoa(items), func(b *testing.B) {
			for b.Loop() {
				s := story.OpenIn(b, lang.English, nil)
				s.Paste(strings.Repeat("# Plot\nIt has weeds.\nAgreed: to clear it.\n", items))
				s.Press("3/11/2020", "enter", "enter")
				s.Assert((len(s.MeetingIDs()) == 1) == (items <= editor.MaxPastedItems), "the limit does not apply")
			}
		})
	}
}

func TestLongText_IsShownWholeAfterEdit(t *testing.T) {
	t.Parallel()
	s, picture := story.OpenWithRoom(t, committeeInSession())
	s.Press("space").Paste("Opening words.\n" + strings.Repeat("The north tap has leaked again.\n", 250))
	s.Press("f2", "esc", "More.", "ctrl+e", "chieu doan", "enter")
	s.Assert(len(s.M().EditedEntryKeys()) > 1, "the text was not divided")
	s.Assert(strings.Contains(fmt.Sprint(picture()), "Opening words."), "the room sees %v", picture())
}

func TestCorrectedName_IsNotDoubledInCarriedAction(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Peter Wrigth", "Action: Peter to order it.", "")
	s.Press("f4", "enter", "Club", "enter")
	storytest.CreateNext(s, lang.English, "")
	s.Press("esc").Show(ui.AttendanceScreen).Press("ctrl+e", "ctrl+u", "Peter Wright", "ctrl+s")
	a := storytest.LastMeeting(s).Actions[0]
	s.Assert(a.Owner == "Peter Wright" && a.Mentions.Owner, "the action is %+v", a)
}
