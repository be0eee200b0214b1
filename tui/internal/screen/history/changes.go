package history

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

func (d describer) task(x meeting.NewDirective) string {
	return ui.JoinParts(d.labelled(text.DirectiveBy, x.By), d.labelled(text.DirectiveOwner, x.Owner),
		d.labelled(text.DirectiveDue, text.FormatISODate(d.Locale, x.Due)))
}

// note is what was written, for the secretary's eyes.
func (d describer) note(note string) string {
	switch {
	case note == "":
		return d.T(text.DetailCleared)
	case !d.private:
		return ""
	}
	return strings.ReplaceAll(note, "\n", " ")
}

// place says before what something was put.
func (d describer) place(before string) string {
	if before == "" {
		return d.T(text.DetailLast)
	}
	return d.T(text.DetailBefore, before)
}

func (d describer) limit(seconds int) string {
	if seconds == 0 {
		return ""
	}
	return d.T(text.Minutes, (seconds+59)/60)
}

// marks says what was read on a paper.
func (d describer) marks(was *meeting.Meeting, id meeting.ID, marks tally.Marks, spoiled string) string {
	r := was.Pile(was.Round(id))
	if r == nil || d.secret(id) || len(marks) != len(r.Candidates) {
		return ""
	}
	return vote.DescribePaper(&ui.Context{Frame: d.Frame}, r, &meeting.Paper{Marks: marks, Spoiled: spoiled})
}

func (d describer) totals(was *meeting.Meeting, b meeting.TotalsEntered) string {
	r := was.Round(b.Round)
	if r == nil || d.secret(b.Round) || len(b.Totals.Names) != len(r.Candidates) {
		return ""
	}
	var said []string
	for i, v := range b.Totals.Names {
		line := d.T(text.DetailVotes, r.Candidates[i].Name, v.Agree, v.Disagree, v.None)
		if v.Uncounted > 0 {
			line = d.T(text.DetailAgree, r.Candidates[i].Name, v.Agree, v.Uncounted)
		}
		if r.Title == "" { // the motion has been named
			line = strings.TrimPrefix(line, r.Candidates[i].Name+": ")
		}
		said = append(said, line)
	}
	return strings.Join(said, "; ")
}

func candidate(m *meeting.Meeting, round, id meeting.ID) string {
	return first(ui.OrZero(m.Round(round)).Candidates, func(c meeting.Candidate) bool { return c.ID == id }).Name
}

// opened tells of a round on whom it was opened and by which rule, of a motion also who moved it.
func (d describer) opened(b meeting.RoundOpened, was func() *meeting.Meeting) account {
	about := d.opening(b.Question, b.Title, b.ID)
	for _, part := range b.With {
		about += "; " + d.opening("", part.Title, part.ID)
	}
	return account{about: about, says: func() string {
		b, names := b.InFull(was()), ""
		if b.Title != "" {
			names = d.candidates(b.Candidates)
		}
		q := was().Quorum()
		voters := &meeting.Round{Members: q.Members, Present: q.Present, Written: b.Written, Method: b.Rule.Method}
		rule := text.FormatRule(d, *b.Rule)
		for _, part := range b.With {
			part = part.InFull(was())
			rule = ui.JoinParts(rule, d.candidates(part.Candidates), text.FormatRule(d, *part.Rule))
		}
		return ui.JoinParts(d.labelled(text.AmendedText, b.Reads), d.labelled(text.MovedBy, b.Mover),
			d.labelled(text.SecondedBy, b.Seconder),
			names, rule, countview.VotersLine(d.Frame, voters), d.labelled(text.Reason, b.Reason))
	}}
}

// announced is who leads the cluster besides its head, in which year, and by which decision.
func (d describer) announced(was *meeting.Meeting, h meeting.Heads) string {
	return ui.JoinParts(strconv.Itoa(h.Year), d.deputies(was, h.Deputies), d.labelled(text.LetterNumber, h.Number),
		d.labelled(text.LetterDate, text.FormatISODate(d.Locale, h.Date)), d.labelled(text.LetterSigner, h.Signer))
}

