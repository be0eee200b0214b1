package command

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/agendaedit"
)

// This file settles the seats that the agenda of the new command leaves in doubt. They come from --seats,
// or else F4 asks for them. If neither is possible, the command refuses.

// addSeatsFlag adds --seats to the new command c.
func (p *program) addSeatsFlag(c *cobra.Command, values *[]string) {
	c.Flags().StringArrayVar(values, "seats", nil, p.translate(lang.Text{
		`chỉ tiêu của một nội dung trong --agenda, ví dụ "Cờ thi đua=2"`,
		`seats of an election or award in --agenda, such as "Committee=4"`,
	}))
	p.setFlagPlaceholder(c, "seats", lang.Text{"TÊN=SỐ", "NAME=N"})

	c.PreRunE = func(*cobra.Command, []string) error {
		if len(*values) > 0 && !c.Flags().Changed("agenda") {
			return usageError(lang.Text{"--seats phải dùng cùng --agenda.", "--seats requires --agenda."})
		}
		return nil
	}
}

// seatsByName holds numbers of seats, by the exact name of an election or an offer.
type seatsByName map[string]int

func (s seatsByName) has(election string) bool {
	_, ok := s[election]
	return ok
}

// parseSeatsFlags returns the seats that the values of --seats give. It returns an error if a value is
// malformed, or names no vote on the agenda of m.
func parseSeatsFlags(m *meeting.Meeting, values []string) (seatsByName, error) {
	var elections []string
	for _, row := range m.Plan() {
		if row.Type == meeting.Balloting && row.Offer != meeting.UnnamedElection {
			elections = append(elections, agendaedit.ElectionName(m, row))
		}
	}

	given := seatsByName{}
	for _, value := range values {
		title, number, found := strings.CutLast(value, "=") // a name may have one too
		seats, err := strconv.Atoi(strings.TrimSpace(number))
		if !found || err != nil || seats < 0 {
			return nil, usageError(lang.Text{
				`Không đọc được --seats “%s”. Hãy ghi như "Cờ thi đua=2".`,
				`Cannot read --seats “%s”. Write it like "Committee=4".`,
			}, value)
		}

		typed := name.Normalize(title)
		at := slices.IndexFunc(elections, func(election string) bool { return name.Equal(election, typed) })
		if at < 0 {
			return nil, usageError(lang.Text{
				"Chương trình không bầu hay bình xét “%s”. Hãy sửa --seats. Các nội dung hiện có: %q.",
				"The agenda has no vote on “%s”. Correct --seats. Its elections and awards are %q.",
			}, typed, elections)
		}
		given[elections[at]] = seats
	}
	return given, nil
}

// settleSeats applies the values of --seats to the new meeting b, which has the agenda in file. A sample whose
// item suggests other seats loses its own, and any other sample's are left to be confirmed. It returns an error
// if the item contradicts an election that is more than a sample. It does nothing if file is nil.
func (file *agendaFile) settleSeats(b *data.Beginning, values []string) error {
	if file == nil {
		return nil
	}
	m, err := meetingFrom(b.Bodies)
	if err != nil {
		return err
	}
	if file.seats, err = parseSeatsFlags(m, values); err != nil {
		return err
	}

	rows, changes, err := file.planWithSeats(m)
	if err != nil {
		return err
	}
	b.Bodies = append(b.Bodies, changes...)

	isAnswered := func(row meeting.PlanRow) bool { return row.OffersElection() && file.seats.has(row.Offer) }
	if slices.Equal(rows, m.Plan()) && !slices.ContainsFunc(rows, isAnswered) {
		return nil
	}
	if m, err = meetingFrom(b.Bodies); err != nil {
		return err
	}
	plan := m.EventsToSetAnsweredPlan(rows, meeting.OfferAnswers{Seats: file.seats}, data.Backend{}.NewID)
	b.Bodies = append(b.Bodies, agendaedit.WithGrantors(m, agendaedit.WithStatedRules(m, plan))...)
	return nil
}

// planWithSeats returns the plan of m, with an offer in place of each sample that must wait for its seats.
// The event payloads in changes remove those samples, and set or mark the seats of the other elections.
func (file *agendaFile) planWithSeats(m *meeting.Meeting) (rows []meeting.PlanRow, changes []meeting.Body, _ error) {
	var missingFlags []string
	rows = m.Plan()
	for _, row := range m.Plan() {
		e := m.Election(row.Election)
		if e == nil || row.Type != meeting.Balloting {
			continue
		}

		switch suggested := suggestedSeats(m, row); {
		case file.seats.has(e.Name):
			if seats := file.seats[e.Name]; seats != e.Rule.Quota {
				changes = append(changes, e.EventToSetSeats(seats))
			}
		case e.GivesEveryCandidateAGrade():
		case suggested == 0:
			if proposed, ok := m.EventToProposeSeats(e); ok {
				changes = append(changes, proposed)
			}
		case suggested == e.Rule.Quota:
		case file.isUnusedSample(e):
			rows, changes = withOfferFor(rows, e), append(changes, meeting.ElectionRemoved{Election: e.ID})
		default:
			missingFlags = append(missingFlags, fmt.Sprintf("--seats %q", e.Name+"=N"))
		}
	}

	if missingFlags != nil {
		return nil, nil, usageError(lang.Text{
			"Số ghi trong chương trình khác với chỉ tiêu hiện có. Hãy thêm %s, và thay N bằng chỉ tiêu đúng.",
			"A number in the agenda differs from the present seats. Add %s, and replace N with the right number.",
		}, strings.Join(missingFlags, " "))
	}
	return rows, changes, nil
}

// isUnusedSample reports whether nothing would be lost by removing e, because it is not inherited and has no entries.
func (file *agendaFile) isUnusedSample(e *meeting.Election) bool {
	old := file.before.Election(e.ID)
	return old == nil || agendaedit.OwnElection(file.before, old.Name) == nil
}

// withOfferFor returns a copy of rows in which the nominations and the vote of e are an offer of its name.
func withOfferFor(rows []meeting.PlanRow, e *meeting.Election) []meeting.PlanRow {
	rows = slices.Clone(rows)
	for i, row := range rows {
		if row.Election == e.ID && row.Type != meeting.Announcing {
			rows[i].Election, rows[i].Offer = "", e.Name
		}
	}
	return rows
}

// suggestedSeats returns the seats that the item of row suggests for its election, or 0 if it suggests none.
func suggestedSeats(m *meeting.Meeting, row meeting.PlanRow) int {
	e := m.Election(row.Election)
	if statedSeats(m, row) > 0 && e.Rule.Quota > 0 { // see seatChanges
		return e.Rule.Quota
	}

	titles := agendaedit.TitlesOf(m, m.Item(row.Item))
	others := slices.DeleteFunc(m.Plan(), func(p meeting.PlanRow) bool { return p == row })
	offer := meeting.PlanRow{Type: meeting.Balloting, Offer: agendaedit.NameAsIn(titles, e.Name), Item: row.Item}
	seats, _ := agendaedit.ProposeSeats(m, others, offer, titles)

	// In "Bình xét Cờ thi đua (13 đơn vị)", the number may be that of the voters.
	if countsMembers(m, "", seats) && agendaedit.StatedSeats(m, offer.Offer, titles...) == 0 {
		return 0
	}
	return seats
}
