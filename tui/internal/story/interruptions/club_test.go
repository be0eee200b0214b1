package interruptions_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/widget/dialog"
)

// clubMembers are the members of the club. The last three have not come when it opens.
var clubMembers = []string{
	"Ada Reed", "Ben Holt", "Cleo Vane", "Dev Shah", "Edith Moor", "Farid Noor", "Hugo Lund",
	"Greta Lind", "Iris Bell", "Jon Wick",
}

// The numbers of some of the club's items.
const (
	fieldItem      = 2
	newsletterItem = 3
	insuranceItem  = 4
	electionItem   = 5
)

// plannedClub returns a club meeting that has not opened.
func plannedClub() []meeting.Body {
	return story.WithSetup(story.Created(len(clubMembers)), func(s *meeting.Setup) {
		s.Info.Settings.Persons, s.Info.Locale = true, meeting.Locale{Language: meeting.Britain}
		s.Info.Title, s.Info.Organisation, s.Info.Pledge, s.Guests = "Spring meeting", "Kite Club", "", nil
		s.Info.Quorum.Num, s.Info.Quorum.Den = 1, 3
		for i, name := range clubMembers {
			s.Units[i].Name, s.Units[i].Representative = name, meeting.Person{}
		}
		s.Officers[0].Person, s.Officers[1].Person = meeting.Person{Name: "Ada Reed"}, meeting.Person{Name: "Ben Holt"}

		s.Items = nil
		for i, name := range []string{"Welcome", "Field", "Newsletter", "Insurance", "Treasurer", "Plans"} {
			s.Items = append(s.Items, meeting.NewItem{ID: story.ItemID(i + 1), Name: name, Type: meeting.Other})
		}
		s.Items[electionItem-1].Type = meeting.Balloting

		s.Elections = s.Elections[:1]
		s.Elections[0].Name, s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = "Treasurer", 1, 1
	})
}

// clubAt returns the club meeting at the item with the given number, followed by more.
func clubAt(item int, more ...meeting.Body) []meeting.Body {
	present := meeting.UnitsMarked{Status: meeting.Present}
	absent := meeting.UnitsMarked{Status: meeting.Absent}
	for i := range clubMembers {
		if i < len(clubMembers)-3 {
			present.Units = append(present.Units, story.MemberID(i+1))
		} else {
			absent.Units = append(absent.Units, story.MemberID(i+1))
		}
	}

	opening := []meeting.Body{
		meeting.ItemBegun{Item: story.ItemID(1)}, present, absent, meeting.ItemBegun{Item: story.ItemID(item)},
	}
	return slices.Concat(plannedClub(), opening, more)
}

// openClub opens [clubAt] in English.
func openClub(t *testing.T, item int, more ...meeting.Body) *story.Story {
	t.Helper()
	return story.OpenIn(t, lang.English, clubAt(item, more...))
}

// inLanguage returns the option that sets the language of the screens.
func inLanguage(l lang.Lang) func(*tui.Options) { return func(o *tui.Options) { o.Lang = l } }

// nominate returns the event that nominates a member for Treasurer.
func nominate(member string) meeting.Body {
	nominee := meeting.NewNominee{ID: "n" + memberID(member), Unit: memberID(member)}
	return meeting.Nominated{Election: story.MinistryAward, NewNominee: nominee}
}

// rollCallMotion returns the event that opens a roll call on a motion.
func rollCallMotion() meeting.Body {
	rule := story.HandsRule()
	rule.Method = meeting.RollCallVote
	return meeting.RoundOpened{ID: "m1", Question: "That the field be hired", Rule: rule}
}

func memberID(name string) meeting.ID { return story.MemberID(slices.Index(clubMembers, name) + 1) }

func wantStatus(s *story.Story, name string, want meeting.Status) {
	s.T.Helper()
	got := s.M().Unit(memberID(name)).Status
	s.Assert(got == want, "%s is %q, want %q", name, got, want)
}

// picker returns the open picker.
func picker(s *story.Story) *dialog.Pick {
	s.T.Helper()
	p, ok := s.App.Controls().Dialog().(*dialog.Pick)
	s.Assert(ok, "no picker is open")
	return p
}

// wantHalfTypedName fails unless the picker of nominees is open with "hu" in it.
func wantHalfTypedName(s *story.Story) {
	s.T.Helper()
	const typed = "hu"
	p := picker(s)
	s.Assert(dialog.Describe(p).Reopen != nil && p.FilterText() == typed, "the nominee %q is gone", typed)
}
