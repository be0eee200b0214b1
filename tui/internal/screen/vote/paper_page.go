package vote

import (
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// paperPage returns the page for entering ballot papers. Each candidate has a
// row, with their mark on the current ballot paper on the left and their
// running total on the right.
func (v *Screen) paperPage(c *ui.Context, r *meeting.Round) widget.Page {
	p := v.currentPaper(c, r)
	verdict, err := r.Count()
	entry := &countview.PaperEntry{
		Marks: p.Marks, Choices: r.Choices(), Cursor: v.entry.Index, Typing: v.entry.typedNumber > 0,
	}
	if r.BallotType().KeysForTypingPaper().Amounts {
		entry.Amounts = v.shownAmounts(c, r, p)
	}
	if !isUnmarked(p) {
		entry.Marks = r.Whole(p).Marks
	}
	if remoteTellerName(c, r) != "" {
		entry = nil
	}
	rule := rulePassageForRow(c, r, v.entry.Index)
	rule.WideOnly = true
	// A motion has already been read out, so the ballot paper gets the space.
	const maxHeadingLines = 2
	heading := widget.FirstLines(roomview.VoteHeading(c.Frame, r), min(c.W, 75)-2, maxHeadingLines)
	subject := widget.NewPassage(widget.Strong.Span(strings.Join(heading, "\n")))
	return widget.Page{
		Intro:        []widget.Passage{subject},
		Detail:       []widget.Passage{rule},
		MinListWidth: 75,
		BodyHeight:   c.H - 1,
		DrawBody: func(f widget.Frame) []string {
			top := v.paperPageHeader(c, f, r, p, verdict)
			rest := f.WithSize(f.W-1, f.H-len(top))
			figures := func() roomview.VoteResultTable { return roomview.NewVoteResultTable(f, r, verdict) }
			switch {
			case err != nil:
				return append(top, c.Theme.Bad.Render(text.Explain(c, err)))
			case !roomview.TotalsHidden(r) && !ballot.UsesMajority(r.Rule) && figures().Detailed:
				return append(top, countview.DrawCandidateVoteCounts(rest, figures(), entry)...)
			case !roomview.TotalsHidden(r):
				return append(top, countview.DrawTally(rest, r, verdict, entry, c.Animation)...)
			case entry != nil:
				return append(top, drawPaperWithoutTally(rest, r, entry)...)
			}
			return top
		},
	}
}

// paperPageHeader draws the lines above the candidates: the number of the
// current ballot paper p, whether it is valid, and the progress of the count.
func (v *Screen) paperPageHeader(
	c *ui.Context, f widget.Frame, r *meeting.Round, p meeting.Paper, verdict tally.Verdict,
) []string {
	entered := verdict.Returned
	if r.Recounting() {
		entered = len(r.Second.Papers)
	}
	progress := widget.BigDigits(strconv.Itoa(entered)+"/"+strconv.Itoa(*r.Issued), 1)
	heading, entry := v.paperHeading(c, r, p), paperKeys(c, r)
	isFirst := p.Number == 1 && entered == 0
	left := []string{c.Theme.Strong.Render(heading), paperValidityLine(c, r, p), countStatusLine(c, r, verdict)}
	switch {
	case remoteTellerName(c, r) != "":
		// There may be several tellers with long names, so allow two lines.
		left[1] = ""
		for i, line := range widget.FirstLines(heading, f.W-widget.Width(progress[0])-4, 2) {
			left[i] = c.Theme.Strong.Render(line)
		}
	case v.unfinishedAmounts(c, r) != nil:
		left[1] = c.Theme.Warn.Render(c.T(text.AmountsUnfinished))
	case v.isCountComplete(r, p):
		left[1] = ""
	case needsCardNumberOrVoteCount(r, p):
		left[1] = v.typedCardNumberLine(c, r)
	case isUnmarked(p) && (isFirst || entry.Remind):
		left[1] = c.Theme.Warn.Render(c.T(entry.Hint))
	}
	if sum := describeVotesUsed(c, r, p); sum != "" && v.unfinishedAmounts(c, r) == nil {
		left[2] = c.Theme.Strong.Render(sum)
	}
	var lines []string
	for i, digits := range progress {
		lines = append(lines, widget.JoinLeftRight("  "+left[i], c.Theme.Strong.Render(digits)+" ", f.W))
	}
	if votes := issuedAndReturnedVotesLine(c, r, verdict); votes != "" && !roomview.TotalsHidden(r) {
		lines = append(lines, "  "+c.Theme.Text.Render(widget.Fit(votes, f.W-2)))
	}
	if alert := v.invalidPaperAlert(c, r, p); alert != "" { // in place of the divider, so that no row moves
		return append(lines, " "+widget.RenderAlert(f, alert, f.W-1))
	}
	if len(r.Candidates) > f.H-len(lines)-1 { // drop the divider to fit more candidates
		return lines
	}
	return append(lines, widget.Divider(f, ""))
}

// paperHeading returns the line that identifies the current ballot paper p, or
// says that the count is complete or is running on another device.
func (v *Screen) paperHeading(c *ui.Context, r *meeting.Round, p meeting.Paper) string {
	teller, votes := remoteTellerName(c, r), describeCardNumberAndVoteCount(c, r, p.PaperVotes)
	switch {
	case allPapersRecounted(r, p) && c.Station != "":
		return c.Theme.Warn.Render(c.T(text.StationAgain, len(r.Second.Papers)))
	case allPapersRecounted(r, p) && teller == "":
		return c.Theme.Warn.Render(c.T(text.RecountAll, len(r.Second.Papers)))
	case r.Recounting() && teller != "":
		return c.T(text.PaperElsewhere, teller)
	case r.Recounting():
		return c.Theme.Warn.Render(ui.JoinParts(c.T(text.RecountPaper, p.Number, r.Second.Teller), votes))
	case v.entry.earlier != nil:
		return c.Theme.Warn.Render(ui.JoinParts(c.T(text.PaperAgain, p.Number), votes))
	case teller != "":
		return c.T(text.PaperElsewhere, teller)
	case allPapersEntered(r, p) && c.Station != "":
		return c.T(text.StationAll, *r.Issued)
	case allPapersEntered(r, p) && r.Sealed && c.VisibleToRoom:
		return c.T(text.PaperAllHidden, *r.Issued)
	case allPapersEntered(r, p):
		return c.T(text.PaperAll, *r.Issued)
	}
	return ui.JoinParts(c.T(text.PaperNext, p.Number), votes)
}

// countStatusLine returns a styled line with the numbers of issued, returned,
// valid and invalid ballot papers of r. If the figures do not balance or must
// stay hidden, the line says so instead.
func countStatusLine(c *ui.Context, r *meeting.Round, verdict tally.Verdict) string {
	switch {
	case !verdict.Balanced:
		return c.Theme.Bad.Render("! " + text.FormatImbalances(c.Lang, verdict.Problems))
	case roomview.TotalsHidden(r):
		return c.Theme.Text.Render(c.T(text.SealedNote))
	}
	return c.Theme.Text.Render(c.T(text.PileLine, *r.Issued, verdict.Returned, verdict.Valid, verdict.Invalid))
}

// paperValidityLine returns a styled line that says whether p would be valid as
// marked, with its number of votes or the reason why it is invalid.
func paperValidityLine(c *ui.Context, r *meeting.Round, p meeting.Paper) string {
	p = r.Whole(p)
	if reason := r.Invalid(p); reason != "" {
		return c.Theme.Bad.Render("✗ " + c.T(text.PaperInvalid, text.InvalidPaperReason(c.Lang, reason)))
	}
	if spoiled := describeInvalidPart(c, r, p); spoiled != "" {
		return c.Theme.Bad.Render("✗ " + spoiled)
	}
	return c.Theme.Good.Render("✓ ") + c.Theme.Text.Render(r.BallotType().Summary(c, p.ForCounting()))
}

// drawPaperWithoutTally draws the candidates of r with their marks on the
// current ballot paper, for a count whose running totals are hidden.
func drawPaperWithoutTally(f widget.Frame, r *meeting.Round, entry *countview.PaperEntry) []string {
	var names, lines []string
	for _, cand := range r.Candidates {
		names = append(names, cand.Name)
	}
	nameWidth := f.W - entry.PrefixWidth()
	for i, name := range widget.TruncateDistinct(names, nameWidth) {
		head, style := entry.RowPrefix(f, i, f.Theme.Text)
		lines = append(lines, head+style.Render(widget.Fit(name, nameWidth)))
	}
	from := max(0, min(entry.Cursor-f.H/2, len(lines)-f.H))
	return lines[from:min(len(lines), from+f.H)]
}
