package prose

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// PresenterSentence implements [thuky/meeting/paper.PresenterSentence].
func PresenterSentence(m *meeting.Meeting, it *meeting.Item, typedName string) string {
	w, who := NewWriter(m), AsClause(name.Normalize(typedName))
	if p, known := m.ExpectedPresenter(it); known && name.Equal(p.Name, who) {
		who = w.WithLeadershipPost(w.PersonForDocument(p)).String()
	} else if p, known := m.FindParticipantByName(who); known {
		who = w.WithLeadershipPost(m.PersonAsNamedInDocuments(p)).String()
	}
	if it.Part == meeting.Opening { // its name says what the speaker does
		return markup.Escape(UpperFirst(WithCommaAfterOffice(who)) + " " + LowerFirst(AsClause(it.Name)) + ".")
	}
	subject, found := strings.CutPrefix(LowerFirst(AsClause(it.Name)), meeting.PresentsVerb+" ")
	if !found {
		subject = "báo cáo"
	}
	return markup.Escape(UpperFirst(WithCommaAfterOffice(who)) + " " + meeting.PresentsVerb + " " + subject + ".")
}

// WithLeadershipPost returns p with their leadership post appended to
// their job title (p.Office). A leadership post is that of head or deputy head
// of the organisation in the meeting's year. It returns p unchanged if p has no
// such post, if the job title already mentions the post, or if the document is
// not in Vietnamese.
func (w *Writer) WithLeadershipPost(p meeting.Person) meeting.Person {
	for _, h := range w.M.Headships() {
		holdsPost := h.Year == w.M.Info.Year && p.Name != "" && name.Equal(h.Person.Name, p.Name)
		if holdsPost && w.IsVietnamese() && !strings.Contains(name.Fold(p.Office), name.Fold(h.Post)) {
			p.Office = strings.TrimPrefix(p.Office+", "+h.Post, ", ")
			break
		}
	}
	return p
}
