package history

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// formatDirective formats who assigned the action x, who is responsible for it
// and when it is due.
func (d describer) formatDirective(x meeting.NewDirective) string {
	return ui.JoinParts(d.formatLabelled(text.DirectiveBy, x.By), d.formatLabelled(text.DirectiveOwner, x.Owner),
		d.formatLabelled(text.DirectiveDue, text.FormatISODate(d.Locale, x.Due)))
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

// formatMarks describes the marks on one ballot paper, or on a pile, of the vote
// with the given ID. It returns "" if the marks must stay hidden or do not match the
// vote's candidates.
func (d describer) formatMarks(
	before *meeting.Meeting, id meeting.ID, p meeting.Reading, pile ...meeting.PaperVotes,
) string {
	r := before.Pile(before.Round(id))
	if r == nil || d.hidesVotes(id) || len(p.Marks) != len(r.Candidates) {
		return ""
	}
	c, paper := &ui.Context{Frame: d.Frame}, meeting.Paper{Marks: p.Marks, Spoiled: p.Spoiled, PaperVotes: p.PaperVotes}
	return ui.JoinParts(vote.DescribeIdenticalPapers(c, r, pile), vote.DescribePaper(c, r, &paper))
}

// formatTotals formats each candidate's number of votes in the event payload b.
// It returns "" if the numbers must stay hidden or do not match the vote's
// candidates.
func (d describer) formatTotals(before *meeting.Meeting, b meeting.TotalsEntered) string {
	r := before.Round(b.Round)
	if r == nil || d.hidesVotes(b.Round) || len(b.Totals.Names) != len(r.Candidates) {
		return ""
	}
	var parts []string
	for i, v := range b.Totals.Names {
		isMotion := r.Title == "" // the summary already names the motion
		var line string
		switch {
		case r.Rule.Weighted && isMotion:
			line = d.formatWeightedTotals(r, v)
		case r.Rule.Weighted:
			line = r.Candidates[i].Name + ": " + d.formatWeightedTotals(r, v)
		case v.NotVoting > 0:
			line = r.BallotType().Totals().DescribeLine(d, b.Totals, i) + ", " + d.T(text.NotVotingCount, v.NotVoting)
		case isMotion && v.Uncounted > 0:
			line = d.T(text.DetailMotionAgree, v.Agree, v.Uncounted)
		case isMotion:
			line = r.BallotType().Totals().DescribeLine(d, b.Totals, i)
		case v.Uncounted > 0:
			line = d.T(text.DetailAgree, r.Candidates[i].Name, v.Agree, v.Uncounted)
		default:
			line = r.Candidates[i].Name + ": " + r.BallotType().Totals().DescribeLine(d, b.Totals, i)
		}
		parts = append(parts, line)
	}
	return strings.Join(parts, "; ")
}

// formatWeightedTotals formats the tellers' totals for one name in the weighted vote r.
func (d describer) formatWeightedTotals(r *meeting.Round, v tally.Votes) string {
	n := tally.NameResult{Agree: v.Agree, Disagree: v.Disagree, None: v.None}
	if v.Disagree+v.None == 0 {
		return paper.DescribeWeightedVotesPerSide(d, r, n)[0]
	}
	return strings.Join(paper.DescribeWeightedVotesPerSide(d, r, n), ", ")
}

// pileQualifier returns the words that mark an event as entering a pile of ballot
// papers, or "" if the pile is empty.
func (d describer) pileQualifier(pile []meeting.PaperVotes) string {
	if len(pile) == 0 {
		return ""
	}
	return d.T(text.PileOf, len(pile))
}

// formatIssued formats the number of ballot papers issued in r, and their votes if
// they carry any. r may be nil.
func (d describer) formatIssued(r *meeting.Round, papers tally.Papers, votes meeting.Votes) string {
	if r == nil || votes == 0 {
		return strconv.Itoa(int(papers))
	}
	return d.T(text.PileSize, papers, r.Weighting.FormatVotes(d.Lang, votes))
}

// candidateName returns the name of a candidate, given the IDs of the vote and
// the candidate. It returns "" if there is no such candidate.
func candidateName(m *meeting.Meeting, round, id meeting.ID) string {
	return findOrZero(ui.OrZero(m.Round(round)).Candidates, func(c meeting.Candidate) bool { return c.ID == id }).Name
}

// roundOpenedDetails returns the details of the opening of a vote: its subject,
// candidates, rule and voters, and the mover and seconder of a motion.
func (d describer) roundOpenedDetails(b meeting.RoundOpened, before func() *meeting.Meeting) eventDetails {
	subject := d.openedRoundName(b.Question, b.Title, b.ID)
	for _, part := range b.With {
		subject += "; " + d.openedRoundName("", part.Title, part.ID)
	}
	return eventDetails{subject: subject, extra: func() string {
		b, names := b.InFull(before()), ""
		if b.Title != "" {
			names = d.formatCandidateNames(b.Candidates)
		}
		q := before().VotingTurnout()
		voters := &meeting.Round{
			Unknown: q.Unknown, Members: q.Members, Present: q.Present, Method: b.Rule.Method,
			Written: b.Written + int(b.CountAbsentMembersVotingBy(before(), meeting.ByPost)),
			Proxies: int(b.CountAbsentMembersVotingBy(before(), meeting.ByProxy)),
		}
		rule := d.formatAppliedRule(b.ID, *b.Rule)
		for _, part := range b.With {
			part = part.InFull(before())
			rule = ui.JoinParts(rule, d.formatCandidateNames(part.Candidates), d.formatAppliedRule(part.ID, *part.Rule))
		}
		return ui.JoinParts(
			d.formatLabelled(text.AmendedText, b.Reads),
			d.formatLabelled(text.MovedBy, b.Mover),
			d.formatLabelled(text.SecondedBy, b.Seconder),
			names, rule, countview.VotersLine(d.Frame, voters),
			d.formatLabelled(text.Reason, b.Reason),
		)
	}}
}

// formatAppliedRule formats the rule with which a vote was opened. If postal or
// proxy votes widened its majority, it gives the majority that applies.
func (d describer) formatAppliedRule(round meeting.ID, rule meeting.Rule) string {
	if r := d.current.Round(round); r != nil && r.Rule.Base != r.RuleAsOpened().Base {
		rule.Base = r.Rule.Base
	}
	return text.FormatRule(d, rule)
}

// formatAnnouncedHeads formats an announcement of the organisation's leaders:
// the year and the deputy heads, then the number, date and signer of the
// document that appoints them.
func (d describer) formatAnnouncedHeads(before *meeting.Meeting, h meeting.Heads) string {
	return ui.JoinParts(strconv.Itoa(h.Year), d.formatDeputies(before, h.Deputies),
		d.formatLabelled(text.LetterNumber, h.Number),
		d.formatLabelled(text.LetterDate, text.FormatISODate(d.Locale, h.Date)),
		d.formatLabelled(text.LetterSigner, h.Signer))
}

// formatDeputies lists the given people, labelled with the organisation's own
// title for a deputy head. It returns "" if the list is empty.
func (d describer) formatDeputies(before *meeting.Meeting, people []meeting.Person) string {
	if len(people) == 0 {
		return ""
	}
	return d.T(text.About, before.Info.Deputy, ui.JoinNames(people, meeting.Person.String))
}

// formatAttendanceChanges formats the old and new attendance of each member in
// b. It omits members who had not been marked before.
func (d describer) formatAttendanceChanges(before *meeting.Meeting, b meeting.UnitsMarked) string {
	var parts []string
	for _, id := range b.Units {
		u := before.Unit(id)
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
func (d describer) formatRosterChanges(before *meeting.Meeting, b meeting.RosterTaken) string {
	var added, corrected []string
	for _, n := range b.Units {
		u := before.Unit(n.ID)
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
func (d describer) formatScoreChange(before *meeting.Meeting, s meeting.Score) string {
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
func (d describer) formatPhraseChanges(before *meeting.Meeting, b meeting.PhrasesSet) string {
	var parts []string
	for _, c := range meeting.PhraseChanges(before.Phrases, b.Phrases) {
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
