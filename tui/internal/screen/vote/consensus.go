package vote

import (
	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// consensusActions returns the actions that record whether those present agree
// to r, a decision by consensus. Once that is recorded, Enter declares the
// result.
func (v *Screen) consensusActions(c *ui.Context, r *meeting.Round) []ui.Action {
	yes := c.RecordAction([]string{"enter", "+"}, text.AskYes, meeting.ConsensusAsked{Round: r.ID, Agreed: true})
	no := c.RecordAction([]string{"-"}, text.AskNo, meeting.ConsensusAsked{Round: r.ID, Agreed: false})
	if r.Consensus == nil {
		return []ui.Action{yes, no, voidAction(c, r)}
	}
	yes.Keys = []string{"+"}
	return []ui.Action{v.declareAction(c, r), yes, no, v.showResultAction(r, "ctrl+r"), voidAction(c, r)}
}

// consensusPage returns the page for a decision by consensus. It shows the
// chair's question and whether those present agreed.
func (v *Screen) consensusPage(c *ui.Context, r *meeting.Round) widget.Page {
	question := widget.Passage{Title: c.T(text.ChairAsks), ReadAloud: roomview.ConsentQuestion(c.Frame, c.Meeting, r)}
	answer := widget.NewPassage(consensusAnswer(c, r))
	if v.awaitsStart(c, r) {
		answer = widget.NewPassage(widget.Strong.Span(c.T(text.VoteStartHint)))
	}
	if r.Consensus != nil {
		verdict, _ := r.Count() // cannot fail for a consensus
		answer.Lines = append(answer.Lines, countview.OutcomeSentences(c.Frame, c.Meeting, r, verdict)...)
	}
	return widget.Page{
		Intro: []widget.Passage{subjectPassage(c, r), question, answer}, Detail: []widget.Passage{rulePassage(c, r)},
	}
}

// consensusAnswer returns a text that says whether those present agreed to r.
// If no answer is recorded yet, the text says how to record one.
func consensusAnswer(c *ui.Context, r *meeting.Round) widget.Span {
	switch {
	case r.Consensus == nil:
		return widget.Plain.Span(c.T(text.AskWait))
	case *r.Consensus:
		return widget.Good.Span("✓ " + c.T(text.AskYes.Label))
	}
	return widget.Bad.Span("✗ " + c.T(text.AskNo.Label))
}
