package minutebook

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
)

// holdWithAgenda holds the meeting "a" with the given items. plan is recorded before it opens.
func (c *club) holdWithAgenda(items []meeting.NewItem, plan ...meeting.Body) {
	template := meeting.Template{
		Language: meeting.Britain, Settings: meeting.Settings{Persons: true, Every: meeting.Monthly},
	}
	s := template.Setup(2025, firstStart, c.newID)
	s.Info.Organisation, s.Info.Title, s.Info.Start, s.Items = "Rowing Club", "Committee", firstStart, items
	s.Units = []meeting.NewUnit{{ID: "ada", Name: "Ada Finch"}}
	c.do("a", append([]meeting.Body{meeting.Created{Setup: s}}, plan...)...)

	c.do("a", meeting.UnitsMarked{Units: []meeting.ID{"ada"}, Status: meeting.Present})
	for _, it := range items {
		c.do("a", meeting.ItemBegun{Item: it.ID}, meeting.DecisionMade{ID: c.newID(), Text: "Noted"})
	}
	c.do("a", closeDraft)
}

func setLines(item meeting.ID, lines ...string) meeting.Body {
	return meeting.ProgrammeSet{Items: []meeting.ItemSlot{{Item: item, Lines: lines}}}
}

func TestRevision_RemovesConfidentialAgendaLines(t *testing.T) {
	for _, x := range []struct {
		heading, line string
		itemType      meeting.ItemType
	}{
		{"Staff", "The caretaker was rude.", meeting.Other},
		{"Staff", "The caretaker was rude in January.", meeting.Other},
		{"Staff in January 2025", "The caretaker was rude.", meeting.Other},
		{"Staff", "The caretaker is heard on 6th of Jan.", meeting.Other},
		{"Nhân sự tháng 1", "Lương caretaker, Ngày 6 tháng 1", meeting.Other},
		{"Last minutes", "The caretaker objects.", meeting.LastTime},
		{"Case 1", "See paper 7.", meeting.Other},
		{"Case 1", "See paper 3.", meeting.Other},
	} {
		t.Run(x.heading+"/"+x.line, func(t *testing.T) {
			c, public := newClub(t), []string{"The tenders will be opened.", "See paper 7."}
			c.holdWithAgenda([]meeting.NewItem{
				{ID: "staff", Name: x.heading, Type: x.itemType}, {ID: "roof", Name: "Case 2", Type: meeting.Other},
			}, setLines("staff", x.line), setLines("roof", public...))
			c.schedule("b", "a", true)
			copied := c.get("b").View.Items[0]
			if len(copied.Slot.Lines) != 1 {
				t.Fatalf("the next agenda has %+v", copied)
			}

			c.do("a", conceal("staff"))
			wantUnprinted(t, c.get("b").View)
			c.check(c.clerk.Follow(c.get("b")))
			items := c.get("b").Record.Items
			if items[0].Name != copied.Name || items[0].Slot.Lines != nil || c.get("b").IsBehind() {
				t.Errorf("the item is %+v", items[0])
			}
			if got := items[len(items)-1].Slot.Lines; !slices.Equal(got, public) {
				t.Errorf("the public item has %q", got)
			}
		})
	}
}

// withSubItem returns a club whose meeting "a" has a sub-item with a month in its name.
func withSubItem(t *testing.T) *club {
	c := newClub(t)
	c.holdWithAgenda([]meeting.NewItem{
		{ID: "staff", Name: "Staff", Type: meeting.Other},
		{ID: "pay", Name: "The caretaker in January", Type: meeting.Other},
	}, meeting.OutlineSet{Items: []meeting.OutlineItem{{Item: "staff", Level: 1}, {Item: "pay", Level: 2}}})
	return c
}

func TestRevision_WithholdsSubItemWhoseMonthAdvanced(t *testing.T) {
	c := withSubItem(t)
	c.schedule("b", "a", true)
	if got := c.get("b").View.Items[1].Name; !strings.HasSuffix(got, "February") {
		t.Fatalf("the copy is %q", got)
	}

	c.do("a", conceal("staff"))
	wantUnprinted(t, c.get("b").View)
}

func TestRevision_KeepsNewSubItemAboutAnotherMonth(t *testing.T) {
	c := withSubItem(t)
	ownAgenda, err := fixture.NextMeeting(c.get("a").Record, c.newID)
	c.check(err)
	c.do("a", conceal("staff"))

	c.do("b", ownAgenda...)
	c.do("a", meeting.ItemNoted{Item: "staff", Note: "A later correction."})
	if got := c.get("b").Revision; !got.IsZero() {
		t.Errorf("the revision is %+v", got)
	}
}
