package papertest_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

var fiveOfClubPresent = meeting.UnitsMarked{Units: []meeting.ID{"k", "l", "m", "a", "b"}, Status: meeting.Present}

// partlyMarkedClub returns a club with concise minutes, whose accounts began at 7.30 pm. Five members are
// present, and the others are unmarked.
func partlyMarkedClub(t *testing.T) *papertest.Meeting {
	t.Helper()
	return papertest.NewClub(t).Concise().At(19, 30, fiveOfClubPresent, meeting.ItemBegun{Item: "accounts"})
}

func TestDocuments_OmitQuorumWithoutMembersOrCount(t *testing.T) {
	h := papertest.NewClub(t, func(s *meeting.Setup) { s.Units = nil }).Concise().
		Now(meeting.DefaultsMarked{Proposed: []meeting.Default{meeting.DefaultQuorum}}).
		Now(meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultQuorum}}).
		At(19, 30, meeting.ItemBegun{Item: "accounts"})
	vote := meeting.RoundOpened{ID: "r", Question: "That we adjourn", Rule: new(meeting.MotionRule())}
	if h.M.Check(vote, h.M.Head().At) == nil {
		t.Error("a counted vote opens without any attendance")
	}

	for kind, text := range documentsAsText(h.Now(meeting.Closed{Draft: true}).M) {
		if strings.Contains(text, "no quorum") {
			t.Errorf("%s denies the quorum:\n%s", kind, text)
		}
	}
	h.WantNotInMinutes("quorum")
}

func TestMinutes_ListUnmarkedMembersOnlyInFullRecord(t *testing.T) {
	h := partlyMarkedClub(t).WantMinutes("5 of 12").WantNotInMinutes("Not marked")
	if full := documentsAsText(h.M)["full-record"]; !strings.Contains(full, "Not marked") {
		t.Errorf("the full record omits the unmarked members:\n%s", full)
	}
}

func TestDocuments_DoNotCountClerkAsMember(t *testing.T) {
	clerk := meeting.PersonParticipation{ID: "j", NoVote: true}
	h := partlyMarkedClub(t).Now(meeting.ParticipationSet{People: []meeting.PersonParticipation{clerk}},
		meeting.UnitsMarked{Units: []meeting.ID{"j"}, Status: meeting.Excused})

	h.WantMinutes("5 of 11 members", "Not present, without a vote: Member J (apologies).")
	papertest.WantInDocument(t, paper.KindNamed("signin").Build(h.M)[0], "Members 11, and 1 without a vote;")
}

func TestMinutes_NameClerkWithoutVoteOnceInHead(t *testing.T) {
	noVote := meeting.PersonParticipation{ID: "di", NoVote: true}
	h := papertest.NewClub(t, func(s *meeting.Setup) {
		s.Info.Settings.Persons = true
		clerk := meeting.Person{Name: "Di", Office: "Clerk"}
		s.Units = append(s.Units, meeting.NewUnit{ID: "di", Name: "Di", Representative: clerk})
		s.Officers = []meeting.Officer{{ID: "o", Role: meeting.Secretary, Person: clerk}}
	})
	h.Concise().At(19, 30, fiveOfClubPresent, meeting.ParticipationSet{People: []meeting.PersonParticipation{noVote}},
		meeting.UnitsMarked{Units: []meeting.ID{"di"}, Status: meeting.Present}, meeting.ItemBegun{Item: "accounts"})
	h.WantMinutes("Also present, without a vote: Di (Clerk).").WantNotInMinutes("Clerk: Di")
}

func TestMinutes_NameChairsInTurnDespiteClosedItem(t *testing.T) {
	partlyMarkedClub(t).Now(hidingOf("accounts"), meeting.ChairTaken{Who: "Member A"}).
		Now(meeting.ItemBegun{Item: "other"}).
		WantMinutes("In the chair: Member K; then Member A.").WantNotInMinutes("for item", "took the chair")
}

