package vote

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// visibleCountStages returns the successive stages in the count of r, such as
// the eliminations in a ranked vote. It returns nil if this type of ballot
// paper is not counted in stages, or if the count is incomplete or must stay
// hidden.
func visibleCountStages(c *ui.Context, r *meeting.Round) []ballot.Stage {
	if !r.IsCountedInStages() || roomview.TotalsHidden(r) {
		return nil
	}
	verdict := r.Verdict
	if r.State == meeting.Open {
		var err error
		if verdict, err = r.Count(); err != nil || isProvisional(r, verdict) {
			return nil
		}
	}
	return roomview.NewVoteResultTable(c.Frame, r, verdict).Stages
}

// browseCountStagesActions returns the actions that step through the stages of
// a count, such as the eliminations in a ranked vote. Stepping past either end
// shows the whole result.
//
// Once the result of r is declared, the audience sees the same stage. Until
// then the stages are secret, so it returns nil if the audience can see this
// screen.
func (v *Screen) browseCountStagesActions(c *ui.Context, r *meeting.Round) []ui.Action {
	stages := len(visibleCountStages(c, r))
	if stages == 0 || (c.VisibleToRoom && r.State != meeting.Declared) {
		return nil
	}
	step := func(key string, name *text.Command, offset int) ui.Action {
		return ui.Action{Keys: []string{key}, Command: name, Do: func() request.Request {
			v.stage = (v.stage + offset + stages + 1) % (stages + 1)
			if r.State != meeting.Declared {
				return nil
			}
			return ui.ShowScene{Scene: roomview.Scene{Kind: roomview.ResultTable, ID: r.ID}, Stage: v.stage}
		}}
	}
	return []ui.Action{step("right", text.StageNext, 1), step("left", text.StagePrevious, -1)}
}

// pageForSelectedCountStage returns the page for the selected stage of a count
// that has several, such as one elimination in a ranked vote.
func (v *Screen) pageForSelectedCountStage(c *ui.Context, r *meeting.Round, stages []ballot.Stage) widget.Page {
	stage := stages[v.stage-1]
	return widget.Page{
		Summary: widget.Summary{Text: roomview.CountStageHeading(c.Frame, stages, v.stage)},
		Intro:   []widget.Passage{subjectPassage(c, r)},
		List:    countview.CountStageTable(c.Frame, stage, v.cursor.Index),
		Remarks: []widget.Span{widget.Plain.Span(stage.Text)},
	}
}
