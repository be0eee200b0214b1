package storytest

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
)

// MeetingOfPeople returns a meeting of the named people, all present. A job
// title may follow a name after a comma.
func MeetingOfPeople(names ...string) []meeting.Body {
	return story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
		s.Info.Settings.Persons, s.Officers = true, nil
		for i, fullName := range names {
			who, office, _ := strings.Cut(fullName, ", ")
			s.Units[i].Name, s.Units[i].Representative = who, meeting.Person{Office: office}
		}
	})
}

// MarkPresent returns an event payload that marks the first n members present.
func MarkPresent(n int) meeting.UnitsMarked {
	b := meeting.UnitsMarked{Status: meeting.Present}
	for i := range n {
		b.Units = append(b.Units, story.MemberID(i+1))
	}
	return b
}

// NumberedPeople returns the set-up of a meeting of n people, who are named by the given
// format and their number.
func NumberedPeople(n int, nameFormat string, language meeting.Language, quorum tally.Fraction) meeting.Created {
	created := story.Conference(0)
	created.Elections, created.Info.Quorum = nil, quorum
	created.Info.Settings.Persons, created.Info.Locale.Language = true, language
	for i := 1; i <= n; i++ {
		created.Units = append(created.Units, meeting.NewUnit{ID: story.MemberID(i), Name: fmt.Sprintf(nameFormat, i)})
	}
	return created
}

// Present returns the event that marks members as present. Each pair of numbers gives the
// first and last of a range.
func Present(ranges ...int) meeting.UnitsMarked {
	b := meeting.UnitsMarked{Status: meeting.Present}
	for i := 0; i < len(ranges); i += 2 {
		for n := ranges[i]; n <= ranges[i+1]; n++ {
			b.Units = append(b.Units, story.MemberID(n))
		}
	}
	return b
}

// Proxy returns the event by which the member with the number principal
// appoints holder as proxy.
func Proxy(principal int, holder meeting.Party, instructed ...meeting.Instruction) meeting.Body {
	return meeting.HoldingGiven{
		ID: meeting.ID("h" + strconv.Itoa(principal)), Route: meeting.ByProxy, People: 1, Votes: 1,
		Principal: meeting.Party{Unit: story.MemberID(principal)}, Holder: holder, Instructed: instructed,
	}
}

// MeetingOfFlatOwners returns a meeting of the owners of 60 flats, of which 34 are represented.
// The owner of flat 19 holds four proxies, and a tenant holds three.
func MeetingOfFlatOwners(rounding meeting.Rounding) []meeting.Body {
	areas := meeting.VotesWeighted{Measure: meeting.FloorArea, Rounding: rounding}
	for _, size := range []struct {
		flats      int
		hundredths meeting.Stake
	}{{12, 4560}, {18, 5890}, {18, 6835}, {12, 9275}} {
		for range size.flats {
			areas.Stakes = append(areas.Stakes, meeting.MemberStake{
				Unit: story.MemberID(len(areas.Stakes) + 1), Stake: size.hundredths * meeting.WholeStake / 100,
			})
		}
	}
	owner, tenant := meeting.Party{Unit: story.MemberID(19)}, meeting.Party{Name: "Bà Mẫu Thị Thuê"}
	return []meeting.Body{
		NumberedPeople(60, "Chủ căn hộ %02d", "", tally.Fraction{Num: 1, Den: 2}), ConciseFromStart, areas,
		meeting.QuorumBasisSet{Basis: meeting.WithProxies},
		Proxy(1, owner), Proxy(2, owner), Proxy(20, owner), Proxy(21, owner),
		Proxy(13, tenant), Proxy(14, tenant), Proxy(49, tenant),
		Present(3, 12, 15, 19, 22, 22, 31, 37, 50, 53),
		meeting.ItemBegun{Item: story.ItemID(2)},
	}
}

// BlockOfFlats returns a list of 60 flats, numbered 101 to 610, with 3,950.7 m².
func BlockOfFlats() []string {
	areas := slices.Concat(slices.Repeat([]string{"45,6"}, 12), slices.Repeat([]string{"58,9"}, 18),
		slices.Repeat([]string{"68,35"}, 18), slices.Repeat([]string{"92,75"}, 12))
	middle := strings.Fields("Mẫu Thử Giả Tưởng Phỏng Dụ")
	given := strings.Fields("An Bình Chi Dũng Giang Hà Hùng Khánh Lan Linh")
	rows := []string{"Căn hộ\tChủ sở hữu\tDiện tích (m²)"}
	for i, area := range areas {
		rows = append(rows, fmt.Sprintf("%d\tLê %s %s\t%s", (i/10+1)*100+i%10+1, middle[i/10], given[i%10], area))
	}
	return append(rows, "Tổng cộng\t\t3.950,7")
}
