package voting_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/votes"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// withAmendmentForm returns a meeting in which the form for an amendment to moveMotion is open.
func withAmendmentForm(t *testing.T) *story.Story {
	t.Helper()
	return inClub(t, moveMotion+"f4 esc ctrl+e")
}

// wantInMinutes fails the test unless the minutes contain each of the texts, whatever their styles
// and paragraphs.
func wantInMinutes(s *story.Story, texts ...string) {
	s.T.Helper()
	minutes := storytest.Normalise(strings.ReplaceAll(storytest.MinutesAsMarkdown(s.T.(*testing.T), s.M()), "*", ""))
	for _, want := range texts {
		s.Assert(strings.Contains(minutes, want), "no %q in\n%s", want, minutes)
	}
}

// nextAgenda returns the names of the items on the agenda of the meeting after s.
func nextAgenda(s *story.Story) string {
	s.T.Helper()
	var names []string
	for _, it := range nextMeeting(s)[0].(meeting.Created).Items {
		names = append(names, it.Name)
	}
	return strings.Join(names, "\n")
}

// nextMeeting returns the event payloads that set up the meeting after s.
func nextMeeting(s *story.Story) []meeting.Body {
	s.T.Helper()
	last := 0
	bodies, err := fixture.NextMeeting(s.M(), func() meeting.ID { last++; return meeting.ID(fmt.Sprint("next", last)) })
	s.Assert(err == nil, "%v", err)
	return bodies
}

// wantInForce fails the test unless the decisions in force have the given texts.
func wantInForce(s *story.Story, want ...string) {
	s.T.Helper()
	var got []string
	for _, d := range s.M().Decisions {
		if d.Struck == "" {
			got = append(got, votes.DecisionText(s.M(), d))
		}
	}
	s.Assert(fmt.Sprint(got) == fmt.Sprint(want), "the decisions in force are %q, want %q", got, want)
}

func TestMotion_PostponedIndefinitelyDoesNotReturn(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"f4 esc delete right right enter {indefinitely} f4 enter")
	wantInMinutes(s, "Quill. Postponed indefinitely.")
	s.Assert(!strings.Contains(nextAgenda(s), "shed"), "the next agenda is\n%s", nextAgenda(s))
}

func TestMotion_ReturnsWithItsOpenAmendment(t *testing.T) {
	t.Parallel()
	for _, script := range []string{
		"f4 {postponed} f4 f4 f4 {postponed} f4 f4", "esc up enter delete right right f4 enter",
	} {
		s := withAmendmentForm(t)
		perform(s, "{To add a door} f4 "+script)
		wantInMinutes(s, "To add a door. Postponed.", "The motion “That a shed be built” was postponed.")
		bodies := nextMeeting(s)
		created := bodies[0].(meeting.Created)
		marked := meeting.UnitsMarked{Status: meeting.Present}
		for _, u := range created.Units {
			marked.Units = append(marked.Units, u.ID)
		}
		bodies = append(bodies, marked)
		for _, it := range created.Items {
			if it.Motion() == "That a shed be built" {
				bodies = append(bodies, meeting.ItemBegun{Item: it.ID})
			}
		}
		next := story.OpenIn(t, lang.English, bodies).Press("f5", "ctrl+s")
		wantInMinutes(next, "MOTION: That a shed be built.", "AMENDMENT: To add a door.")
	}
}

func TestClosing_NamesUnfinishedMotion(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"f4 f8 enter {not put} f4 f4 f8 enter":           "Quill. Not put.",
		"f4 f8 down enter enter":                         "Quill. No result was recorded.",
		"f4 {Dev objects.} f8 down enter enter":          "Dev objects. No result was recorded for the motion.",
		"enter {12 8} f4 esc f8 down enter enter":        "No result was recorded. The hands counted were 12 for, 8 against.",
		"f4 esc ctrl+e {To wait} f4 f8 down enter enter": "No result was recorded for the motion “That a shed be built”.",
	} {
		s := inClub(t, moveMotion+script)
		s.Assert(s.M().Finishing(), "%s leaves the meeting open", script)
		wantInMinutes(s, want)
	}
	inClub(t, moveMotion+"f4 f8").Want("No result yet: That a shed be built")
}

func TestTie_OffersCastingVote(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"enter {10 10} f4")
	s.WantWrapped("Casting vote: the Chair votes in favour")
	perform(s, "enter")
	wantInMinutes(s, "Lost, 10 for, 10 against.")
	for _, script := range []string{"f4 + ctrl+y", "ctrl+s - + ctrl+y"} {
		wantInMinutes(inClub(t, moveMotion+"enter {10 10} "+script),
			"Carried on the Chair", "casting vote, 10 for, 10 against.")
	}
	r := inClub(t, moveMotion+"enter {10 10} f4 + esc ctrl+z").M().Rounds[0]
	s.Assert(r.Cast == nil && r.Ties == nil, "one undo left the casting vote %v, %v", r.Cast, r.Ties)
}

const carriedMotion = moveMotion + "enter {12 8} f4 enter "

func TestDecision_IsReconsidered(t *testing.T) {
	t.Parallel()
	const again = "f5 {That a shed be built.} f5 "
	for _, script := range []string{
		"f2 {reconsider} enter enter enter f4 {8 12} f4 enter", again + "{8 12} f4 ctrl+r", again + "- enter ctrl+r",
		again + "{8 12} f4 ctrl+y f2 {reconsider} enter down enter {last motion recon} enter",
	} {
		s := inClub(t, carriedMotion+script)
		wantInMinutes(s, "Carried, 12 for, 8 against.", "later reconsidered, and no longer stands.", "Lost")
		wantNotPrinted(s, "RESOLVED")
		wantInForce(s, "MOTION: That a shed be built. Lost.")
		s.Assert(len(paper.KindNamed("extract").Build(s.M())) == 1, "the first decision still has an extract")
		s.Assert(s.M().Alterations() == nil && s.M().ResultChanges() == nil, "%s counts as a correction", script)
	}
	wantInForce(inClub(t, carriedMotion+again+"{8 12} f4 ctrl+y"),
		"RESOLVED: That a shed be built.", "MOTION: That a shed be built. Lost.")
}

