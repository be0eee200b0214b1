package minutes

import (
	"cmp"
	"time"

	"thuky/meeting"
)

// This file generates the passages that were split off a vote when its result moved below the debate.

// minutesEntriesForBallot returns the passage that says how the election r was held, or nil if
// that is still part of its result.
func (w *writer) minutesEntriesForBallot(r *meeting.Round) []Entry {
	key := meeting.BallotKey(r.ID)
	if w.M.SectionOf(key) == "" {
		return nil
	}
	return []Entry{w.newMinutesEntry(key, entrySource{at: r.Opened}, func() { w.votes.WriteBallot(r) })}
}

// minutesEntriesForDebatedMotion returns the passages that [MoveMotionResultBelowDebate] has
// split off the vote on the motion r: its original text, and any amendments.
func (w *writer) minutesEntriesForDebatedMotion(r *meeting.Round) []Entry {
	key := meeting.MotionKey(r.ID)
	if w.M.SectionOf(key) == "" {
		return nil
	}
	entries := []Entry{w.newMinutesEntry(key, entrySource{at: r.Opened}, func() {
		w.WriteAndFormatEmphasis(r.AsMoved, func() { w.votes.WriteOpening(r) })
	})}
	for _, amendment := range w.M.AmendmentsTo(r) {
		entries = append(entries, w.minutesEntriesForFormalCorrection(amendment, r.Opened)...)
	}
	return entries
}

// minutesEntriesForFormalCorrection returns the passages that have been split off for the amendment r:
// none, one for all of it, or one each for its text and its result.
func (w *writer) minutesEntriesForFormalCorrection(r *meeting.Round, at time.Time) []Entry {
	report := func(key meeting.EntryKey) Entry {
		return w.newMinutesEntry(key, entrySource{at: at, round: r}, func() { w.votes.WriteVote(r) })
	}
	proposal, result := meeting.MotionKey(r.ID), meeting.VoteKey(r.ID)
	switch {
	case w.M.SectionOf(proposal) == "":
		return nil
	case w.M.SectionOf(result) == "":
		return []Entry{report(proposal)}
	}
	asMoved := w.newMinutesEntry(proposal, entrySource{at: at}, func() {
		w.WriteAndFormatEmphasis(r.Subject, func() { w.votes.WriteOpening(r) })
	})
	return []Entry{asMoved, report(result)}
}

// HasOpeningAbove reports whether the document prints the opening of the vote r in a passage
// of its own, in the same section as its result. For an amendment, it reports
// whether the motion's passage must leave it to the amendment's own passages.
func (w *writer) HasOpeningAbove(r *meeting.Round) bool {
	key, motion := meeting.MotionKey(r.ID), cmp.Or(w.M.Round(r.Amends), r)
	section := w.M.SectionOf(key)
	isAboveVote := section != "" && section == w.M.SectionOf(meeting.VoteKey(motion.ID))
	hasOwnResult := r.Amends != "" && w.M.SectionOf(meeting.VoteKey(r.ID)) != ""
	isApart := hasOwnResult || (isAboveVote && !w.M.Wording(key).Omit)
	return isApart && !w.isPrintedOutsideItsItem(motion)
}
