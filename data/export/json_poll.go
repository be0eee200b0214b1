package export

import (
	"thuky/meeting"
	"thuky/meeting/slice"
	"thuky/meeting/tally"
)

// PollData is the JSON form of a poll: a vote that counts each member's votes,
// such as one per share, instead of one per person.
//
// Numbers of votes are integers scaled by [meeting.Weighting.Decimals]. With 2
// decimals, 6835 means 68.35 votes.
type PollData struct {
	ByName bool            `json:"by_name,omitempty"` // the poll was a roll call
	Demand *PollDemandData `json:"demand,omitempty"`  // set if it replaced a show of hands
	Lines  []PollLineData  `json:"lines"`             // one for the motion, or for each candidate
}

// PollDemandData describes a demand to replace a show of hands with a poll,
// which counts each member's votes. It records who made the demand, and the
// result of the show of hands.
type PollDemandData struct {
	By       string         `json:"by"`
	Hands    *tally.Verdict `json:"hands"`    // null if no hands had been counted or judged
	Declared bool           `json:"declared"` // the result of the hands had been declared
}

// PollLineData holds the votes cast on one motion or candidate in a poll, a
// vote in which members can have unequal numbers of votes.
type PollLineData struct {
	Cards  []PollCardData `json:"cards"`            // empty if Totals is set
	Totals *meeting.Split `json:"totals,omitempty"` // the tellers' totals, without the rest
	Rest   tally.Mark     `json:"rest,omitempty"`   // the side that got the votes that were not entered
}

// PollCardData records how the votes on one member's voting card were cast.
type PollCardData struct {
	Card  meeting.CardNumber `json:"card"`
	Votes meeting.Votes      `json:"votes"` // all the votes on the card
	meeting.Split
	Entered bool `json:"entered"` // false if the votes follow from instructions or from the rest
}

// toPollData returns the JSON form of a poll, a vote that counts each member's
// votes instead of people. It returns nil if r is not a poll. It omits the
// votes cast until the result is declared.
func toPollData(r *meeting.Round) *PollData {
	if r.Method != meeting.Poll {
		return nil
	}
	d := &PollData{ByName: r.ByName, Lines: []PollLineData{}}
	if r.Demand != nil {
		d.Demand = toPollDemandData(r.Demand)
	}
	if r.State != meeting.Declared {
		return d
	}
	for i, line := range r.Poll {
		data := PollLineData{Cards: []PollCardData{}, Totals: line.Totals, Rest: line.Rest}
		if line.Totals == nil {
			data.Cards = slice.Map(r.Cards, func(c meeting.Card) PollCardData {
				s, entered := r.CardVotes(i, c)
				return PollCardData{c.Number, c.Votes, s, entered}
			})
		}
		d.Lines = append(d.Lines, data)
	}
	return d
}

func toPollDemandData(demand *meeting.PollDemand) *PollDemandData {
	d := &PollDemandData{By: demand.By}
	if v, ok := demand.ShowOfHandsResult(); ok {
		d.Hands, d.Declared = &v, demand.Hands.State == meeting.Declared
	}
	return d
}
