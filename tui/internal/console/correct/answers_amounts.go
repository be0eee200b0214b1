package correct

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// addScores adds an answer for each stage of the scores, if any have been entered.
func (a *answers) addScores() {
	if a.draft.First(revise.Is[meeting.ScoresEntered]) < 0 {
		return
	}
	grid := func(form ui.EntryForm) step {
		when := afterLast(revise.Is[meeting.ScoresEntered])
		return visit{when: when, screen: ui.GoTo{Screen: ui.ScoresScreen}, opens: form}.start
	}
	a.add(text.WrongScores, grid(ui.VerifiedScoresForm))
	a.add(text.WrongOwnScores, grid(ui.OwnScoresForm))
}

// stakeLabel returns the answer for the members' shares, in the meeting's own word for them.
func (a *answers) stakeLabel() lang.Text {
	return text.WrongStake.With(text.Measures[a.Meeting.Weighting.Measure])
}

// addStakes adds an answer that leads to the shares of each member, if votes are weighted.
func (a *answers) addStakes() {
	if a.Meeting.IsWeighted() {
		a.addList(a.T(a.stakeLabel()), func(list *answers) {
			for _, u := range a.Meeting.Units {
				list.addRequest(u.Name, a.session.run(editStake(u.ID).start))
			}
		})
	}
}

// editStake returns the visit to the shares that a member had at their first vote.
func editStake(member meeting.ID) visit {
	when := func(d *revise.Draft) {
		last := -1
		for i, e := range d.Entries {
			if last >= 0 && revise.Is[meeting.RoundOpened](e) {
				break
			}
			if revise.Is[meeting.VotesWeighted](e) && revise.Mentions(member)(e) {
				last = i
			}
		}
		d.GoAfter(max(last, d.First(revise.Mentions(member)), d.First(revise.Is[meeting.VotesWeighted])))
	}
	form := func(past *ui.Context) dialog.Dialog { return attendance.StakeForm(past, past.Meeting.Unit(member)) }
	return visit{when: when, screen: attendanceScreen, row: member, form: form}
}

// addProxies adds the answer for the proxies and postal votes from the vote r on, if the meeting
// is one that has them.
func (a *answers) addProxies(r *meeting.Round) {
	if a.Meeting.IsWeighted() || len(a.Meeting.Holdings) > 0 {
		v := attendanceAt(r, "")
		v.form = attendance.ProxiesDialog
		a.add(text.WrongProxies, v.start)
	}
}

// addAllProxies is like addProxies from the first vote on, or from the close if there was none.
func (a *answers) addAllProxies() {
	a.addProxies(cmp.Or(cmp.Or(a.Meeting.Rounds...), &meeting.Round{}))
}
