package setup

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// OfferLines lets each of the questions that asks for a detail of the meeting take its answer from
// lines. It returns the questions.
func OfferLines[T any](
	c *ui.Context, lines ui.AgendaLines, locale meeting.Locale, questions []ui.Question[T],
) []ui.Question[T] {
	texts, organisations, places := lines.Texts(), lines.Organisations(locale), lines.Places(locale, c.Now)
	offers := map[lang.Text]ui.OfferFunc{
		text.NewTitleLabel: texts, text.PrepareChair: texts, text.PrepareSecretary: texts,
		text.NewEmulationGroup: organisations, text.NewOrganisation: organisations,
		text.NewSuperior: organisations, text.NewAgency: organisations,
		text.NewPlace: places, text.NewCity: places, text.NewStart: lines.Starts(c, locale, c.Now),
	}
	for i, q := range questions {
		questions[i].Offers = offers[q.Label]
	}
	return questions
}
