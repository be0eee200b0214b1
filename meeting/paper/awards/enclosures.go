package awards

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/polling"
)

// An Enclosure is a type of document that goes with the award proposal.
type Enclosure struct {
	Kind  string   // as the table of documents names it
	Files []string // the file names of the enclosed documents; nil for all of that type
	words string   // how the proposal refers to them
}

// HasProposal reports whether m proposes anybody for an award.
func HasProposal(m *meeting.Meeting) bool { return len(proposedAwards(m)) > 0 }

// Enclosures returns the documents that the award proposal of m lists, in order. The reports of
// [WinnersReports] follow them.
func Enclosures(m *meeting.Meeting) []Enclosure { return newWriter(m).enclosures() }

func (w *Writer) enclosures() (all []Enclosure) {
	add := func(kind string, files []string, words lang.Text, args ...any) {
		all = append(all, Enclosure{kind, files, w.Localise(words, args...)})
	}
	add("list", nil, lang.Text{"Danh sách đề nghị khen thưởng", "the list of proposed awards"})
	add("minutes", nil, lang.Text{"Biên bản Hội nghị", "the minutes"})

	var counts []string
	for _, d := range polling.CountsWithoutChoices(w.M) {
		counts = append(counts, d.File)
	}
	switch {
	case len(counts) == 1:
		add("count", counts, lang.Text{"Biên bản kiểm phiếu", "the tellers' report"})
	case len(counts) > 1:
		add("count", counts, lang.Text{"%s Biên bản kiểm phiếu", "%s tellers' reports"}, w.FormatCount(len(counts)))
	}

	if w.M.ItemAbout(meeting.Scores) != "" && len(w.M.Ranking()) > 0 { // as in the minutes
		add("scores", nil, lang.Text{"Bảng điểm thi đua", "the table of scores"})
	}
	if IsPledgeSigned(w.M) {
		add("pledge", nil, lang.Text{"Bản giao ước thi đua năm %s", "the pledge for %s"},
			w.M.Info.YearName(w.M.Info.Year+1))
	}
	return all
}

// enclosureNames returns the words by which the award proposal lists all that goes with it.
func (w *Writer) enclosureNames() (names []string) {
	for _, e := range w.enclosures() {
		names = append(names, e.words)
	}
	switch reports, _ := WinnersReports(w.M); {
	case len(reports) == 1:
		names = append(names, w.Localise(lang.Text{"Báo cáo thành tích", "the report of achievements"}))
	case len(reports) > 1:
		several := lang.Text{"%s Báo cáo thành tích", "%s reports of achievements"}
		names = append(names, w.Localise(several, w.FormatCount(len(reports))))
	}
	return names
}

// WinnersReports returns the attachments of those whom the award proposal names, in its order. It also
// returns the names of those who have none. A winner of several awards counts once.
func WinnersReports(m *meeting.Meeting) (reports []meeting.Attachment, without []string) {
	var seen []meeting.Owner
	for _, t := range proposedAwards(m) {
		for _, c := range m.Winners(t) {
			owner := meeting.OwnerOf(c)
			if slices.Contains(seen, owner) {
				continue
			}

			own := m.AttachmentsOf(owner)
			seen, reports = append(seen, owner), append(reports, own...)
			if len(own) == 0 {
				without = append(without, c.Name)
			}
		}
	}
	return reports, without
}
