package paper

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// awards are the titles of which somebody is proposed: awards only, since an office is not proposed but elected to.
func awards(m *meeting.Meeting) []*meeting.Title {
	return slices.DeleteFunc(slices.Clone(m.Titles), func(t *meeting.Title) bool {
		return t.Office != meeting.Award || len(m.Winners(t)) == 0
	})
}

// votes are those of a winner.
func (s style) votes(x meeting.Win) string {
	if x.Round.Method == meeting.Consensus {
		return s.in(lang.Text{"Nhất trí", "Unopposed"})
	}
	return strconv.Itoa(x.Result.Agree)
}

// wonBy says how a tie was settled, and which further round the votes are from.
func (s style) wonBy(x meeting.Win) string {
	switch {
	case x.Settled:
		return s.in(lang.Text{"%s, %s", "%s; %s"}, upperFirst(s.in(level(x.Round.Method))), chosenBy[x.Round.Settlement.Way])
	case x.Round.Number > 1:
		return s.in(lang.Text{"Kết quả lần %d", "Result of round %d"}, x.Round.Number)
	}
	return ""
}

// baseOf says what a winner's share is a share of: "13 đơn vị thành viên".
func (s style) baseOf(x meeting.Win) string {
	n := x.Result
	if n.Percent == "" {
		return ""
	}
	return s.in(lang.Same("%s %s"), s.number(n.Base), basesOf(x.Round.Method)[x.Round.Rule.Base])
}
