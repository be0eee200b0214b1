package screen

import (
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// letterheadQuestions are about what the papers are headed and signed with.
func letterheadQuestions(f widget.Frame, i meeting.Info) []question[meeting.Info] {
	return []question[meeting.Info]{
		word(text.NewSuperior, i.Superior, "", func(i *meeting.Info) *string { return &i.Superior }),
		word(text.NewAgency, i.Agency, "", func(i *meeting.Info) *string { return &i.Agency }),
		word(text.PaperNo, i.Number, f.T(text.PaperNoHint), func(i *meeting.Info) *string { return &i.Number }),
		word(text.NewSymbol, i.Symbol, "", func(i *meeting.Info) *string { return &i.Symbol }),
		line(text.NewReceivers, strings.Join(i.Receiver, "\n"), "", func(i *meeting.Info, s string) error {
			i.Receiver = filled(s)
			return nil
		}).
			tall(4),
		word(text.ProposalNo, i.ProposalNumber, f.T(text.PaperNoHint), func(i *meeting.Info) *string {
			return &i.ProposalNumber
		}),
		line(text.ProposalDate, text.DayKept(i.Locale, i.ProposalDate),
			f.T(text.ProposalDateHint, text.DayExample(i.Locale)), func(i *meeting.Info, s string) (err error) {
				if i.ProposalDate = ""; s != "" {
					i.ProposalDate, err = text.ReadDay(i.Locale, s, i.Start)
				}
				return err
			}),
		word(text.ProposalSubject, i.Proposal, f.T(text.ProposalHint), func(i *meeting.Info) *string {
			return &i.Proposal
		}),
		word(text.Addressee, i.Addressee, f.T(text.AddresseeHint), func(i *meeting.Info) *string {
			return &i.Addressee
		}),
		word(text.SignsBy, i.Authority, f.T(text.SignsByHint), func(i *meeting.Info) *string { return &i.Authority }),
		word(text.Signatory, i.Signatory, f.T(text.SignatoryHint, i.Head), func(i *meeting.Info) *string {
			return &i.Signatory
		}),
		word(text.Signer, i.Signer, f.T(text.SignerHint), func(i *meeting.Info) *string { return &i.Signer }),
	}
}

// letterheadForm amends it, with a reason; a number that is only given now needs none.
func (c *Context) letterheadForm() dialog.Dialog {
	questions := c.fitting(letterheadQuestions(c.Frame, c.M.Info))
	n := len(questions)
	return c.form(c.T(text.LetterheadAmend), append(asked(questions), amendingFields...),
		func(v []string) (meeting.Body, error) {
			i, err := answered(questions, v, c.M.Info)
			if err != nil {
				return nil, err
			}
			if numbered := (meeting.InfoChanged{Info: i}); c.May(numbered)() == nil { // that is no correction
				return numbered, nil
			}
			b := meeting.LetterheadAmended{Letterhead: i.Letterhead, Reason: v[n], By: v[n+1]}
			return b, amending(n, b.Reason, b.By)
		})
}

// amendingFields ask why, and by whom, something is amended.
var amendingFields = []dialog.Field{{Label: text.Reason}, {Label: text.AmendBy}}

// amending says which of them, that begin at a field, is empty.
func amending(field int, reason, by string) error {
	switch {
	case reason == "":
		return &dialog.FieldError{Field: field, Err: &meeting.Refusal{Why: meeting.ErrReason}}
	case by == "":
		return &dialog.FieldError{Field: field + 1, Err: &meeting.Refusal{Why: meeting.ErrEmpty}}
	}
	return nil
}
