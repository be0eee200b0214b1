package writing

import (
	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// resolutionPattern matches the start of a paragraph that reads like a decision
// of the meeting, such as "It was agreed that".
var resolutionPattern = lazy.Regexp(`^(?i:\**(?:it was |the \pL+ )?(?:agreed|resolved|decided)\b|` +
	`(?:hội nghị |cuộc họp |hội đồng )?(?:thống nhất|nhất trí|quyết nghị))`)

// paragraphToDecisionAction returns the command that marks the typed
// paragraph under the cursor as a decision of the meeting.
// The key hints at the bottom of the screen show this command only if the
// paragraph reads like a decision.
func (e *Editor) paragraphToDecisionAction(c *ui.Context) ui.Action {
	_, words := markup.CutMarker(e.buffer.TypedParagraphAtCursor())
	act := ui.Action{Keys: []string{"ctrl+k"}, Name: text.ResolutionMake, Rare: true}
	made := ui.Notify{Text: c.T(text.ResolutionMade)}
	report := func(*ui.Context) request.Request {
		if kind, _ := e.buffer.ParagraphKind(); kind == label.Action { // its label says so
			return nil
		}
		return made
	}
	kind, canMark := e.buffer.ParagraphKind()
	switch kind {
	case label.Decision:
		act.Do = func() request.Request { return made }
	case label.Action:
		act.Do = func() request.Request { return ui.Warn{Text: c.T(text.LineIsTask)} }
	default:
		act.Rare = !resolutionPattern().MatchString(words) || label.Read(words).IsFact()
		act.Do = func() request.Request {
			return e.editAndSave(func() { e.buffer.MarkParagraph(label.Decision) }, ui.WithContext(report))
		}
		act.DisabledReason = c.CheckFunc(meeting.DecisionMade{ID: "probe", Text: words})
		if !canMark {
			act.DisabledReason = ui.FixedReason(text.ErrNoParagraph)
		}
	}
	return act
}