func TestMinutes_GiveStartOfClosedSessionOnlyIfKnown(t *testing.T) {
	const fromStart, withoutStart = "closed session from 7.30", "closed session until 7.50"
	hide, show := hidingOf("accounts"), meeting.ConfidentialitySet{Item: "accounts"}
	explain := hide
	explain.Ground = "staffing"

	for name, c := range map[string]struct {
		byMinute map[int]meeting.Body
		want     string
	}{
		"in the first minute": {map[int]meeting.Body{31: hide}, fromStart},
		"midway":              {map[int]meeting.Body{40: hide}, withoutStart},
		"after the item":      {map[int]meeting.Body{55: hide}, fromStart},
		"reason added later":  {map[int]meeting.Body{30: hide, 40: explain}, fromStart},
		"public in between":   {map[int]meeting.Body{30: hide, 31: show, 40: hide}, withoutStart},
	} {
		t.Run(name, func(t *testing.T) {
			h := partlyMarkedClub(t)
			c.byMinute[50] = meeting.ItemBegun{Item: "other"}
			for minute := range 60 {
				if b, ok := c.byMinute[minute]; ok {
					h.At(19, minute, b)
				}
			}
			h.WantMinutes(c.want)
		})
	}

	partlyMarkedClub(t).At(19, 30, hide).Undo().At(19, 40, hide).At(19, 50, meeting.ItemBegun{Item: "other"}).
		WantMinutes(withoutStart)
}

func postponementOfOtherBusiness(reason string) meeting.ItemSetAside {
	return meeting.ItemSetAside{Item: "other", Disposal: meeting.ItemPostponed, Reason: reason}
}

func TestMinutes_ContinuePostponementWithReason(t *testing.T) {
	for reason, want := range map[string]string{
		"to the next meeting": "The item was postponed to the next meeting.",
		"Until May.":          "The item was postponed until May.",
		"too late":            "The item was postponed: too late.",
		"to be taken on:":     "The item was postponed.",
	} {
		partlyMarkedClub(t).Now(postponementOfOtherBusiness(reason), meeting.Closed{Draft: true}).WantMinutes(want)
	}
}

func TestMinutes_PresenterKeepsOfficeFromAgenda(t *testing.T) {
	for typed, want := range map[string]string{
		", Phó Trưởng Cụm": "An Văn Ba, Phó Trưởng Cụm",
		", Vụ trưởng":      "An Văn Ba, Vụ trưởng.",
		"":                 "An Văn Ba, Vụ trưởng Vụ Ba",
	} {
		presenter := "Đồng chí An Văn Ba" + typed
		report := meeting.NewItem{ID: "own", Name: "Báo cáo quỹ", Type: meeting.Report, Who: presenter}
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Units[2].Name, s.Units[2].Representative = "Vụ Ba", meeting.Person{Name: "An Văn Ba", Office: "Vụ trưởng"}
			s.Items = append(s.Items, report)
		})
		h.Concise().CallRoll().Now(meeting.ItemBegun{Item: "own"}).Now(meeting.ItemFinished{Item: "own"}).
			WantMinutes("Báo cáo quỹ", want)
	}
}

func TestMinutes_KeepTheirSentencesOnceSigned(t *testing.T) {
	h := partlyMarkedClub(t).At(19, 40, hidingOf("accounts"), postponementOfOtherBusiness("until May")).
		At(19, 50, meeting.ItemBegun{Item: "next"}, meeting.ChairTaken{Who: "Member A"}).
		At(19, 55, meeting.Closed{Draft: true})

	draft := fmt.Sprint(papertest.BodyLines(paper.Minutes(h.M)))
	if signed := fmt.Sprint(papertest.BodyLines(paper.Minutes(h.Now(paper.Sign(h.M)...).M))); signed != draft {
		t.Errorf("signing changes\n%s\nto\n%s", draft, signed)
	}
}
