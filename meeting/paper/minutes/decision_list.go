package minutes

import (
	"cmp"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/votes"
)

// hasDecisionList reports whether the minutes end with an entry for each decision. Short minutes
// do if their decisions appear nowhere else, and so does a Vietnamese full record. Other concise
// minutes keep a list that was edited; otherwise they may have a [DecisionsListing].
func (w *writer) hasDecisionList() bool {
	switch {
	case w.listsDecisionsAtEnd():
		return true
	case !w.IsVietnamese(), w.usesShortMinutes(), w.printsAsTyped():
		return false
	case !w.concise:
		return true
	}
	isChanged := func(d *meeting.Decision) bool {
		key := meeting.DecisionListEntryKey(d.ID)
		return w.isTypedOver(key) || cmp.Or(w.M.SectionOf(key), meeting.DecisionsSection) != meeting.DecisionsSection
	}
	isEdited := slices.ContainsFunc(w.M.Decisions, isChanged) ||
		len(w.M.TypedTextsInSection(meeting.DecisionsSection)) > 0
	isKept := isEdited || w.isTypedOver(meeting.HeadingKey(meeting.DecisionsSection))
	return isKept && w.M.SectionOf(entrykey.DecisionsListing) == ""
}

// decisionListing returns the text of a [DecisionsListing], or nil if nothing of substance was decided.
func (w *writer) decisionListing() []document.Block {
	return w.CaptureBlocks(func() {
		for _, d := range w.M.Decisions {
			if w.isMajorDecision(d) && !w.listsDecisionsAtEnd() {
				w.writeListedDecision(d)
			}
		}
	})
}

// minutesEntriesForDecisionList returns the entries that form the numbered list
// of the meeting's decisions. A void decision
// keeps its number and shows the reason.
//
// Short minutes (see usesShortMinutes) report each vote in full in this list,
// instead of under its agenda item. In other concise minutes, the list has only
// substantive decisions.
func (w *writer) minutesEntriesForDecisionList() (entries []Entry) {
	for _, d := range w.M.Decisions {
		r, key := w.M.Round(d.Round), meeting.DecisionListEntryKey(d.ID)
		write := func() { w.writeListedDecision(d) }
		switch {
		case w.isPrintedOnlyAsTyped(d), w.onlyApprovesMinutes(d), r != nil && w.isPrintedAtEndOfMinutes(r):
			continue
		case w.listsDecisionsAtEnd() && r != nil && d.Struck == "":
			write = func() { w.writeNumberedVote(w.decisionNumberPrefix(d), r, d) }
		case w.decisionNumberInMinutes(d) == 0 && (w.forDisputes == d.Heads || !w.isTypedOver(key)):
			continue
		}
		from := entrySource{round: r, repeats: !w.listsDecisionsAtEnd()}
		entries = append(entries, w.newMinutesEntry(key, from, write))
	}
	return entries
}

// writeListedDecision writes d with its number. If a council's table names many winners of its
// award, the decision gives only their number.
func (w *writer) writeListedDecision(d *meeting.Decision) {
	r, number := w.M.Round(d.Round), w.decisionNumberPrefix(d)
	if r == nil || len(r.Verdict.Elected) <= prose.MaxNameLines || w.votes.AwardVotesReportedInSameTable(r) == nil {
		w.writeDecision(number, d)
		return
	}

	e := w.M.Election(r.Election)
	result := prose.UpperFirst(w.votes.WinnersResultPhrase(r, meeting.Names(w.M.Winners(e))))
	decision := number + result + " (theo bảng kết quả ở trên)."
	w.WriteParagraph(prose.JoinSentences(decision, w.votes.QuorumRemark(w.M.Wins(e)...)))
}

// writeNumberedVote writes the vote r as a numbered item in the list of
// decisions. It adds any task that the resulting decision d assigns.
func (w *writer) writeNumberedVote(number string, r *meeting.Round, d *meeting.Decision) {
	blocks := w.CaptureBlocks(func() { w.votes.WriteVote(r) })
	if prose.StartsWithParagraph(blocks) {
		first := &document.RunsOf(blocks[0])[0]
		first.Text = number + first.Text
	}
	w.WriteBlocks(blocks...)
	w.WriteParagraph(w.decisionActionSentence(d))
}

// decisionNumberPrefix returns the number of d as a prefix, such as "3. ". It
// returns "" if d has none, and in English minutes, which number only their
// items.
func (w *writer) decisionNumberPrefix(d *meeting.Decision) string {
	if number := w.decisionNumberInMinutes(d); number > 0 && w.IsVietnamese() {
		return strconv.Itoa(number) + ". "
	}
	return ""
}