// deputies names them, by the cluster's own term.
func (d describer) deputies(was *meeting.Meeting, people []meeting.Person) string {
	if len(people) == 0 {
		return ""
	}
	return d.T(text.About, was.Info.Deputy, ui.JoinNames(people, meeting.Person.String))
}

// statuses says what those units were before that were anything.
func (d describer) statuses(was *meeting.Meeting, b meeting.UnitsMarked) string {
	var said []string
	for _, id := range b.Units {
		u := was.Unit(id)
		if u == nil || u.Status == meeting.Unmarked {
			continue
		}
		turned := d.turned(d.T(text.Statuses[u.Status]), d.T(text.Statuses[b.Status]))
		if len(b.Units) > 1 {
			turned = d.T(text.About, u.Name, turned)
		}
		said = append(said, turned)
	}
	return strings.Join(said, ", ")
}

// roster says which units of a list are new, and what of the others was set right.
func (d describer) roster(was *meeting.Meeting, b meeting.RosterTaken) string {
	var fresh, mended []string
	for _, n := range b.Units {
		u := was.Unit(n.ID)
		if u == nil {
			fresh = append(fresh, n.Name)
			continue
		}
		c := ui.JoinParts(
			d.changed(text.UnitNameLabel, u.Name, n.Name),
			d.changed(text.ColAttendee, u.Representative.String(), n.Representative.String()),
			d.phone(u.Phone, n.Phone), d.changed(text.Formerly, u.Formerly, n.Formerly),
		)
		if c != "" {
			mended = append(mended, d.T(text.DetailOf, u.Name, c))
		}
	}
	return ui.JoinParts(d.labelled(text.DetailNew, strings.Join(fresh, ", ")), strings.Join(mended, ", "))
}

// phone is nothing that the hall sees.
func (d describer) phone(was, is string) string {
	if !d.private || is == "" {
		return ""
	}
	return d.changed(text.Phone, was, is)
}

func (d describer) criterion(x meeting.Criterion) string {
	return d.T(text.DetailOf, x.Name, ui.JoinParts(d.T(text.CriterionKinds[x.Kind]), text.FormatPoints(d.Lang, x.Max)))
}

// score says what was entered, and what stood there.
func (d describer) score(was *meeting.Meeting, s meeting.Score) string {
	var old, now string
	if p, ok := was.Score(s.Unit, s.Criterion, s.Stage); ok {
		old = text.FormatPoints(d.Lang, p)
	}
	if s.Points != nil {
		now = text.FormatPoints(d.Lang, *s.Points)
	}
	if old != "" || now == "" {
		now = d.turned(old, now)
	}
	return d.T(text.DetailScore, ui.OrZero(was.Unit(s.Unit)).Name, ui.OrZero(was.Criterion(s.Criterion)).Name,
		d.T(text.Stages[s.Stage]), now)
}

// phrases says which sentences of the papers were worded anew.
func (d describer) phrases(was *meeting.Meeting, b meeting.PhrasesSet) string {
	var said []string
	for _, c := range meeting.PhraseChanges(was.Phrases, b.Phrases) {
		said = append(said,
			d.T(text.About, strings.TrimPrefix(c.Field, "phrases."),
				strings.ReplaceAll(d.turned(c.Was, c.Now), "\n", " ")))
	}
	return strings.Join(said, " · ")
}

// fields says what differs between two fillings of a form.
func (d describer) fields(was, is []dialog.Field) string {
	var said []string
	for _, c := range ui.ChangedFields(was, is) {
		said = append(said, d.labelled(c.Label, d.turned(c.Old, c.New)))
	}
	return ui.JoinParts(said...)
}

// stay says how the times of a unit changed.
func (d describer) stay(u *meeting.Unit, b meeting.StayCorrected) string {
	said := d.changed(text.CameLabel, d.FormatTime(u.Arrived()), d.FormatTime(b.Came))
	if !b.Left.IsZero() {
		said = ui.JoinParts(said,
			d.changed(text.LeftLabel, d.FormatTime(u.Moves[len(u.Moves)-1].At), d.FormatTime(b.Left)))
	}
	return said
}
