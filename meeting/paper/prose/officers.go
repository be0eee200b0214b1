package prose

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// TellerNames returns the names of the tellers, with the head teller first and
// labelled.
func (w *Writer) TellerNames() []string {
	names := w.OfficerNames(meeting.HeadTeller)
	for i := range names {
		names[i] += w.Localise(lang.Text{" (Tổ trưởng)", " (head teller)"})
	}
	return append(names, w.OfficerNames(meeting.Teller)...)
}

// OfficerNames returns the names and job titles of the meeting's officers in
// the given role, such as chair or secretary.
func (w *Writer) OfficerNames(role meeting.Role) []string {
	lacksHonorific := func(o meeting.Officer) bool {
		return o.Person.Name != "" && w.PersonForDocument(o.Person).Honorific == ""
	}
	omitHonorifics := w.Settings.Persons && w.IsVietnamese() &&
		slices.ContainsFunc(w.M.OfficersAttending(meeting.Chair, meeting.Secretary), lacksHonorific)
	var names []string
	for _, o := range w.M.OfficersAttending(role) {
		p := w.PersonForDocument(o.Person)
		// The list of those present gives the office.
		if !w.IsVietnamese() && w.M.LookUpParticipant(o.Person).Unit == "" {
			p.Office = o.Person.Office
		}
		if p.Name != "" { // not "Chair: Ann Reed, Chair"
			isLabel := func(office string) bool { return name.Equal(office, w.labelOfRole(role)) }
			p.Office = strings.Join(slices.DeleteFunc(strings.Split(p.Office, ", "), isLabel), ", ")
		}
		if role == meeting.Chair {
			p = w.withLeadershipPost(p)
		}
		if omitHonorifics { // either all officers have an honorific or none does
			p.Honorific = ""
		}
		names = append(names, UpperFirst(p.String()))
	}
	return names
}

// labelOfRole returns the plain word for a chair or a secretary, and "" for any other role.
func (w *Writer) labelOfRole(role meeting.Role) string {
	switch role {
	case meeting.Chair:
		return w.Phrase("signatures.chair")
	case meeting.Secretary:
		return w.Phrase("signatures.secretary")
	}
	return ""
}

// TitleWithArticle is like [WithDefiniteArticle], but keeps the article of a title such as "A Meeting of the Board".
func (w *Writer) TitleWithArticle(title string) string {
	first, rest, _ := strings.Cut(title, " ")
	article, usual := strings.ToLower(first), WithDefiniteArticle(title)
	hasArticle := (article == "a" || article == "an") && strings.Contains(strings.ToLower(title), " meeting of ")
	if !hasArticle {
		return usual
	}
	return article + " " + rest
}

// WithDefiniteArticle returns name with exactly one leading "the".
func WithDefiniteArticle(name string) string {
	return "the " + WithoutRepeat("the", name)
}
