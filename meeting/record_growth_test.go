package meeting

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/seeded"
)

func TestNameIndex_MatchesMembers(t *testing.T) {
	kinds := []string{
		"unit-added/1", "unit-changed/1", "unit-removed/1", "roster-taken/1", "membership-changed/1",
		"member-unlisted/1", "undone/1", "redone/1",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"planned", "called"})
		for range 40 {
			_, _ = d.tryRandomEvent(kinds) // A refused event must leave the index valid too.
			want := map[string]int{}
			for _, u := range d.r.m.Units {
				want[u.foldedName]++
			}
			if !maps.Equal(d.r.m.nameCounts, want) {
				t.Fatalf("the index is %v, want %v", d.r.m.nameCounts, want)
			}
		}
	})
}

// An answer skips the update of the voters. That is only correct if the update
// would change nothing.
func TestUpdateVotersAfterAnswer_MatchesFullUpdate(t *testing.T) {
	kinds := []string{
		"vote-cast/1", "vote-cast/1", "answer-given/1", "answer-given/1", "units-marked/1", "interest-declared/1",
		"membership-changed/1", "item-begun/1", "round-opened/3", "undone/1", "redone/1",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, []string{"called"})
		for range 60 {
			body, err := d.tryRandomEvent(kinds)
			answered := body.Kind() == VoteCast{}.Kind() || body.Kind() == AnswerGiven{}.Kind()
			if err != nil || !answered {
				continue
			}
			updated := d.r.cloneMeeting()
			updated.updateVoters()
			wantSameState(t, d.r.m, updated)
			for _, r := range d.r.m.Rounds {
				for _, u := range d.r.m.Units {
					if r.Vote(u.ID) != pointerByID(r.Votes, u.ID) {
						t.Fatalf("the index has the wrong vote for %s", u.ID)
					}
				}
			}
		}
	})
}

func TestAfter_SplitsMembersWhoExceedOneEvent(t *testing.T) {
	if !seeded.Exhaustive() {
		t.Skip("its input is huge; set", seeded.SlowVariable)
	}
	t.Parallel()
	const members, perEvent = 600, 100
	office := strings.Repeat("x", MaxEventSize/500)
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	var list []RosterUnit
	for i := range members {
		number := strconv.Itoa(i)
		member := RosterUnit{ID: ID("m" + number), Name: "Member " + number, Representative: Person{Office: office}}
		if i%10 > 0 {
			member.Phone = "0900" + number
		}
		list = append(list, member)
	}
	for part := range slices.Chunk(list, perEvent) {
		r.do(RosterTaken{Units: part})
	}
	r.do(ItemBegun{"i1"})

	bodies, err := After(r.m, r.newID)
	if err != nil {
		t.Fatal(err)
	}
	next := newHarness(t)
	next.do(bodies...)
	same := func(a, b *Unit) bool {
		return a.Name == b.Name && a.Phone == b.Phone && a.Representative == b.Representative
	}
	if !slices.EqualFunc(next.m.Units, r.m.Units, same) {
		t.Errorf("the next meeting has %d members, want the same %d in order", len(next.m.Units), len(r.m.Units))
	}
}
