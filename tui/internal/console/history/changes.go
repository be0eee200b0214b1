package history

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// formatAction formats who assigned the action x, who is responsible for it
// and when it is due.
func (d describer) formatAction(x meeting.NewAction) string {
	return ui.JoinParts(d.formatLabelled(text.ActionBy, x.By), d.formatLabelled(text.ActionOwner, x.Owner),
		d.formatLabelled(text.ActionDue, text.FormatISODate(d.Locale, x.Due)))
}

// formatNote returns a note on one line, or says that it was cleared if it is
// empty. It returns "" if anyone but the secretary may read the result.
func (d describer) formatNote(note string) string {
	switch {
	case note == "":
		return d.T(text.DetailCleared)
	case !d.private:
		return ""
	}
	return strings.ReplaceAll(note, "\n", " ")
}

// formatPosition describes a position in a list as being before the named
// entry. If the name is empty, it describes the position as last.
func (d describer) formatPosition(before string) string {
	if before == "" {
		return d.T(text.DetailLast)
	}
	return d.T(text.DetailBefore, before)
}

// formatTimeLimit formats a speaker's time limit in minutes, rounded up. It
// returns "" if there is no limit.
func (d describer) formatTimeLimit(seconds int) string {
	if seconds == 0 {
		return ""
	}
	return d.T(text.Minutes, (seconds+59)/60)
}

// formatAnnouncedHeads formats an announcement of the organisation's leaders:
// the year and the deputy heads, then the number, date and signer of the
// document that appoints them.
func (d describer) formatAnnouncedHeads(h meeting.Heads) string {
	return ui.JoinParts(strconv.Itoa(h.Year), d.formatDeputies(h.Deputies), text.HandsForHeads(d, h.Hands),
		d.formatLabelled(text.LetterNumber, h.Number),
		d.formatLabelled(text.LetterDate, text.FormatISODate(d.Locale, h.Date)),
		d.formatLabelled(text.LetterSigner, h.Signer))
}

// formatDeputies lists the given people, labelled with the organisation's own
// title for a deputy head. It returns "" if the list is empty.
func (d describer) formatDeputies(people []meeting.Person) string {
	if len(people) == 0 {
		return ""
	}
	return d.T(text.About, d.before().Info.Deputy, ui.JoinNames(people, meeting.Person.String))
}

// formatAttendanceChanges formats the old and new attendance of each member in
// b. It omits members who had not been marked before.
func (d describer) formatAttendanceChanges(b meeting.UnitsMarked) string {
	var parts []string
	for _, id := range b.Units {
		u := d.before().Unit(id)
		if u == nil || u.Status == meeting.Unmarked {
			continue
		}
		change := d.formatOldAndNew(d.T(text.Statuses[u.Status]), d.T(text.Statuses[b.Status]))
		if len(b.Units) > 1 {
			change = d.T(text.About, u.Name, change)
		}
		parts = append(parts, change)
	}
	return strings.Join(parts, ", ")
}

// formatRosterChanges lists the members that the import b added, and its
// corrections to existing members.
func (d describer) formatRosterChanges(b meeting.RosterImported) string {
	var added, corrected []string
	for _, n := range b.Units {
		u := d.before().Unit(n.ID)
		if u == nil {
			added = append(added, n.Name)
			continue
		}
		changes := ui.JoinParts(
			d.formatFieldChange(text.UnitNameLabel, u.Name, n.Name),
			d.formatFieldChange(text.ColAttendee, u.Representative.String(), n.Representative.String()),
			d.formatPhoneChange(u.Phone, n.Phone), d.formatFieldChange(text.Formerly, u.Formerly, n.Formerly),
		)
		if changes != "" {
			corrected = append(corrected, d.T(text.DetailOf, u.Name, changes))
		}
	}
	return ui.JoinParts(d.formatLabelled(text.DetailNew, strings.Join(added, ", ")), strings.Join(corrected, ", "))
}

// formatPhoneChange formats a change of phone number. It returns "" if there is
// no new number, or if anyone but the secretary may read the result.
func (d describer) formatPhoneChange(from, to string) string {
	if !d.private || to == "" {
		return ""
	}
	return d.formatFieldChange(text.Phone, from, to)
}

// formatCriterion formats the name, type and maximum points of a scoring
// criterion.
func (d describer) formatCriterion(x meeting.Criterion) string {
	return d.T(text.DetailOf, x.Name, ui.JoinParts(d.T(text.CriterionKinds[x.Kind]), text.FormatPoints(d.Lang, x.Max)))
}

// formatScoreChange formats the score s with its member, its criterion and its
// stage of scoring. It includes the previous score, if there was one.
func (d describer) formatScoreChange(s meeting.Score) string {
	before := d.before()
	var old, entered string
	if p, ok := before.Score(s.Unit, s.Criterion, s.Stage); ok {
		old = text.FormatPoints(d.Lang, p)
	}
	if s.Points != nil {
		entered = text.FormatPoints(d.Lang, *s.Points)
	}
	if old != "" || entered == "" {
		entered = d.formatOldAndNew(old, entered)
	}
	return d.T(text.DetailScore, ui.OrZero(before.Unit(s.Unit)).Name, ui.OrZero(before.Criterion(s.Criterion)).Name,
		d.T(text.Stages[s.Stage]), entered)
}

// formatPhraseChanges formats the old and new wording of each document phrase
// that b changed.
func (d describer) formatPhraseChanges(b meeting.PhrasesSet) string {
	var parts []string
	for _, c := range meeting.PhraseChanges(d.before().Phrases, b.Phrases) {
		parts = append(parts,
			d.T(text.About, strings.TrimPrefix(c.Field, "phrases."),
				strings.ReplaceAll(d.formatOldAndNew(c.Was, c.Now), "\n", " ")))
	}
	return strings.Join(parts, " · ")
}

// formatFormChanges formats the old and new value of each field that differs
// between two versions of a form.
func (d describer) formatFormChanges(before, after []dialog.Field) string {
	var parts []string
	for _, c := range ui.ChangedFields(before, after) {
		parts = append(parts, d.formatLabelled(c.Label, d.formatOldAndNew(c.Old, c.New)))
	}
	return ui.JoinParts(parts...)
}

// formatStayCorrection formats the changes that b makes to the arrival and
// departure times of the member u.
func (d describer) formatStayCorrection(u *meeting.Unit, b meeting.StayCorrected) string {
	changes := d.formatFieldChange(text.CameLabel, d.FormatTime(u.Arrived()), d.FormatTime(b.Came))
	if !b.Left.IsZero() {
		changes = ui.JoinParts(changes,
			d.formatFieldChange(text.LeftLabel, d.FormatTime(u.Moves[len(u.Moves)-1].At), d.FormatTime(b.Left)))
	}
	return changes
}
