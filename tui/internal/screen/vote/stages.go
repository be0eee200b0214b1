package vote

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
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

// browseCountStagesActions returns the actions that step through the stages in the count of
// r. Stepping past the first or last stage shows the whole result. Once r is
// declared, the room view shows the same stage. Until then, a screen that the
// audience can see shows no stages, so there are no actions.
func (v *Screen) browseCountStagesActions(c *ui.Context, r *meeting.Round) []ui.Action {
	stages := len(visibleCountStages(c, r))
	if stages == 0 || (c.VisibleToRoom && r.State != meeting.Declared) {
		return nil
	}
	step := func(key string, name lang.Text, offset int) ui.Action {
		return ui.Action{Keys: []string{key}, Name: name, Do: func() request.Request {
			v.stage = (v.stage + offset + stages + 1) % (stages + 1)
			if r.State != meeting.Declared {
				return nil
			}
			return ui.ShowScene{Scene: roomview.Scene{Kind: roomview.ResultTable, ID: r.ID}, Stage: v.stage}
		}}
	}
	return []ui.Action{step("right", text.StageNext, 1), step("left", text.StagePrevious, -1)}
}

// countStagePage returns the page with the selected stage in the count of r.
func (v *Screen) countStagePage(c *ui.Context, r *meeting.Round, stages []ballot.Stage) widget.Page {
	stage := stages[v.stage-1]
	return widget.Page{
		Summary: widget.Summary{Text: roomview.CountStageHeading(c.Frame, stages, v.stage)},
		Intro:   []widget.Passage{subjectPassage(c, r)},
		List:    countview.CountStageTable(c.Frame, stage, v.cursor.Index),
		Remarks: []widget.Span{widget.Plain.Span(stage.Text)},
	}
}
