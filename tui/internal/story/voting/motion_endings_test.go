package voting_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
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
	bodies, err := meeting.After(s.M(), func() meeting.ID { last++; return meeting.ID(fmt.Sprint("next", last)) })
	s.Assert(err == nil, "%v", err)
	return bodies
}

// wantInForce fails the test unless the decisions in force have the given texts.
func wantInForce(s *story.Story, want ...string) {
	s.T.Helper()
	var got []string
	for _, d := range s.M().Decisions {
		if d.Struck == "" {
			got = append(got, paper.DecisionText(s.M(), d))
		}
	}
	s.Assert(fmt.Sprint(got) == fmt.Sprint(want), "the decisions in force are %q, want %q", got, want)
}

func TestAmendment_IsMinutedAsTyped(t *testing.T) {
	t.Parallel()
	for keys, resolution := range map[string]string{
		"":                          "That a shed be built.",
		"up enter":                  "That a shed be built.",
		"up right { in May.} enter": "That a shed be built in May.",
	} {
		s := withAmendmentForm(t)
		perform(s, "{To add a date.} enter {cleo} enter {dev} enter {12 8} f4 enter f4")
		s.WantRow(text.FinalWords[lang.English], "That a shed be built")
		perform(s, keys+" {15 5} f4 enter")
		result := "RESOLVED: " + resolution + " Carried as amended, 15 for"
		if resolution == "That a shed be built." { // the words are above
			result = "The motion was carried as amended, 15 for"
		}
		wantInMinutes(s, "MOTION: That a shed be built. Proposed by Alma",
			"AMENDMENT: To add a date. Proposed by Cleo Vane, seconded by Dev Marsh. Carried, 12 for",
			result)
	}
}

func TestAmendment_MayGiveOnlyNewText(t *testing.T) {
	t.Parallel()
	s := withAmendmentForm(t)
	perform(s, "up right {, with a door} f5 {12 8} f4 enter")
	wantInMinutes(s, "AMENDMENT: That the motion read “That a shed be built, with a door”. Carried")
	perform(s, "f4 {15 5} f4 enter")
	wantInMinutes(s, "AMENDMENT: That the motion read as below.", "RESOLVED: That a shed be built, with a door.")
}

func TestAmendment_WithoutNewTextShowsRoomNoOldWords(t *testing.T) {
	t.Parallel()
	s := withAmendmentForm(t)
	perform(s, "{To add a date.} f5 {12 8} f4 enter")
	p, _ := s.App.RoomPicture()
	s.Assert(strings.Contains(p.String(), "Carried") && !strings.Contains(p.String(), "as it now reads"),
		"the room view shows\n%s", p)
}

func TestFinalWords_InventNoAmendment(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"f4 f4 {15 5}").Answer(text.FinalWords, "That a hut be built")
	perform(s, "f4 enter")
	wantInMinutes(s, "MOTION: That a shed be built. Proposed by", "RESOLVED: That a hut be built. Carried, 15 for")
	wantNotPrinted(s, "mend")
	s.Assert(s.M().Alterations() == nil, "verify lists %+v", s.M().Alterations())
}

func TestFinalWords_RefuseResult(t *testing.T) {
	t.Parallel()
	s := withAmendmentForm(t)
	perform(s, "{To add a date.} f5 + f4 f4 f4 up {carried} enter +")
	s.WantNoEvents(func() { s.Press("enter") })
	s.WantWrapped("not its result")
}

func TestResult_TakesWhatChairSays(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"{20/20} enter enter": "Carried unanimously (20 votes).", "{20 of 20 (100%)} f4 enter": "unanimously (20",
		"{18/20} f4 enter": "Carried, 18 for, the others not counted.", "{12/8} f4 enter": "12 for, 8 against.",
		"{100%} f4 f4": "Quill. Carried unanimously (100%).", "{failed} f4 f4": "Quill. Lost.",
		"{Rejected unanimously} f4 f4": "Lost unanimously.", "{not put} f4 f4": "Quill. Not put.",
	} {
		wantInMinutes(inClub(t, moveMotion+"enter "+script), want)
	}
}

func TestResult_QueriesOtherTotal(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"enter {19/19}")
	s.WantNoEvents(func() { s.Press("f4") })
	s.WantWrapped("The number voting is 20, not 19.")
}

