package motions

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file states the majority that a motion needs, and changes that of any vote once it is open.

// majorityKey is the answer to the question before declaring that changes the majority.
var majorityKey = dialog.Key{Name: "f7", Description: text.MajorityChange}

// majorityInWords returns the majority of rule, such as "more than half of the votes cast".
func majorityInWords(c *ui.Context, rule meeting.Rule) string {
	return paper.RequiredShare(c, rule.Method, rule.Rule)
}

// MajoritySentence returns a sentence that states the majority which the motion r needs.
func MajoritySentence(c *ui.Context, r *meeting.Round) string {
	return c.T(text.MajorityIs, paper.MajorityOf(c, r)) + "."
}

// majorityChange returns the event payload that gives the open motion x the majority in its answers.
func (x motionInput) majorityChange() meeting.MajorityChanged {
	return meeting.MajorityChanged{
		Round: x.ID, Threshold: x.rule.Threshold, Strict: x.rule.Strict, Base: x.rule.Base,
		Casting: slices.Contains(x.rule.Ties, meeting.ChairWay), Special: x.Special, Source: x.rule.Source,
	}
}

// majorityEvents returns the event payload, if any is needed, that changes the majority of x.
func (x motionInput) majorityEvents(c *ui.Context) []meeting.Body {
	if !x.isMoved {
		return nil
	}
	was, now := openMotion(c, x.round(c)).majorityChange(), x.majorityChange()
	if was.Threshold.Equal(now.Threshold) {
		now.Threshold = was.Threshold
	}
	if now == was {
		return nil
	}
	return []meeting.Body{now}
}

// confirmationEvents returns the event payload that settles the majority of x, if the secretary has typed the
// one that was proposed, and its item has a share. Any other majority is known to be her own.
func (x motionInput) confirmationEvents(c *ui.Context) []meeting.Body {
	if !x.isMajorityTyped || x.Amends != "" {
		return nil
	}

	item := cmp.Or(x.round(c).Item, ui.OrZero(itemOfMotion(c)).ID)
	stated := nominations.MajorityUnder(c.Meeting, item)
	proposed := defaultMotion(c).withLastMotionRule(c).withMajority(c, stated)
	if !stated.IsStated() || !nominations.SameMajority(x.rule.Rule, proposed.rule.Rule) {
		return nil
	}

	chosen := c.Meeting.ChooseMajority(&meeting.Round{ID: x.ID}, x.rule)
	chosen.Special = x.Special
	return []meeting.Body{chosen}
}

// withMajorityAnswer adds the answer that changes the majority to question, which asks whether to
// declare the open vote r. The result is then shown again.
func withMajorityAnswer(c *ui.Context, question *dialog.Confirm, r *meeting.Round) {
	if r.Reopened != nil || c.IsPast || c.Device != "" {
		return
	}
	if !r.IsMotion() {
		withElectionMajorityAnswer(c, question, r)
		return
	}

	question.WithOption(majorityKey, ui.BuildDialog(func() dialog.Dialog {
		x := openMotion(c, r)
		submit := func(x motionInput) (request.Request, error) { return c.RecordTogether(x.majorityEvents(c), nil) }
		return ui.QuestionForm(c.Explain, name.Capitalise(c.T(text.MajorityChange)), shareQuestions(c, x), x, submit).
			AcceptUnchanged(true)
	}))
}

// withElectionMajorityAnswer is [withMajorityAnswer] for r, a round of an election or award. The new majority
// also holds for its later rounds. It adds no answer if no majority decides r.
func withElectionMajorityAnswer(c *ui.Context, question *dialog.Confirm, r *meeting.Round) {
	if r.Uncounted() || !ballot.UsesMajority(r.Rule) {
		return
	}

	question.WithOption(majorityKey, ui.BuildDialog(func() dialog.Dialog {
		held := c.Meeting.Election(r.Election).Rule
		held.Threshold, held.Strict, held.Base = r.Rule.Threshold, r.Rule.Strict, r.Rule.Base
		bases := slices.DeleteFunc(slices.Clone(tally.Bases()), r.Unknown.HasUnknownTotal)
		share, base := nominations.MajorityQuestions(c, held, bases,
			func(x *meeting.Rule) *tally.Rule { return &x.Rule })

		submit := func(rule meeting.Rule) (request.Request, error) {
			if nominations.SameMajority(rule.Rule, held.Rule) {
				return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
			}
			rule.Source = ""
			return c.CheckedRecord(c.Meeting.ChooseMajority(r, rule.Contested()))
		}
		questions := []ui.Question[meeting.Rule]{share, base}
		return ui.QuestionForm(c.Explain, name.Capitalise(c.T(text.MajorityChange)), questions, held, submit).
			AcceptUnchanged(true)
	}))
}
