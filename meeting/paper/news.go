package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// News returns a short report of the meeting, to paste into a website or a
// letter. It names no losing candidates. It returns nil before the meeting
// begins.
func News(m *meeting.Meeting) []Document {
	if m.Began().IsZero() {
		return nil
	}
	w := newWriter(m)
	day, title, organisation := w.formatDate(startTime(m)), name.Normalize(m.Info.Title), name.Normalize(m.Info.Cluster)
	if w.isVietnamese() {
		w.writeParagraphf("%s,%s %s tổ chức %s.", upperFirst(day), w.placeClause(), organisation,
			meetingNameInSentence(title))
	} else {
		w.writeParagraphf("%s held %s on %s.", organisation, withDefiniteArticle(title), day)
	}
	w.writeAttendanceCount()
	if len(m.Guests) > 0 {
		var guests []string
		for _, g := range m.Guests {
			guests = append(guests, lowerHonorific(g.Person.String()))
		}
		w.writeParagraph(w.localise(lang.Text{"Tới dự Hội nghị có %s.", "Also present: %s."}, w.joinNames(guests)))
	}
	for _, t := range m.Titles {
		names := meeting.Names(m.Winners(t))
		if len(names) > 0 {
			r := m.LastRound(t)
			text := w.winnersSentence(r, names)
			if w.isVietnamese() {
				text = w.decisionStyle().localise(lang.Text{"Hội nghị %s", "%s"}, lowerFirst(text))
			}
			w.writeParagraphf("%s%s", w.purposePrefix(r), text)
		}
	}
	for _, d := range m.Decisions {
		r := m.Round(d.Round)
		carriedMotion := r != nil && r.Title == "" && r.Carried()
		if d.Struck == "" && !w.isProcedural(d) && (r == nil || carriedMotion) {
			w.writeNote(reported.Replace(DecisionText(m, d)))
		}
	}
	d := w.newDocument(w.localise(lang.Text{"tin-ngan", "news"}), name.Normalize(m.Info.Title))
	d.Letterhead = Letterhead{}
	d.Name = w.localise(lang.Text{"Tin ngắn", "News item"})
	return []Document{d}
}

// reported is a resolution as news tell it.
var reported = strings.NewReplacer("RESOLVED: That ", "The meeting resolved that ",
	"RESOLVED:\n", "The meeting resolved:\n")
