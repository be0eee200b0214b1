package setup

import (
	"errors"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// documentSettings holds all that the forms about documents edit. Its two parts
// are stored by different events.
type documentSettings struct {
	Info  meeting.Info
	Style meeting.HouseStyle
}

// A documentQuestion edits one of the documentSettings.
type documentQuestion = ui.Question[documentSettings]

// HouseStyleActions returns the actions that edit the form of the documents, who
// signs them, and the details of any award proposal.
func HouseStyleActions(c *ui.Context) []ui.Action {
	changed := c.Meeting.HouseStyle
	changed.DatedMinutes = !changed.DatedMinutes
	actions := []ui.Action{
		ui.DialogAction(nil, text.HouseStyleName, c.CheckFunc(meeting.HouseStyleSet{HouseStyle: changed}),
			func() dialog.Dialog { return houseStyleForm(c) }),
		ui.DialogAction(nil, text.SignersName, nil, func() dialog.Dialog { return signersForm(c) }),
	}
	if c.Meeting.Awards() {
		actions = append(actions,
			ui.DialogAction(nil, text.ProposalDetailsName, nil, func() dialog.Dialog { return ProposalForm(c) }))
	}
	return actions
}

// HouseStyleFields returns a field for each choice in s, so that two styles can
// be compared.
func HouseStyleFields(f widget.Frame, s meeting.HouseStyle) []dialog.Field {
	return ui.Fields(slices.Concat(
		appearanceQuestions(f, s, meeting.FormsOfAddress()), signerQuestions(f, s, paper.Kinds()),
		basisQuestions(f, s)))
}

// houseStyleForm returns a form for the form of address and the top of the
// documents.
func houseStyleForm(c *ui.Context) dialog.Dialog {
	style, vietnamese := c.Meeting.HouseStyle, c.Locale.Lang() == lang.Vietnamese
	addresses := slices.DeleteFunc(meeting.FormsOfAddress(), func(a meeting.FormOfAddress) bool {
		inEnglish := a == meeting.AsEntered || a == meeting.NoHonorific
		return !vietnamese && !inEnglish && a != style.Address
	})
	questions := append(appearanceQuestions(c.Frame, style, addresses),
		ui.TextQuestion(text.NewCity, c.Meeting.Info.City, c.T(text.TownHint),
			func(s *documentSettings) *string { return &s.Info.City }))
	const masthead, placeDate = 1, 2
	questions[masthead].Hidden = !vietnamese
	questions[placeDate].ShowIf = func(v []string) bool { // the Party's documents always have the line
		return !vietnamese || v[masthead] != c.T(text.Mastheads[meeting.PartyMasthead])
	}
	return documentSettingsForm(c, text.HouseStyleName, questions).WithSubject(c.T(text.HouseStyleKept))
}

// appearanceQuestions returns the questions about the form of address, the
// masthead, and the line with the place and date. addresses are the forms of
// address to offer.
func appearanceQuestions(f widget.Frame, s meeting.HouseStyle, addresses []meeting.FormOfAddress) []documentQuestion {
	address := ui.ChoiceQuestion(text.FormOfAddress, "", addresses, s.Address,
		func(a meeting.FormOfAddress) string { return f.T(text.FormsOfAddress[a]) },
		func(s *documentSettings, a meeting.FormOfAddress) { s.Style.Address = a })
	address.ChoiceNotes = ui.Labels(addresses, func(a meeting.FormOfAddress) string {
		if a == meeting.Civil || a == meeting.Teachers {
			return f.T(text.GenderedHint)
		}
		return ""
	})
	return []documentQuestion{
		address,
		ui.ChoiceQuestion(text.Masthead, "", meeting.Mastheads(), s.Masthead,
			func(m meeting.Masthead) string { return f.T(text.Mastheads[m]) },
			func(s *documentSettings, m meeting.Masthead) { s.Style.Masthead = m }),
		ui.ChoiceQuestion(text.PlaceDateLine, f.T(text.PlaceDateHint), ui.BoolChoices, s.DatedMinutes,
			func(dated bool) string { return f.T(text.PlaceDateChoices[dated]) },
			func(s *documentSettings, dated bool) { s.Style.DatedMinutes = dated }),
	}
}

// signersForm returns a form that chooses who signs each document that applies
// to the meeting. It leaves out signed minutes, and the notice of a meeting that
// has begun.
func signersForm(c *ui.Context) dialog.Dialog {
	kinds := slices.DeleteFunc(paper.Kinds(), func(k paper.Kind) bool {
		signed := k.Name == "minutes" && !c.Meeting.Signing.IsZero()
		sent := k.Name == "invitation" && c.Meeting.Phase() != meeting.Planned
		return signed || sent || !k.AppliesTo(c.Meeting)
	})
	return documentSettingsForm(c, text.SignersName, signerQuestions(c.Frame, c.Meeting.HouseStyle, kinds)).
		WithSubject(c.T(text.HouseStyleKept))
}

// signerQuestions returns a question for each of kinds whose signers the
// organisation can choose.
func signerQuestions(f widget.Frame, s meeting.HouseStyle, kinds []paper.Kind) (questions []documentQuestion) {
	for _, k := range kinds {
		if choices := k.SignerChoices(); choices != nil {
			questions = append(questions, ui.ChoiceQuestion(text.DocumentNames[k.Name], "", choices, s.Signers[k.Name],
				func(who meeting.Signers) string { return f.T(text.SignerChoices[who]) },
				func(s *documentSettings, who meeting.Signers) { s.Style = s.Style.WithSigners(k.Name, who) }))
		}
	}
	return questions
}

// basisQuestions returns the questions about who decides on the award proposal,
// and about the laws that it cites.
func basisQuestions(f widget.Frame, s meeting.HouseStyle) []documentQuestion {
	return []documentQuestion{
		ui.TextQuestion(text.Decider, s.Decider, f.T(text.DeciderHint),
			func(s *documentSettings) *string { return &s.Style.Decider }),
		ui.ParsedQuestion(text.LegalBasis, strings.Join(s.LegalBasis, "\n"), f.T(text.LegalBasisHint),
			func(s *documentSettings, lines string) error {
				s.Style.LegalBasis = ui.NonBlankLines(lines)
				return nil
			}).WithLines(3),
	}
}

// documentSettingsForm returns a form that asks questions, and records an event
// for each part of the documentSettings that the answers change.
func documentSettingsForm(c *ui.Context, title lang.Text, questions []documentQuestion) *dialog.Form {
	return dialog.NewForm(c.T(title), ui.Fields(questions), c.Explain, func(v []string) (request.Request, error) {
		s, err := ui.ParseAnswers(questions, v, documentSettings{c.Meeting.Info, c.Meeting.HouseStyle})
		if err != nil {
			return nil, err
		}
		var changes []meeting.Body
		for _, b := range []meeting.Body{
			meeting.InfoChanged{Info: s.Info}, meeting.HouseStyleSet{HouseStyle: s.Style},
		} {
			switch _, err := c.CheckedRecord(b); {
			case err == nil:
				changes = append(changes, b)
			case !errors.Is(err, meeting.ErrNoChange):
				return nil, err
			}
		}
		if len(changes) == 0 {
			return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
		}
		return ui.RecordAll{Bodies: changes}, nil
	})
}