// onlyApprovesMinutes reports whether the decision d merely approves the
// minutes of this meeting or the previous one. Such a decision appears under
// its agenda item, but not in the list of decisions.
func (w *writer) onlyApprovesMinutes(d *meeting.Decision) bool {
	itemType := w.M.Procedure(d)
	return (itemType == meeting.Closing || itemType == meeting.LastTime) && d.Struck == "" && w.M.Task(d.ID) == nil
}

// isMajorDecision reports whether the decision d is important enough to be listed
// among the conclusions of concise minutes. It must be in force, decide
// something, and concern more than the running of the meeting.
func (w *writer) isMajorDecision(d *meeting.Decision) bool {
	if d.Number == 0 || d.Struck != "" || w.M.Procedural(d) {
		return false
	}
	switch r := w.M.Round(d.Round); {
	case r == nil:
		return true
	case r.IsMotion():
		return votes.HasPassed(r)
	default:
		return len(w.M.Winners(w.M.Election(r.Election))) > 0 || r.Settlement != nil || r.RatesEveryCandidate()
	}
}

// listsOnlyMajorDecisions reports whether the minutes' list of decisions omits
// minor ones, such as procedural or void decisions. Concise minutes omit them,
// unless that list is the only place where decisions appear.
func (w *writer) listsOnlyMajorDecisions() bool {
	isConcise := w.concise || (w.citesList && w.M.MinutesStyle() == meeting.ConciseMinutes)
	return isConcise && !w.listsDecisionsAtEnd()
}

// decisionNumberInMinutes returns the number of d in the list of decisions, or 0 if it is
// not listed.
func (w *writer) decisionNumberInMinutes(d *meeting.Decision) int {
	isCounted := func(x *meeting.Decision) bool { return x.Number > 0 && !w.isPrintedOnlyAsTyped(x) }
	if w.listsOnlyMajorDecisions() {
		isCounted = w.isMajorDecision
	}
	if w.decisionNumbers == nil {
		w.decisionNumbers = map[meeting.ID]int{}
		// The public and the confidential minutes share their numbers.
		renumbers := !w.M.HasClosedSession() &&
			(w.listsOnlyMajorDecisions() || slices.ContainsFunc(w.M.Decisions, w.isPrintedOnlyAsTyped))
		for _, x := range w.M.Decisions {
			switch {
			case !isCounted(x):
			case renumbers:
				w.decisionNumbers[x.ID] = len(w.decisionNumbers) + 1
			default:
				w.decisionNumbers[x.ID] = w.M.PrintedNumber(x)
			}
		}
	}
	return w.decisionNumbers[d.ID]
}

// isPrintedOnlyAsTyped reports whether the list of decisions omits d because it
// is a typed line of minutes that report each decision once.
func (w *writer) isPrintedOnlyAsTyped(d *meeting.Decision) bool {
	return w.listsDecisionsAtEnd() && w.M.IsTypedLine(meeting.DecisionKey(d.ID))
}

// isPrintedOnlyInConclusions reports whether the decision d appears only in the
// list of conclusions at the end of the minutes. Concise Vietnamese minutes do
// this for a major decision that was recorded between two agenda items.
// However, if the secretary has reworded the decision, it also stays under the
// first of those items, and the result is false.
func (w *writer) isPrintedOnlyInConclusions(d *meeting.Decision) bool {
	isListed := w.concise && w.listsOnlyMajorDecisions() && w.hasDecisionList() && w.isMajorDecision(d)
	duringMeeting := d.At.After(w.M.Began()) && (w.M.ClosedAt.IsZero() || !d.At.After(w.M.ClosedAt))
	covers := func(s meeting.Span) bool { return !d.At.Before(s.From) && (s.To.IsZero() || !d.At.After(s.To)) }
	duringItem := slices.ContainsFunc(w.M.Items, func(it *meeting.Item) bool {
		return slices.ContainsFunc(it.Spans, covers)
	})
	return isListed && duringMeeting && !duringItem && len(w.M.Wording(meeting.DecisionKey(d.ID)).Lines) == 0
}

// isListedInConclusions reports whether the vote r appears among the
// conclusions of short minutes instead of under its agenda item.
func (w *writer) isListedInConclusions(r *meeting.Round) bool {
	return w.listsDecisionsAtEnd() && slices.ContainsFunc(w.M.Decisions, func(d *meeting.Decision) bool {
		return d.Round == r.ID && d.Number > 0 && d.Struck == "" && !w.onlyApprovesMinutes(d)
	})
}
