package setup

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// AwardProposalForm returns a form for the details of the document that
// proposes the award winners for approval (Tờ trình). The details include its
// addressee, legal basis and signer. Once the minutes are signed, some details
// can be changed only by a formal amendment, so the form hides them.
func AwardProposalForm(c *ui.Context) dialog.Dialog {
	return AwardProposalFormAt(c, text.AddresseeField)
}

// AwardProposalFormAt is like [AwardProposalForm], but starts at the field with the given ID.
func AwardProposalFormAt(c *ui.Context, id text.FieldID) dialog.Dialog {
	info, signed := c.Meeting.Info, !c.Meeting.Signing.IsZero()
	letterhead := ui.NestQuestions(LetterheadQuestions(c.Frame, info),
		func(s *documentSettings) *meeting.Info { return &s.Info })
	detail := func(id text.FieldID, hidden bool) documentQuestion {
		q := letterhead[ui.QuestionIndex(letterhead, id)]
		q.Hidden = hidden
		return q
	}
	authority, signatory, signer := detail(text.AuthorityField, signed), detail(text.SignatoryField, signed),
		detail(text.SignerField, signed)
	showSignature(c, awards.ProposalSignature(c.Meeting), &authority.Field, &signatory.Field, &signer.Field)
	for _, p := range people.KnownPersons(c) {
		if p.Name != "" {
			signer.Names.Known.Others = append(signer.Names.Known.Others, p.Name)
		}
	}
	addressee := detail(text.AddresseeField, signed)
	questions := slices.Concat(
		[]documentQuestion{addressee},
		withProposedDecider(c, addressee, awardAuthorityAndLawQuestions(c.Frame, c.Meeting.HouseStyle)),
		submitterQuestions(c),
		[]documentQuestion{
			authority, signatory, signer,
			detail(text.ProposalNumberField, signed && info.ProposalNumber != ""),
			detail(text.ProposalDateField, signed && info.ProposalDate != "").WithNamedDays(c.Locale, c.Now),
		})
	return documentSettingsForm(c, text.ProposalDetailsName.Label, startingAt(id, questions))
}

// withProposedDecider makes the question about who decides follow the proposal for
// the addressee. Clearing it declines the proposal.
func withProposedDecider(c *ui.Context, addressee documentQuestion, questions []documentQuestion) []documentQuestion {
	q := &questions[ui.QuestionIndex(questions, text.DeciderField)]
	q.Value = c.Meeting.AwardDecider()
	if c.Meeting.HouseStyle.Decider == "" {
		q.DeriveValue = func(values []string) string { return meeting.DeciderOf(addressee.Text(values)) }
	}
	q.Parse = func(decider string, s *documentSettings) error {
		if decider == "" && meeting.DeciderOf(s.Info.Addressee) != "" {
			decider = meeting.NoneChosen
		}
		s.Style.Decider = decider
		return nil
	}
	return questions
}

// submitterQuestions returns the question about who submits a council's proposal.
// It returns nil for another meeting, and once the minutes are signed.
func submitterQuestions(c *ui.Context) []documentQuestion {
	info := c.Meeting.Info
	if info.TypeOfCouncil() == meeting.NoCouncil || !c.Meeting.Signing.IsZero() {
		return nil
	}
	return []documentQuestion{ui.ParsedQuestion(text.Submitter, info.AwardSubmitter(), c.T(text.SubmitterHint),
		func(s *documentSettings, submitter string) error {
			if submitter != "" || info.AwardSubmitter() != "" { // an empty field declines only a name that it had
				s.Info.Submitter = cmp.Or(submitter, meeting.NoneChosen)
			}
			return nil
		})}
}

// showSignature makes the three fields about the signer say what the signature
// block s prints for each of them that is empty.
func showSignature(c *ui.Context, s document.Signature, authority, signatory, signer *dialog.Field) {
	show := func(f *dialog.Field, hint lang.Text, proposed string) {
		if f.Value == "" && proposed != "" {
			f.Hint = c.T(hint, proposed)
		}
	}
	show(authority, text.ProposedAuthorityHint, s.Authority)
	show(signatory, text.ProposedSignerHint, s.Office)
	show(signer, text.ProposedSignerHint, ui.JoinParts(s.Name, s.Post))
}
