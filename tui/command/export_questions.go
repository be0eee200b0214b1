package command

import (
	"fmt"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/text"
)

// conclusionsChoices holds the values of --conclusions.
var conclusionsChoices = []string{"all", "none"}

// settleQuestions returns m with the value of --conclusions, if any, as the answer for its unconfirmed
// conclusions. It records nothing. Any other open question is an error once m has closed, and a warning before.
func (p *program) settleQuestions(m *meeting.Meeting, conclusions string) (*meeting.Meeting, error) {
	if conclusions != "" && !slices.Contains(conclusionsChoices, conclusions) {
		return nil, unknownValueError("--conclusions", conclusions, conclusionsChoices)
	}

	for _, q := range questions.Open(m, questions.Closing) {
		question, quoted := p.translate(q.Wording().Question), quoteParagraphs(m, q)
		if m.Phase() == meeting.Ended {
			return nil, lang.Errorf(errCheckFailed, text.ExportAwaitsAnswer, quoted, question)
		}
		fmt.Fprintln(p.errOut, p.translate(text.ExportAwaitsAnswer, quoted, question))
	}

	if conclusions == "" {
		return m, nil
	}
	return minutes.WithNoticeAnswered(m, conclusions == "all"), nil
}

// withoutUnconfirmedNotice returns the names of the documents to write. An empty list stands for the default set.
// If kinds has the notice of conclusions and it awaits an answer, the result lacks it, and the error says why.
func withoutUnconfirmedNotice(m *meeting.Meeting, kinds, formats []string) ([]string, error) {
	const notice = "conclusions"
	open := questions.Open(m, questions.Notice)
	isWanted := (len(kinds) == 0 || slices.Contains(kinds, notice)) && !slices.Equal(formats, []string{"json"})
	if open == nil || !isWanted {
		return kinds, nil
	}

	if len(kinds) == 0 {
		for _, k := range paper.Kinds() {
			if !k.Asked && k.AppliesTo(m) && (k.Lack != paper.NoCongress || m.Info.Settings.Congress()) {
				kinds = append(kinds, k.Name)
			}
		}
	}
	others := slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool { return kind == notice })
	return others, lang.Errorf(errCheckFailed, text.ExportAwaitsConclusions, quoteParagraphs(m, open[0]))
}

// quoteParagraphs returns the paragraphs of q on one line, without the words of a confidential item.
func quoteParagraphs(m *meeting.Meeting, q questions.Question) string {
	var quoted []string
	secrets := m.Secrets()
	for _, p := range q.Paragraphs {
		if secrets.HasItem(p.Section.AgendaItemID()) {
			p.Text = "…"
		}
		quoted = append(quoted, p.Quoted())
	}
	return strings.Join(quoted, "; ")
}
