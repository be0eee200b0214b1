package prose

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
)

// americanPhrases replaces the standard English phrases that differ in the
// United States.
var americanPhrases = phrase.Set{
	"minutes.ended":             "The meeting was adjourned at {moment}.",
	"votes.passed":              "Adopted.",
	"votes.concluded-unanimous": "{names} {result} by acclamation.",
}

// partyPhrases replaces the standard Vietnamese phrases that differ in the
// Party's documents.
var partyPhrases = phrase.Set{
	"signatures.secretary": "NGƯỜI GHI BIÊN BẢN",
	"signatures.chair":     "CHỦ TRÌ HỘI NGHỊ",
}

// Phrase returns the phrase with the given key, with its placeholders filled
// from pairs of names and values. The organisation's custom wording takes
// precedence over the standard text.
func (w *Writer) Phrase(key string, pairs ...any) string {
	template := w.styleOfPhrase(key).WithTerms(w.customTemplate(key))
	if template == "" {
		template = w.StandardTemplate(key)
	}
	return w.FillTemplate(template, pairs...)
}

// PhraseWithoutTerms is like Phrase without the organisation's terms. Use it to decide what a
// document prints, which no term may change.
func (w *Writer) PhraseWithoutTerms(key string) string {
	plain := *w
	plain.terms, plain.clerk = ownTerms{}, ""
	return plain.Phrase(key)
}

// PhraseForAnyType is like Phrase, but keeps the standard words that the meeting's type would replace.
func (w *Writer) PhraseForAnyType(key string, pairs ...any) string {
	plain := *w
	plain.Settings = meeting.Settings{}
	return plain.Phrase(key, pairs...)
}

// customTemplate returns the organisation's custom text for the phrase with the
// given key, or "" if it has none. It also records that the document uses that
// text.
func (w *Writer) customTemplate(key string) string {
	template := w.M.Phrases[key]
	if template != "" && w.UsedPhrases != nil {
		w.UsedPhrases[key] = true
	}
	return template
}

// HasCustomPhrase reports whether the organisation has its own text for any of
// the phrases with the given keys.
func (w *Writer) HasCustomPhrase(keys ...string) bool {
	return slices.ContainsFunc(keys, func(key string) bool { return w.M.Phrases[key] != "" })
}

// StandardTemplate returns the built-in text of the phrase with the given key,
// for the meeting's dialect and type. Its placeholders are not filled in.
func (w *Writer) StandardTemplate(key string) string {
	text := phrase.Text(key)
	if american, ok := americanPhrases[key]; ok && w.American() {
		text[lang.English] = american
	}
	if party, ok := partyPhrases[key]; ok && w.IsParty && !w.MeetingType.IsCongress {
		text[lang.Vietnamese] = party
	}
	if key == "signatures.chair" && w.chairLineHas(leadLabel) {
		text[lang.Vietnamese] = NormaliseUpper(leadLabel)
	}
	if own, ok := w.OwnPhrases[key]; ok {
		text[w.Lang()] = own
	}
	return w.styleOfPhrase(key).Localise(text)
}

// leadLabel is the Vietnamese word for a chair that many offices prefer to "chủ tọa".
const leadLabel = "chủ trì"

// ShortChairLabel replaces the official form's label for the chair, which offers a choice of two words.
const ShortChairLabel = "Chủ trì"

// chairLineHas reports whether a page names its chair in a line that has the given
// word, so that the chair can sign under the same word.
func (w *Writer) chairLineHas(word string) bool {
	return w.M.HasOpenAgenda() && slices.ContainsFunc(w.M.EditedEntryKeys(), func(key meeting.EntryKey) bool {
		return key.Detail() == meeting.ChairDetail &&
			strings.Contains(name.Fold(strings.Join(w.M.Wording(key).Lines, " ")), word)
	})
}

// styleOfPhrase returns the Formatter for the phrase with the given key.
func (w *Writer) styleOfPhrase(key string) Formatter {
	switch {
	case strings.HasPrefix(key, "votes."), key == "minutes.list-closed", key == "minutes.decisions":
		return w.StyleForDecisions()
	case strings.HasPrefix(key, "count."):
		return w.ForResults()
	case key == "chair.motion", key == "chair.scores", key == "ballot.guide-blank":
		return w.ForDecidingBody()
	}
	return w.Formatter
}

// FillTemplate fills the placeholders of template from pairs of names and
// values.
func (s Formatter) FillTemplate(template string, pairs ...any) string {
	return s.terms.plurals.apply(phrase.Fill(s.Lang(), template, s.wordArguments(pairs)...))
}
