package console_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

// These tests correct a fact that was edited before, or that looks like another.

func TestEditedFact_IsCorrectedFromItsPresentValue(t *testing.T) {
	t.Parallel()
	heads := meeting.Heads{ID: "again", Year: 2021, Head: meeting.Person{Name: "Nia Next"}, Number: "Edited"}
	guest := meeting.Guest{ID: "g1", Person: meeting.Person{Name: "Ivy Guest", Office: "Edited"}}
	for _, edit := range []meeting.Body{
		meeting.SpeechChanged{ID: "s1", Speaker: "Ivy Guest", Topic: "the Edited ditch"},
		meeting.DecisionChanged{Decision: "dec", Text: "Paint the Edited gate"},
		meeting.ActionChanged{ID: "d1", Text: "Book the Edited choir"},
		meeting.GuestChanged{Guest: guest},
		meeting.HeadsAnnounced{Heads: heads},
	} {
		t.Run(edit.Kind(), func(t *testing.T) {
			s := openClosed(t, lang.English, edit)
			s.find("Edited").Press("ctrl+e", "enter")
			s.fill("Edited", "Mended")
			s.save()
			s.Assert(strings.Contains(s.documents("minutes"), "Mended"), "the minutes lack the correction")
			s.Assert(!strings.Contains(s.documents("minutes"), "Edited"), "the earlier edit still prints")
		})
	}
}

func TestNextHead_KeepsDeputyWhoWasAddedAfterClose(t *testing.T) {
	t.Parallel()
	heads := meeting.Heads{ID: "again", Year: 2021, Head: meeting.Person{Name: "Nia Next"}}
	heads.Deputies = []meeting.Person{{Name: "Dot Deputy"}}
	s := openClosed(t, lang.English, meeting.HeadsAnnounced{Heads: heads})
	s.find("Nia Next").Press("ctrl+e", "enter")
	s.fill("Nia Next", "Uma Other")
	s.save()
	s.Assert(s.M().Heads.Head.Name == "Uma Other" && len(s.M().Heads.Deputies) == 1, "the heads are %v", s.M().Heads)
}

func TestOfficerWithTwoRoles_IsCorrectedInRoleOfLine(t *testing.T) {
	t.Parallel()
	teller := meeting.Officer{ID: "o4", Role: meeting.Teller, Person: meeting.Person{Name: "Kit Quill"}}
	s := openClosed(t, lang.English, meeting.OfficerAdded{Officer: teller})
	s.find("Tellers: ").Press("end", "left", "left", "ctrl+e", "enter")
	s.fill("Kit Quill", "Flo Wren")
	s.save()
	s.Assert(s.M().With(meeting.Teller)[0].Person.Name == "Flo Wren", "the teller is unchanged")
	s.Assert(s.M().With(meeting.Secretary)[0].Person.Name == "Kit Quill", "the secretary changed")
}

func participationOf(member int, p meeting.Participation) meeting.Body {
	person := meeting.PersonParticipation{ID: story.MemberID(member), Participation: p}
	return meeting.ParticipationSet{People: []meeting.PersonParticipation{person}}
}

func TestSharedReason_IsCorrectedForMemberAtCursor(t *testing.T) {
	t.Parallel()
	same := participationOf(6, meeting.Participation{Excuse: "flooding"})
	s := openClosed(t, lang.English, same, meeting.Closed{Draft: true})
	s.find("Gus Pike (flood").Press("ctrl+e", "enter")
	s.fill("flooding", "snow")
	s.save()
	s.wantOnce("Gus Pike (snow")
}

func TestRights_ChangedAfterVoteHaveOwnAnswer(t *testing.T) {
	t.Parallel()
	late := participationOf(6, meeting.Participation{Group: "Staff"})
	s := openClosed(t, lang.English, late, meeting.Closed{Draft: true})
	s.find("Flo Wren").Press("ctrl+e").Type("took part 35")
	s.Press("enter").Want("Staff")
}

func TestRewording_DoesNotOfferToReverseLaterCorrection(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("", "Red Barn", "Old Hall").Press("ctrl+e", "down", "enter")
	s.fill("Red Barn", "New Shed")
	s.save()
	s.find("Old Hall").Press("ctrl+e").Want("What is wrong?")
	s.WantNot("→")
}

func TestRewording_PointsAtDifferenceNearestCursor(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("", "Present", "Attending").typeOver("", "Flo Wren", "Flo Wran").Press("ctrl+e").WantRow("▸", "Flo Wren")
}

func TestRewording_KeepsOwnCapitalsAfterCorrection(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.typeOver("The ", "meeting closed at 2.30", "MEETING closed at 2.45").Press("ctrl+e", "enter")
	s.fill("30", "45")
	s.save()
	s.wantOnce("MEETING closed at 2.45")
}

func TestInterest_IsCorrectedInItsOwnForm(t *testing.T) {
	t.Parallel()
	s := openClosed(t, lang.English)
	s.find("did not vote").Press("ctrl+e", "down", "enter", "enter").Want("Di Frost", "Báo cáo tổng kết", "landlord")
	s.Press("right")
	s.save()
	s.wantOnce("(landlord), left the room")
}
