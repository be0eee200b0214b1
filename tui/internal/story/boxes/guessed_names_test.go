package boxes_test

import (
	"cmp"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
)

func TestGuesses_NominateNobodyFalsely(t *testing.T) {
	t.Parallel()
	runGuesses(t, "nominees.tsv", func(t *testing.T, row guessRow) (string, bool) {
		h, isRemark := newSitting(t, row["list"]+".csv", electionItem), row["right"] == "nothing"
		if row["presenter"] != "" {
			first := h.M.Items[0].NewItem
			first.Who = row["presenter"]
			h.Record(meeting.ItemChanged{NewItem: first})
		}

		s := typeLines(h.open().Press("f4"), row["typed"])
		if nominees(s.M()) == nil && offersYesKey(s) && !isRemark {
			s.Press("ctrl+y")
		}

		m := s.M()
		got := strings.Join(slice.Map(nominees(m), func(n *meeting.Nominee) string {
			if n.Unit != "" {
				return "@" + m.NomineeName(n)
			}
			return n.Name
		}), " + ")
		switch {
		case got == "" && isRemark:
			return "nothing", true
		case got == "":
			return "asks", true
		case strings.EqualFold(got, row["typed"]):
			return "words", !isRemark
		}
		return got, false
	})
}

func TestGuesses_AssignNoFalseOwner(t *testing.T) {
	t.Parallel()
	runGuesses(t, "owners.tsv", func(t *testing.T, row guessRow) (string, bool) {
		s := typeLines(newSitting(t, row["list"]+".csv", debateItem).open(), row["typed"]).Press("esc")
		actions := s.M().Actions
		s.Assert(len(actions) == 1, "the line made %d actions", len(actions))
		return cmp.Or(actions[0].Owner, "nothing"), actions[0].Owner == ""
	})
}

func TestGuesses_MarkNoAbsenteePresent(t *testing.T) {
	t.Parallel()
	runGuesses(t, "apologies.tsv", func(t *testing.T, row guessRow) (string, bool) {
		h := newSitting(t, row["list"]+".csv", debateItem)
		h.Record(meeting.UnitsMarked{Units: people.MemberIDs(h.M.Units), Status: meeting.Unmarked})
		s := typeLines(h.open(), row["typed"]).Press("esc").Show(ui.AttendanceScreen).Press("ctrl+a")
		if s.M().Present() == 0 {
			s.Press("enter")
		}

		var away []string
		isHarmless := true
		for _, u := range s.M().Units {
			isAbsent := strings.Contains(row["right"], u.Name)
			if u.Status != meeting.Present {
				away = append(away, u.Name)
			}
			isHarmless = isHarmless && (u.Status == meeting.Unmarked || isAbsent != (u.Status == meeting.Present))
		}
		return cmp.Or(strings.Join(away, ", "), "nothing"), isHarmless
	})
}
