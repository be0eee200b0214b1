package papertest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/internal/papertest"
)

// This file has the meetings of own_words_test.go.

// openParish returns a council of five, all of whom are "Cllr", at its elections. It has one seat, which
// is named election.
func openParish(t *testing.T, l meeting.Language, election string) *papertest.Meeting {
	t.Helper()
	asCouncil := func(s *meeting.Setup) {
		s.Info.Locale.Language, s.Info.Settings = l, meeting.Settings{Persons: true}
		s.Units = papertest.ParsePersonMembers("Cllr Ada Reed, Chair", "Cllr Ben Holt, Secretary", "Cllr Cy Marsh",
			"Cllr Di Frost", "Cllr Ed Lake")
		s.Officers = []meeting.Officer{{ID: "chairing", Role: meeting.Chair, Person: meeting.Person{Name: "Ada Reed"}}}
		s.Elections = s.Elections[1:]
		s.Elections[0].Name, s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = election, 1, 1
	}
	h := papertest.NewClub(t, asCouncil).Concise()
	return h.At(19, 25, meeting.UnitsMarked{Units: []meeting.ID{"p1", "p2", "p3", "p4"}, Status: meeting.Present}).
		At(19, 30, meeting.ItemBegun{Item: "roll"}).Now(meeting.ItemBegun{Item: "elections"})
}

// holdParishElection nominates three councillors, of whom Di Frost withdraws for the given reason. The
// others tie, and the chair chooses Cy Marsh.
func holdParishElection(h *papertest.Meeting, reason string) *papertest.Meeting {
	h.T.Helper()
	const title = "committee"
	for _, n := range []meeting.NewNominee{
		{ID: "cy", Unit: "p3", By: "Ada Reed"}, {ID: "di", Unit: "p4"}, {ID: "ed", Unit: "p5"},
	} {
		h.Now(meeting.Nominated{Election: title, NewNominee: n})
	}
	h.Now(meeting.NomineeSeconderSet{Election: title, Nominee: "cy", Seconder: "Ben Holt"},
		meeting.NomineeRuled{Election: title, Nominee: "di", Standing: meeting.Withdrawn, Reason: reason},
		meeting.NominationsClosed{Election: title}, meeting.RoundOpened{ID: "r", Election: title},
		meeting.PapersIssued{Round: "r", Issued: 4})
	for _, marks := range []string{"10", "01", "10", "01"} {
		h.Now(meeting.PaperSealed{Round: "r", Marks: h.ParseMarks(marks)})
	}
	return h.Declare(0, h.Minute()+1, "r", "").
		Now(meeting.RoundSettled{ID: "s", Round: "r", Way: meeting.ChairWay, Chosen: []meeting.ID{"cy"}})
}

// amendAndCarry moves a motion and an amendment in the given words, and carries both.
func amendAndCarry(h *papertest.Meeting, words string) *papertest.Meeting {
	h.T.Helper()
	at := h.Minute() + 1
	return h.MoveMotion(0, at, "dock", "to buy a dock", meeting.Motion{Mover: "Ada Reed", Seconder: "Ben Holt"}).
		MoveMotion(0, at, "more", words, meeting.Motion{Mover: "Cy Marsh", Amends: "dock"}).
		CountHands(0, at, "more", 3, 1, 0).CountHands(0, at, "dock", 3, 1, 0)
}

// openCluster returns a conference with concise minutes, whose deputy head presents a report. Its agenda
// starts with a welcome, and its last item has the given name.
func openCluster(t *testing.T, presenter, lastItem string) *papertest.Meeting {
	t.Helper()
	deputy := meeting.Person{Honorific: "bà", Name: "Vũ Thị Dung", Office: "Vụ trưởng"}
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Units[1].Representative = deputy
		s.Items[1] = meeting.NewItem{ID: "talk", Name: "Báo cáo tổng kết", Type: meeting.Report, Who: presenter}
		s.Items[3].Name, s.Items[3].Type = lastItem, meeting.TypeOfNewItem(lastItem)
		s.Items = append([]meeting.NewItem{{ID: "tea", Name: "Đón tiếp đại biểu", Type: meeting.Other}}, s.Items...)
	})
	welcome := meeting.ItemSlot{Item: "tea", ProgrammeOnly: true}
	return h.Concise().Now(meeting.ProgrammeSet{Items: []meeting.ItemSlot{welcome}},
		meeting.ClusterHeadsNamed{Deputies: []meeting.Person{deputy}}).
		CallRoll().Now(meeting.ItemBegun{Item: "talk"})
}

// conclude types a conclusion under the last item of [openCluster].
func conclude(h *papertest.Meeting) *papertest.Meeting {
	h.T.Helper()
	return h.Now(meeting.ItemBegun{Item: "rest"}).Write(meeting.ItemSection("rest"), "Các tổ nộp hồ sơ đúng hạn.")
}

// rename corrects the name of a member from the start of the record.
func rename(h *papertest.Meeting, was, now string) *papertest.Meeting {
	h.T.Helper()
	revision := h.M.NewRevision()
	created, _ := revision.Entries[0].Body.(meeting.Created)
	created.Units = slices.Clone(created.Units)
	for i, u := range created.Units {
		created.Units[i].Name = strings.Replace(u.Name, was, now, 1)
	}
	revision.Entries[0].Body = created

	b, _, err := h.M.Revise(revision)
	if err != nil {
		h.T.Fatal(err)
	}
	b.Reason = "Mistyped"
	return h.Now(b)
}
