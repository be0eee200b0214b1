package story

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// ThreeYears returns the events of three annual meetings of one organisation.
// Those of 2019 and 2020 are closed, and that of 2021 has not begun.
func ThreeYears() []meeting.Body {
	out := closedMeeting(2019, 12,
		meeting.CriteriaSet{Criteria: []meeting.Criterion{{ID: "c1", Name: "Thực hiện nhiệm vụ", Max: 100_00}}},
		firstCriterionScores(97_50, 96_00, 96_00, 99_00, 91_25),
		meeting.Registered{
			Registrations: []meeting.NewRegistration{
				{ID: "q1", Election: MinistryAward, Unit: MemberID(4)},
				{ID: "q2", Election: MinistryAward, Unit: MemberID(4), Name: "Phòng Tổng hợp"},
			},
		},
		meeting.RegistrationRuled{Registration: "q2", Struck: true, Reason: "chưa đủ hai năm"},
		meeting.NomineeRuled{
			Election: MinistryAward, Nominee: "x2", Standing: meeting.Withdrawn, Reason: "nhường đơn vị bạn",
		},
		meeting.NominationsClosed{Election: MinistryAward},
		meeting.RoundOpened{ID: "r1", Election: MinistryAward},
		handTotals(12, 12, 3, 11, 7), meeting.RoundDeclared{Round: "r1"},
		meeting.HeadsAnnounced{
			ID:   "h1",
			Year: 2020,
			Head: meeting.Person{Honorific: "ông", Name: "Bạch Quốc An", Office: "Vụ trưởng Vụ Pháp luật quốc tế"},
		},
		meeting.PledgeSigned{Units: []meeting.ID{MemberID(4), MemberID(10)}},
		meeting.ActionGiven{
			ID:    "k1",
			By:    "Lãnh đạo Bộ",
			Text:  "Rà soát quy chế chấm điểm.",
			Owner: "Thanh tra Bộ",
			Due:   "2020-03-31",
		},
		meeting.ActionDone{Action: "k1", Done: true},
	)

	out = append(out, closedMeeting(2020, 11,
		meeting.SubstituteNamed{
			Unit:   MemberID(4),
			Person: meeting.Person{Honorific: "bà", Name: "Trần Thị Hoa", Office: "Phó Chánh Thanh tra"},
		},
		meeting.SpeechQueued{
			ID: "s1", Unit: MemberID(4), Speaker: "Đại diện Thanh tra Bộ", Topic: "Phòng, chống bệnh thành tích",
		},
		meeting.NominationsClosed{Election: MinistryAward},
		meeting.RoundOpened{ID: "r1", Election: MinistryAward},
		handTotals(11, 2, 9, 11, 4, 5), meeting.RoundDeclared{Round: "r1"},
	)...)

	return append(out, conferenceInYear(2021))
}

// conferenceInYear returns the [Conference] moved to year, with its awards
// decided by a show of hands.
func conferenceInYear(year int) meeting.Created {
	c := Conference(13)
	c.Info.Year, c.Info.Start = year, StartTime.AddDate(year-2020, 0, 0)
	c.Info.Title = "Hội nghị tổng kết thi đua năm " + strconv.Itoa(year)
	for i := range c.Elections {
		c.Elections[i].Rule.Method, c.Elections[i].Rule.Marks = meeting.ShowOfHands, 0
	}
	return c
}

// closedMeeting returns the events of a complete test conference in the given
// year. Members 1, 2, 4, 10 and 12 are nominated for MinistryAward. The
// caller's events come next, and then the meeting closes. The result of each
// RoundDeclared among those events is filled in from its votes.
func closedMeeting(year, present int, business ...meeting.Body) []meeting.Body {
	bodies := Begun(13, present)
	bodies[0] = conferenceInYear(year)
	bodies = append(bodies, meeting.ItemBegun{Item: ItemID(4)})
	for i, u := range []int{1, 2, 4, 10, 12} {
		id := meeting.ID("x" + strconv.Itoa(i+1))
		bodies = append(bodies, meeting.Nominated{
			Election: MinistryAward, ID: id, Unit: MemberID(u),
		})
	}
	bodies = append(append(bodies, business...), meeting.Closed{})
	m := &meeting.Meeting{}
	for i, b := range bodies {
		if d, ok := b.(meeting.RoundDeclared); ok {
			declared, err := m.Declare(m.Round(d.Round), "")
			if err != nil {
				panic(err)
			}
			b, bodies[i] = declared, declared
		}
		e, err := m.Decide(b, StartTime, StartTime, "secretary")
		if err == nil {
			err = m.Apply(e)
		}
		if err != nil {
			panic(err)
		}
	}
	return bodies
}

// firstCriterionScores returns an event that records verified scores for the
// criterion "c1". The scores are for member 1, member 2 and so on, in that
// order.
func firstCriterionScores(points ...meeting.Points) meeting.ScoresEntered {
	var out meeting.ScoresEntered
	for i := range points {
		out.Scores = append(out.Scores, meeting.Score{
			Unit: MemberID(i + 1), Criterion: "c1", Stage: meeting.CrossChecked, Points: &points[i],
		})
	}
	return out
}

// handTotals returns the totals of a show of hands in the vote "r1". The
// parameter "votes" holds the votes in favour of each candidate. All other
// voters count as against.
func handTotals(voters int, votes ...int) meeting.TotalsEntered {
	t := tally.Totals{Returned: voters, Valid: voters}
	for _, n := range votes {
		t.Names = append(t.Names, tally.Votes{Agree: n, Disagree: voters - n})
	}
	return meeting.TotalsEntered{Round: "r1", Totals: t}
}
