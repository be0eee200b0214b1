package screen

import (
	"errors"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// noticeQuestions are about what each Thông báo kết luận has of its own.
func noticeQuestions(f widget.Frame, i meeting.Info) []question[meeting.Info] {
	day, hint := text.DayKept(i.Locale, i.Conclusions.Date), f.T(text.NoticeDateHint, text.DayExample(i.Locale))
	return []question[meeting.Info]{
		word(text.NoticeNo, i.Conclusions.Number, f.T(text.PaperNoHint), func(i *meeting.Info) *string {
			return &i.Conclusions.Number
		}),
		line(text.NoticeDate, day, hint, func(i *meeting.Info, s string) (err error) {
			i.Conclusions.Date, err = text.ReadDay(i.Locale, s, i.Start)
			return err
		}),
	}
}

// NoticeForm asks for those and, until the minutes are signed, for what the next meeting takes over; then the notice is written.
func (c *Context) NoticeForm() dialog.Dialog {
	questions := noticeQuestions(c.Frame, c.M.Info)
	if c.M.Signing.IsZero() {
		_, initials, _ := strings.Cut(c.M.Info.Symbol, "-")
		questions = append(questions,
			line(text.Initials, initials, c.T(text.InitialsHint), func(i *meeting.Info, s string) error {
				if s != initials {
					i.Symbol = strings.TrimSuffix("BB-"+strings.TrimPrefix(s, "TB-"), "-")
				}
				return nil
			}))
		all := infoQuestions(c.Frame, c.M.Info, c.Now)
		for _, label := range []lang.Text{text.NewCity, text.SignsBy, text.Signatory, text.Signer, text.NewReceivers} {
			q := all[slices.IndexFunc(all, func(q question[meeting.Info]) bool { return q.Label == label })]
			if label == text.Signatory || label == text.Signer {
				q.Hint = c.T(text.NoticeSignerHint)
			}
			questions = append(questions, q)
		}
	}
	return dialog.NewForm(c.T(text.DueNotice), asked(questions), c.explain, func(v []string) (tea.Msg, error) {
		i, err := answered(questions, v, c.M.Info)
		if err != nil {
			return nil, err
		}
		done, err := c.decided(meeting.InfoChanged{Info: i}, Export{Notice: true})
		if errors.Is(err, meeting.ErrNoChange) {
			return Export{Notice: true}, nil
		}
		return done, err
	})
}
