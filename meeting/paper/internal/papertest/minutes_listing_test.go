package papertest_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

func insertAtEnd(h *papertest.Meeting, l minutes.Listing) *papertest.Meeting {
	h.T.Helper()
	return h.AddRecap(meeting.EndSection, minutes.RecapLayout(l))
}

func electChair(h *papertest.Meeting) *papertest.Meeting {
	h.T.Helper()
	return h.Now(meeting.ItemBegun{Item: "elections"},
		meeting.Nominated{Election: "chair", ID: "n1", Name: "Zoe Quill"},
		meeting.NominationsClosed{Election: "chair"},
		meeting.ResultStated{ID: "r1", Election: "chair", Winners: []meeting.ID{"n1"}})
}

func TestListing_AgendaFollowsRecord(t *testing.T) {
	h := insertAtEnd(clubAtAccounts(t), minutes.AgendaListing).WantMinutes("closed at", "6. Any other business")
	item := h.M.Item("other").NewItem
	item.Name = "Late business"
	h.Now(meeting.ItemChanged{NewItem: item}).WantMinutes("closed at", "6. Late business", "7. Next meeting")
}

func TestListing_AgendaLacksUntitledItem(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) { s.Items = nil })
	h.Now(meeting.AgendaLeftOpen{Item: "start"}, meeting.ItemBegun{Item: "start"})
	if e := minutes.ListingEntry(h.M, minutes.AgendaListing); e != nil {
		t.Errorf("no item has a name, but the listing is %q", e.GeneratedLines)
	}
}

func TestListing_PresentHasSpacesToSign(t *testing.T) {
	h := insertAtEnd(clubAtAccounts(t), minutes.PresentListing).
		Now(meeting.GuestAdded{ID: "g1", Person: meeting.Person{Name: "Gil Guest"}})
	tables := tablesIn(paper.Minutes(h.M))
	table := tables[len(tables)-1]
	last := table.Rows[len(table.Rows)-1]
	signs := table.Columns[len(last)-1].Title == "Signature" && last[len(last)-1] == "" && table.Tall > 0
	if len(table.Rows) != h.M.Came()+1 || last[1] != "Gil Guest" || !signs {
		t.Errorf("%d members and a guest came, but the table is %+v", h.M.Came(), table)
	}
}

func TestListing_ElectedFollowsRecord(t *testing.T) {
	h := clubAtAccounts(t)
	if e := minutes.ListingEntry(h.M, minutes.ElectedListing); e != nil {
		t.Fatalf("nobody was elected, but the listing is %+v", e)
	}
	insertAtEnd(electChair(h), minutes.ElectedListing).WantMinutes("Chair | Zoe Quill").
		Undo().WantNotInMinutes("| Zoe Quill")
}

func TestListing_ElectedLacksConfidentialElection(t *testing.T) {
	key := meeting.EntryKey(minutes.ElectedListing)
	closed := meeting.ConfidentialitySet{Item: "elections", Confidential: true}
	h := insertAtEnd(electChair(clubAtAccounts(t)), minutes.ElectedListing).Now(closed).WantNotInMinutes("Quill")
	if e := minutes.ListingEntry(h.M, minutes.ElectedListing); e != nil {
		t.Errorf("rewording starts from %q", e.GeneratedLines)
	}
	h.Undo().Reword(key, "Zoe Quill now leads us.").WantMinutes("now leads us").Now(closed).WantNotInMinutes("Quill")
}

func TestListing_ActionTableReplacesLists(t *testing.T) {
	h := insertAtEnd(clubAtAccounts(t).Assign("v1", "Pay the rent", "Ann"), minutes.ActionsListing).
		Assign("v2", "Post it", "Ben").WantMinutes("Pay the rent | Ann\nPost it | Ben")
	mentions := func() int {
		return len(slices.DeleteFunc(papertest.BodyLines(paper.Minutes(h.M)), func(line string) bool {
			return !strings.Contains(line, "the rent")
		}))
	}
	if n := mentions(); n != 1 {
		t.Errorf("the minutes mention the action %d times", n)
	}
	h.Reword("action/v2", "Ben will see to the post.").WantMinutes("Ben will see to the post.").
		Omit(meeting.EntryKey(minutes.ActionsListing)).WantNotInMinutes("| Ann").WantMinutes("the rent")
}

func TestListing_ConfidentialActionTableReplacesNothing(t *testing.T) {
	clubAtAccounts(t).Assign("v1", "Pay the rent", "Ann").Now(meeting.ItemBegun{Item: "other"}).
		AddRecap(meeting.ItemSection("other"), minutes.RecapLayout(minutes.ActionsListing)).
		Now(meeting.ConfidentialitySet{Item: "other", Confidential: true}).
		WantNotInMinutes("| Ann").WantMinutes("the rent")
}