func TestRepeatedMotion_HasNoDefaultAnswerUnderSameItem(t *testing.T) {
	t.Parallel()
	const again, first = "f5 {That a shed be built.} f5 ", "RESOLVED: That a shed be built."
	for _, result := range []string{"{8 12} f4", "{15 5} f4", "- enter", "+ enter", "= f4"} {
		s := inClub(t, carriedMotion+again+result)
		s.WantWrapped("Does this vote reconsider and replace that decision, or is it a separate motion?")
		perform(s, "enter f4 enter")
		s.Want("Press the key beside your answer.", "[ Ctrl+R Reconsider", "[ Ctrl+Y Separate motion")
		s.Assert(strings.Contains(s.KeyHints(), "Ctrl+R"), "the footer names only one answer")
		s.Assert(len(s.M().Decisions) == 1, "after %s, Enter or F4 declared the result", result)
		perform(s, "ctrl+r")
		s.Assert(len(paper.KindNamed("extract").Build(s.M())) == 1 && s.M().Rounds[0].Reversed != "",
			"%s leaves both in force", result)
	}
	mirrored := inClub(t, carriedMotion)
	mirrored.UseOneScreen()
	perform(mirrored, again+"{8 12} f4 enter")
	mirrored.Want("[ Ctrl+R Reconsider", "[ Ctrl+Y Separate motion")
	s := inClub(t, carriedMotion+"f4")
	s.Assert(s.M().RunningItem().ID != s.M().Rounds[0].Item, "the next item has not begun")
	perform(s, again+"{15 5} f4 enter")
	wantInForce(s, first, first)
}

func TestResolution_IsRescindedByCarriedMotion(t *testing.T) {
	t.Parallel()
	const rescind = "f2 {rescind} enter enter down enter f5 "
	const words = "That the decision “That a shed be built” be rescinded."
	s := inClub(t, carriedMotion+rescind+"{15 5} f4 enter")
	wantInMinutes(s, "12 for, 8 against.", "This decision was later rescinded", "Carried, 15 for, 5 against.")
	wantInForce(s, "RESOLVED: "+words)
	wantInForce(inClub(t, carriedMotion+rescind+"- f4 f4"),
		"RESOLVED: That a shed be built.", "MOTION: "+words+" Lost.")
}

func TestRescission_IsConfidentialWithItsDebate(t *testing.T) {
	t.Parallel()
	const rescind = "f4 f2 {rescind} enter enter down enter f4 {Dev says the shed leaks.} "
	const conceal = "esc esc 1 end up f2 {make this item confidential} enter f4 "
	for _, script := range []string{
		rescind + "f4 {15 5} f4 enter " + conceal, rescind + conceal + "f4 {15 5} f4 enter",
		rescind + conceal + "f4 {postponed} f4 f4", rescind + conceal,
	} {
		s := inClub(t, carriedMotion+script)
		s.Assert(s.App.Controls().Dialog() == nil && s.M().HasClosedSession(), "%s is unfinished", script)
		wantNotPrinted(s, "shed")
		storytest.WantDocument(t, paper.ConfidentialDocuments(s.M())[:1], "be rescinded", "Dev says the shed leaks.")
	}
	wantInMinutes(inClub(t, carriedMotion+rescind+"f4 {15 5} f4 enter {Eva thanks all.} "+conceal), "Eva thanks all.")
}

func TestEndings_AreMinutedInVietnamese(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"f5 {5/5} f4 enter": "05", "f5 {100%} f4 f4": "nhất trí 100% thông qua",
		"f5 left enter {chuyển Ban Thường vụ} enter left f4 enter":         "“Mua bàn”. Chuyển Ban Thường vụ.",
		"f4 {Ông Na phản đối.} f4 left enter {để sau} enter left f4 enter": "Kết quả về nội dung này: để sau.",
		"f4 f8 down enter enter":                                   "Không có kết quả nào được ghi cho nội dung này.",
		"f4 esc ctrl+e {Thêm ghế} f5 - f4 f4 f4 {rut} f4 f4":       "Người đề xuất đã rút nội dung “Mua bàn”.",
		"f4 esc ctrl+e up {Mua ghế} f5 - f4 f4":                    "sửa thành “Mua ghế”",
		"f5 + f4 f4 f2 {bai bo} enter enter down enter f5 + f4 f4": "sau đó được bãi bỏ và không còn hiệu lực.",
	} {
		s := story.Open(t, story.Begun(5, 5))
		perform(s, "f5 {Mua bàn} "+script)
		wantInMinutes(s, want)
	}
}

func TestTypedDecision_EditedAfterCloseIsListed(t *testing.T) {
	t.Parallel()
	s := inClub(t, "{Decision: Buy one boat} enter f8 enter")
	s.Assert(s.M().Finishing() && s.M().Alterations() == nil, "verify lists %+v", s.M().Alterations())
	s.Press("ctrl+f", "one boat", "esc", "end", " and a van", "esc")
	got := s.M().Alterations()
	s.Assert(len(got) == 1 && got[0].Was == "Buy one boat" && got[0].Now == "Buy one boat and a van",
		"verify lists %+v", got)
}