func TestResult_TakesOtherWords(t *testing.T) {
	t.Parallel()
	const debated, other = "f4 {Dev objects.} f4 ", "left enter "
	for script, want := range map[string]string{
		"enter " + other + "{not seconded} enter left left left f4 f4":   "MOTION: That a shed be built. $. Not seconded.",
		"enter " + other + "{won applause} enter right f4 f4":            "RESOLVED: That a shed be built. $. Won applause.",
		debated + other + "{sent to a panel} enter left left left f4 f4": "Result of the motion: sent to a panel.",
		debated + other + "{fell on the voices} enter right right f4 f4": "Result of the motion: fell on the voices.",
	} {
		s := inClub(t, moveMotion+script)
		wantInMinutes(s, strings.Replace(want, "$", "Proposed by Alma Reed, seconded by Boris Quill", 1))
		isDecided := strings.Contains(want, "applause") || strings.Contains(want, "fell")
		s.Assert((len(s.M().Decisions) == 1) == isDecided, "%s leaves the decisions %+v", script, s.M().Decisions)
		s.Assert(!strings.Contains(nextAgenda(s), "shed"), "%s returns on the next agenda", script)
	}
}

func TestResult_UnknownWordsEndNoMotion(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"not seconded", "postponed indefinitely", "other members disagree"} {
		s := inClub(t, moveMotion+"f4 f4 {"+typed+"} enter")
		s.Assert(s.M().Rounds[0].State == meeting.Open, "%q ended the motion", typed)
	}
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

func TestResult_QuotesMotionAfterAnother(t *testing.T) {
	t.Parallel()
	for result, want := range map[string]string{
		"{withdrawn} f4 f4": "The motion “That a shed be built” was withdrawn.",
		"{12 8} f4 enter":   "The motion “That a shed be built” was carried, 12 for, 8 against.",
	} {
		s := inClub(t, moveMotion+"f4 {Dev objects.} f5 {That Finn be heard} f5 + f4 f4 {Finn agrees.} f4 "+result)
		wantInMinutes(s, "Finn agrees. "+want)
	}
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
		s.Assert(len(paper.Extracts(s.M())) == 1, "the first decision still has an extract")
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
		s.Assert(len(paper.Extracts(s.M())) == 1 && s.M().Rounds[0].Reversed != "", "%s leaves both in force", result)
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

func TestResult_ShowsOwnWordsToRoom(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"enter {other words} enter {Agreed subject to a survey} enter right f4 enter")
	picture := roomview.Describe(lang.English, roomview.State{M: s.M()})
	s.Assert(strings.Contains(fmt.Sprint(picture.Details), "subject to a survey"), "the slide is %+v", picture)
}

func TestResult_IsStatedAlikeWithProxies(t *testing.T) {
	t.Parallel()
	proxy := meeting.HoldingGiven{Holding: meeting.Holding{
		ID: "h1", Principal: meeting.Party{Unit: story.MemberID(20)}, Route: meeting.ByProxy, People: 1, Votes: 1,
		Holder: meeting.Party{Unit: story.MemberID(1)},
	}}
	bodies := clubOfTwenty()
	bodies[2] = storytest.MarkPresent(19)
	s := story.OpenIn(t, lang.English, append(bodies, proxy))
	perform(s, moveMotion+"enter + f4 f4")
	s.Assert(s.M().Rounds[0].Carried() && s.M().Rounds[0].Stated != nil, "the motion is %+v", s.M().Rounds[0])
	wantInMinutes(s, "Quill. Carried.")
	perform(s, "ctrl+o {alma} enter")
	r := s.M().Rounds[0]
	s.Assert(r.Method == meeting.Poll && r.Proxies == 1, "the vote is by %s, with %d proxies", r.Method, r.Proxies)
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

func TestOtherWords_ChangedLaterAreListed(t *testing.T) {
	t.Parallel()
	const result = "left enter {%s} enter right enter "
	s := inClub(t, moveMotion+"f4 f4 "+fmt.Sprintf(result, "won applause")).Declare()
	perform(s, "ctrl+k enter "+fmt.Sprintf(result, "won cheers")+"enter")
	wantInMinutes(s, "Won cheers.")
	got := s.M().Alterations()
	s.Assert(len(got) == 1 && got[0].Was == "won applause", "verify lists %+v", got)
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

func TestResult_GivesUpSentenceAfterAmendment(t *testing.T) {
	t.Parallel()
	s := withAmendmentForm(t)
	perform(s, "{To add a date.} f5 + enter f4 enter {It was referred to a panel.} enter esc")
	wantInMinutes(s, "It was referred to a panel.")
	r := s.M().Rounds[0]
	s.Assert(r.State == meeting.Open && r.Subject == r.AsMoved, "the motion is %s, and reads %q", r.State, r.Subject)
}

func TestResult_OmitsUnknownVotesNeeded(t *testing.T) {
	t.Parallel()
	s := inClub(t, moveMotion+"enter {18/20}")
	s.WantWrapped("Carried. To pass: more than half of the votes cast. 18 in favour.")
}

func TestAmendment_OfUndoneMotionKeepsWords(t *testing.T) {
	s := inClub(t, moveMotion+"f4 f5 {Add a gutter}")
	s.Find("undo")
	s.Assert(len(s.M().Rounds) == 0, "the motion has not been undone")
	s.Press("ctrl+e").Want("▸ Motion", "Add a gutter")
}
