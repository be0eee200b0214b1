package people

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/line"
	"thuky/tui/internal/screen/ui"
)

// A ChairQuestion is a reason to ask who presides now. At least one of Left, Returned, Late and
// Elected is set.
type ChairQuestion struct {
	Left     *meeting.Unit // the member who presided or was to sign, and has left or resigned
	Returned *meeting.Unit // the member who is to sign, and has come back while another presides
	Late     *meeting.Unit // the chair for whom another stood in, and who has arrived since
	Elected  *meeting.Win  // the winner of an election for the chair, who has not taken it
	Since    time.Time     // when the last of those happened
}

// OpenChairQuestion returns the reason to ask who presides in m. It returns nil if there is none, or if
// the chair has changed hands since.
func OpenChairQuestion(m *meeting.Meeting) *ChairQuestion {
	if m.Phase() != meeting.Running {
		return nil
	}

	var q ChairQuestion
	if u := departedChair(m); u != nil && !hasChangedHandsSince(m, movedAt(u)) {
		q.Left, q.Since = u, movedAt(u)
	}
	if u := returnedChair(m); u != nil && q.Left == nil && !hasChangedHandsSince(m, movedAt(u)) {
		q.Returned, q.Since = u, movedAt(u)
	}
	if u := lateChair(m); u != nil && q == (ChairQuestion{}) && !hasChangedHandsSince(m, movedAt(u)) {
		q.Late, q.Since = u, movedAt(u)
	}
	if win := electedChair(m); win != nil && !hasChangedHandsSince(m, wonAt(win)) {
		q.Elected = win
		if wonAt(win).After(q.Since) {
			q.Since = wonAt(win)
		}
	}

	if q == (ChairQuestion{}) {
		return nil
	}
	return &q
}

// hasChangedHandsSince reports whether the secretary has said who presides at or after the given time.
func hasChangedHandsSince(m *meeting.Meeting, since time.Time) bool {
	for _, s := range slices.Backward(m.InForce()) {
		switch s.Body.(type) {
		case meeting.ChairTaken, meeting.ChairPassed:
			return !s.Event.Occurred.Before(since)
		}
	}
	return false
}

// signingChair returns the name of the first person who signs as the chair, or "" if there is none.
func signingChair(m *meeting.Meeting) string { return cmp.Or(m.SigningChairs()...).Person.Called() }

// departedChair returns the signing chair if that member has left, or else the presiding chair if
// that member has left. Otherwise it returns nil.
func departedChair(m *meeting.Meeting) *meeting.Unit {
	if m.Counted(meeting.Left) == 0 {
		return nil
	}

	departed := m.LeavingOut(func(u *meeting.Unit) bool { return u.Status != meeting.Left })
	signer := cmp.Or(m.SigningChairs()...).Person
	for _, who := range []string{cmp.Or(signer.Name, signer.Office), m.Presiding()} {
		if u := MemberByName(departed, who); u != nil && who != "" {
			return u
		}
	}
	return nil
}

// returnedChair returns the member who is to sign as the chair, if they have come back while another presides.
func returnedChair(m *meeting.Meeting) *meeting.Unit {
	if m.Presiding() == "" || isSamePerson(m, m.Presiding(), signingChair(m)) {
		return nil
	}
	if u := MemberByName(m, signingChair(m)); u != nil && u.Status == meeting.Present && len(u.Moves) > 0 {
		return u
	}
	return nil
}

// lateChair returns the member who was replaced as the only chair while absent, and is now present.
// It returns nil if the stand-in no longer signs, or if a chair has been elected.
func lateChair(m *meeting.Meeting) *meeting.Unit {
	chairs := m.SigningChairs()
	if len(chairs) != 1 || chairs[0].ID == "" {
		return nil
	}

	u := absenteeReplacedIn(m, chairs[0].ID)
	if u == nil || u.Status != meeting.Present || len(u.Moves) == 0 || u == MemberByName(m, signingChair(m)) {
		return nil
	}

	hasElectedChair := func(e *meeting.Election) bool {
		return len(m.Wins(e)) == 1 && electsChair(m, e) && !isForNextYear(m, e)
	}
	if slices.ContainsFunc(m.Elections, hasElectedChair) {
		return nil
	}
	return u
}

// absenteeReplacedIn returns the first member whose place as the given officer another person took,
// and who was marked absent then or afterwards. It returns nil if there is none.
func absenteeReplacedIn(m *meeting.Meeting, officer meeting.ID) *meeting.Unit {
	var holder string
	appoint := func(officers ...meeting.Officer) {
		if i := slices.IndexFunc(officers, func(o meeting.Officer) bool { return o.ID == officer }); i >= 0 {
			holder = cmp.Or(officers[i].Person.Name, officers[i].Person.Office)
		}
	}

	var marks []meeting.UnitsMarked
	var replaced []*meeting.Unit
	for _, s := range m.InForce() {
		switch b := s.Body.(type) {
		case meeting.Created:
			appoint(b.Officers...)
		case meeting.OfficerAdded:
			appoint(b.Officer)
		case meeting.UnitsMarked:
			marks = append(marks, b)
		case meeting.OfficerChanged:
			if b.ID != officer {
				continue
			}
			if u := MemberByName(m, holder); holder != "" && u != nil {
				replaced = append(replaced, u)
			}
			appoint(b.Officer)
		}

		if i := slices.IndexFunc(replaced, func(u *meeting.Unit) bool { return endsAbsent(marks, u.ID) }); i >= 0 {
			return replaced[i]
		}
	}
	return nil
}

