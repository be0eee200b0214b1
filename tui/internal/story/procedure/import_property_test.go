package procedure_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// membersAndOfficers returns a description of the members of m, their votes and its officers.
func membersAndOfficers(m *meeting.Meeting) (lines []string) {
	for _, u := range m.Units {
		lines = append(lines, fmt.Sprint(u.NewUnit, m.HasVote(u)))
	}
	return append(lines, fmt.Sprint(m.Officers))
}

// previewRandomNewerList previews a shuffled list that has newcomers and lacks some members of a club.
// Random votes are switched in both the club and the preview. The missing members are in the club's order.
func previewRandomNewerList(t *testing.T, random *rand.Rand, newcomers []string) (_ *story.Story, missing []string) {
	t.Helper()
	s := submitFirstList(t, lang.English, "annual",
		"Ada Reed, Chair", "Ben Holt, Secretary", "Cy Marsh", "Di Frost", "Ed Lake", "Flo Wren")
	s.Resize(120, 30)
	s.Press("home").Press(slices.Repeat([]string{"down"}, random.IntN(6))...).Press("ctrl+x")

	rows := []string{newcomers[0] + "|Chair", newcomers[1] + "|Secretary", newcomers[2] + "|Webmaster"}
	lacked := random.Perm(6)[:1+random.IntN(3)]
	for i, member := range namesOfMembers(s.M()) {
		if slices.Contains(lacked, i) {
			missing = append(missing, member)
		} else {
			rows = append(rows, member+"|Member")
		}
	}
	random.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })

	previewListFile(s, slices.Insert(rows, 0, "Name|Position")...)
	for range 8 {
		s.Press([]string{"x", "up", "down", "shift+down"}[random.IntN(4)])
	}
	return s, missing
}

// The preview counts the voters that are saved. Only an answer removes or renames a member, a renamed
// member keeps its ID and place, and one undo reverses it all.
func TestNewerList_DoesWhatPreviewAndAnswersSay(t *testing.T) {
	for seed := range story.Repeats(30, 300) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random, newcomers := rand.New(rand.NewPCG(seed, 0)), []string{"Gus Pike", "Hal Moor", "Ivy Stone"}
			s, missing := previewRandomNewerList(t, random, newcomers)
			before, want := membersAndOfficers(s.M()), s.M().Units

			for _, member := range missing {
				s.WantNoEvents(func() { s.Press("f4", "enter", "f4").Want(member + " is not in this list") })
				at := slices.IndexFunc(want, func(u *meeting.Unit) bool { return u.Name == member })
				answer := []string{"keep", "remove", newcomers[0]}[random.IntN(3)]
				switch answer {
				case "remove":
					want = slices.Delete(want, at, at+1)
				case newcomers[0]:
					want[at].Name, newcomers = answer, newcomers[1:]
				}
				storytest.PickEach(s, answer)
			}

			promised := s.Press("99", "f4").LineWith("list has")
			m := s.ConfirmRows().M()
			storytest.WantText(t, promised, fmt.Sprintf("list has %d.", m.WithVotersOnly().Members()))

			isSame := func(a, b *meeting.Unit) bool { return a.ID == b.ID && a.Name == b.Name }
			s.Assert(len(m.Units) == len(want)+len(newcomers) && slices.EqualFunc(m.Units[:len(want)], want, isSame),
				"the members are %q", namesOfMembers(m))

			undone := membersAndOfficers(s.Press("ctrl+z").M())
			s.Assert(slices.Equal(undone, before), "undo leaves %q, want %q", undone, before)
		})
	}
}
