package setup

import (
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// LetterheadQuestions returns the questions about the letterhead and signatures
// of the documents.
func LetterheadQuestions(f widget.Frame, i meeting.Info) []ui.Question[meeting.Info] {
	return []ui.Question[meeting.Info]{
		ui.TextQuestion(text.NewSuperior, i.Superior, "", func(i *meeting.Info) *string { return &i.Superior }),
		ui.TextQuestion(text.NewAgency, i.Agency, f.T(text.NewAgencyHint), func(i *meeting.Info) *string {
			return &i.Agency
		}),
		ui.TextQuestion(text.MinutesNumber, i.Number, f.T(text.MinutesNumberHint), func(i *meeting.Info) *string {
			return &i.Number
		}),
		ui.TextQuestion(text.NewSymbol, i.Symbol, "", func(i *meeting.Info) *string { return &i.Symbol }),
		ui.ParsedQuestion(text.NewReceivers, strings.Join(i.Receiver, "\n"), "", func(i *meeting.Info, s string) error {
			i.Receiver = ui.NonBlankLines(s)
			return nil
		}).WithLines(4),
		ui.TextQuestion(text.ProposalNo, i.ProposalNumber, f.T(text.MinutesNumberHint), func(i *meeting.Info) *string {
			return &i.ProposalNumber
		}),
		ui.ParsedQuestion(text.ProposalDate, text.FormatISODate(i.Locale, i.ProposalDate),
			f.T(text.ProposalDateHint, dates.DateExample(i.Locale, i.Start.Year())),
			func(i *meeting.Info, s string) (err error) {
				i.ProposalDate = ""
				if s != "" {
					i.ProposalDate, err = dates.ParseDate(i.Locale, s, i.Start)
				}
				return err
			}),
		ui.TextQuestion(text.ProposalSubject, i.Proposal, f.T(text.ProposalHint), func(i *meeting.Info) *string {
			return &i.Proposal
		}),
		ui.TextQuestion(text.Addressee, i.Addressee, f.T(text.AddresseeHint), func(i *meeting.Info) *string {
			return &i.Addressee
		}),
		ui.TextQuestion(text.SignsBy, i.Authority, f.T(text.SignsByHint), func(i *meeting.Info) *string {
			return &i.Authority
		}),
		ui.TextQuestion(text.Signatory, i.Signatory, f.T(text.SignatoryHint, i.Head), func(i *meeting.Info) *string {
			return &i.Signatory
		}),
		ui.TextQuestion(text.Signer, i.Signer, f.T(text.SignerHint), func(i *meeting.Info) *string {
			return &i.Signer
		}),
	}
}

// amendLetterheadForm returns a form that amends the letterhead of signed
// minutes. It requires a reason and an author, unless the only change is to
// fill in a missing document number.
func amendLetterheadForm(c *ui.Context) dialog.Dialog {
	questions := adaptToMeeting(c, LetterheadQuestions(c.Frame, c.Meeting.Info))
	n := len(questions)
	return c.NewForm(c.T(text.LetterheadAmend), append(ui.Fields(questions), amendmentFields...),
		func(v []string) (meeting.Body, error) {
			i, err := ui.ParseAnswers(questions, v, c.Meeting.Info)
			if err != nil {
				return nil, err
			}
			if numbered := (meeting.InfoChanged{Info: i}); c.CheckFunc(numbered)() == nil {
				// The meeting accepts the change without an amendment.
				return numbered, nil
			}
			b := meeting.LetterheadAmended{Letterhead: i.Letterhead, Reason: v[n], By: v[n+1]}
			return b, checkAmendmentFields(n, b.Reason, b.By)
		})
}

// amendmentFields are the fields for the reason and the author of an amendment.
var amendmentFields = []dialog.Field{{Label: text.Reason, Private: true}, {Label: text.AmendBy}}

// checkAmendmentFields returns a [dialog.FieldError] if the reason or the
// author of an amendment is empty. The offset is the number of fields that
// precede amendmentFields in the form.
func checkAmendmentFields(offset int, reason, by string) error {
	switch {
	case reason == "":
		return &dialog.FieldError{Field: offset, Err: &meeting.Refusal{Why: meeting.ErrReason}}
	case by == "":
		return &dialog.FieldError{Field: offset + 1, Err: &meeting.Refusal{Why: meeting.ErrEmpty}}
	}
	return nil
}