// endsAbsent reports whether the last of marks that concerns the member marks them absent.
func endsAbsent(marks []meeting.UnitsMarked, member meeting.ID) bool {
	for _, mark := range slices.Backward(marks) {
		if slices.Contains(mark.Units, member) {
			return mark.Status == meeting.Absent || mark.Status == meeting.Excused
		}
	}
	return false
}

// movedAt returns when u last left or arrived. u must have done so.
func movedAt(u *meeting.Unit) time.Time { return u.Moves[len(u.Moves)-1].At }

// electedChair returns the winner of the last election for the chair. It returns nil if there is
// none, or if the winner is not in the room, or presides and signs already.
func electedChair(m *meeting.Meeting) *meeting.Win {
	for _, e := range slices.Backward(m.Elections) {
		wins := m.Wins(e)
		if len(wins) != 1 || !electsChair(m, e) || isForNextYear(m, e) {
			continue
		}

		u, winner := m.Unit(wins[0].Unit), winnerName(m, &wins[0])
		isWinner := func(who string) bool { return name.HasPhrase(name.Search, who, name.Search(winner)) }
		isInChair := isWinner(signingChair(m)) && (m.Presiding() == "" || isWinner(m.Presiding()))
		if isInChair || m.IsAway(winner) || (u != nil && u.Status == meeting.Left) {
			return nil
		}
		return &wins[0]
	}
	return nil
}

// winnerName returns the present name of the person who won, or who attends for the member that won.
func winnerName(m *meeting.Meeting, win *meeting.Win) string {
	if u := m.Unit(win.Unit); u != nil {
		return cmp.Or(u.Attendee().Name, u.Name)
	}
	return win.Name
}

// wonAt returns when win was declared, or when the tie that preceded it was settled.
func wonAt(win *meeting.Win) time.Time {
	if win.Settled {
		return win.Round.Settlement.At
	}
	return win.Round.Ended
}

// electsChair reports whether the winner of e may be expected to preside.
func electsChair(m *meeting.Meeting, e *meeting.Election) bool {
	heading := ui.OrZero(m.Item(m.ItemForElection(e.ID))).Name
	isLater := name.HasPhrase(name.Search, e.Name+" "+heading, "chair elect", "president elect")

	switch {
	case e.Office == meeting.Award, e.Rule.Quota > 1, isLater:
		return false
	case name.HasPhrase(name.Search, e.Name, "chủ tọa", "chủ trì"):
		return !name.HasPhrase(name.Search, e.Name, "phó chủ tọa", "phó chủ trì")
	case !m.Info.Settings.Persons: // a cluster elects the head of the following year
		return false
	}

	if !name.HasPhrase(name.Search, e.Name, chairTitles...) {
		return e.Office == meeting.HeadOffice // a club's "Captain"
	}
	return !namesOtherBody(m, e.Name)
}

var chairTitles = []string{"chair", "chairman", "chairwoman", "chairperson", "president", "mayor", "chủ tịch"}

// namesOtherBody reports whether the name of an election has a word that belongs neither to the chair nor
// to the organisation of m, as "Vice-Chair", "Planning Chair" and "Chủ tịch Hội đồng kiểm tra" do. It ignores
// the words in allowed.
func namesOtherBody(m *meeting.Meeting, election string, allowed ...string) bool {
	const general = "of the a new for year term board council town association club society meeting " +
		"trustees governors directors parish honorary hon hội đồng quản trị hđqt năm nhiệm kỳ mới"
	own := strings.Join([]string{general, m.Info.Organisation, m.Info.Title, m.Info.Head}, " ") + " " +
		strings.Join(slices.Concat(chairTitles, allowed), " ")
	return slices.ContainsFunc(strings.Fields(name.Search(election)), func(word string) bool {
		return line.HasWord(word) && !name.HasPhrase(name.Search, own, word)
	})
}

// isForNextYear reports whether the name of e or of its item refers to next year, as
// "Chair for 2031" does in 2030. A term such as "2030-2031" has already begun, and so does not
// count.
func isForNextYear(m *meeting.Meeting, e *meeting.Election) bool {
	words, year := e.Name, m.Info.Start.In(m.Info.Locale.Zone()).Year()
	if it := m.Item(m.ItemForElection(e.ID)); it != nil {
		words += " " + it.Name
	}

	namesYear := func(year int) bool { return strings.Contains(words, strconv.Itoa(year)) }
	return (namesYear(year+1) && !namesYear(year)) ||
		name.HasPhrase(name.Search, words, "next year", "next years", "nam sau", "nam toi")
}
