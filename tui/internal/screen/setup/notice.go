package setup

import (
	"errors"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// noticeQuestions returns the questions about the number and date of the notice
// of conclusions (Thông báo kết luận).
func noticeQuestions(f widget.Frame, i meeting.Info, now time.Time) []ui.Question[meeting.Info] {
	date := text.FormatISODate(i.Locale, i.Conclusions.Date)
	hint := f.T(text.NoticeDateHint, dates.DateExample(i.Locale, i.Start.Year()))
	return []ui.Question[meeting.Info]{
		ui.TextQuestion(text.NoticeNo, i.Conclusions.Number, f.T(text.MinutesNumberHint),
			func(i *meeting.Info) *string { return &i.Conclusions.Number }).WithID(text.NoticeNumberField),
		ui.ParsedQuestion(text.NoticeDate, date, hint, func(i *meeting.Info, s string) (err error) {
			i.Conclusions.Date, err = dates.ParseDate(i.Locale, s, i.Start)
			return err
		}).WithID(text.NoticeDateField).WithNamedDays(i.Locale, now),
	}
}

// NoticeForm returns a form that asks for the details of the notice of
// conclusions, the document that announces what the meeting decided. It then
// exports the notice. Until the minutes are signed, the form also asks for
// details that later meetings reuse, such as the signer and the recipients.
func NoticeForm(c *ui.Context) dialog.Dialog {
	questions := noticeQuestions(c.Frame, c.Meeting.Info, c.Now)
	if c.Meeting.Signing.IsZero() {
		_, initials, _ := strings.Cut(c.Meeting.Info.Symbol, "-")
		questions = append(questions,
			ui.ParsedQuestion(text.Initials, initials, c.T(text.InitialsHint), func(i *meeting.Info, s string) error {
				if s != initials {
					i.Symbol = strings.TrimSuffix("BB-"+strings.TrimPrefix(s, "TB-"), "-")
				}
				return nil
			}))

		details := DetailQuestions(c.Frame, c.Meeting.Info, c.Now)
		for _, id := range []text.FieldID{
			text.CityField, text.AuthorityField, text.SignatoryField, text.SignerField,
			text.RecipientsField,
		} {
			q := details[ui.QuestionIndex(details, id)]
			if id == text.SignatoryField || id == text.SignerField {
				q.Hint = c.T(text.NoticeSignerHint)
			}
			questions = append(questions, q)
		}

		field := func(id text.FieldID) *dialog.Field { return &questions[ui.QuestionIndex(questions, id)].Field }
		showSignature(c, paper.HeadSignature(c.Meeting), field(text.AuthorityField), field(text.SignatoryField),
			field(text.SignerField))
	}

	return ui.EditForm(c.Explain, c.T(text.DueNotice), questions, func() meeting.Info { return c.Meeting.Info },
		func(i meeting.Info) (request.Request, error) {
			record, err := c.CheckedRecord(meeting.InfoChanged{Info: i}, ui.ExportDocuments{Notice: true})
			if errors.Is(err, meeting.ErrNoChange) {
				return ui.ExportDocuments{Notice: true}, nil
			}
			return record, err
		})
}
