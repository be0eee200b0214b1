package newmeeting

import (
	"cmp"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/minutebook"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// seriesQuestion returns the question about the meeting that a new title follows. It proposes the
// organisation's last meeting of the same type. The secretary decides, because a new title may
// also mean another committee. The question is hidden if the title already names a series.
func (p Plan) seriesQuestion(f widget.Frame, i meeting.Info, details detailQuestions) ui.Question[planAnswers] {
	q := ui.TextQuestion(text.Follows, "", "", func(a *planAnswers) *string { return &a.follows })
	q.SkipInitialFocus, q.TextBox.Examples = true, p.seriesTitles(i.Settings)
	details.series = q

	sample := p.Setup(p.Organisation, i.Year).Items
	q.DeriveValue = func(values []string) string {
		e := p.Estate(details.organisation.Text(values), details.title.Text(values), time.Time{})
		if e == nil || e.InSeries {
			return ""
		}
		if last := e.From.Book.LastOfType(i.Settings, sample); last != nil {
			return last.Title
		}
		return ""
	}
	q.ShowIf = func(values []string) bool { return q.Text(values) != "" || q.DeriveValue(values) != "" }
	q.Read = q.Read.WithMeaningOfForm(func(values []string) string {
		if e := p.estateFor(details, values); e != nil && e.InSeries {
			return f.T(text.FollowsHint)
		}
		return f.T(text.FollowsNone)
	})
	return q
}

// seriesTitles returns the titles of the proposed organisation's series that meet as often as form says.
func (p Plan) seriesTitles(settings meeting.Settings) (titles []string) {
	e := p.Estate(p.Organisation, "", time.Time{})
	if e == nil {
		return nil
	}

	for _, m := range e.From.Book.LastOfEachSeries() {
		if m.Settings.Every == settings.Every {
			titles = append(titles, m.Title)
		}
	}
	return titles
}

// estateFor returns what the meeting with the form's values inherits, or nil if there is nothing.
func (p Plan) estateFor(q detailQuestions, values []string) *minutebook.Estate {
	return p.Estate(q.organisation.Text(values), cmp.Or(q.series.Text(values), q.title.Text(values)), time.Time{})
}
