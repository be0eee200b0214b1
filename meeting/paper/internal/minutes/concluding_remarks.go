package minutes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/internal/signedtext"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/roster"
)

// This file copies the text under an item such as "Hiệu trưởng kết luận" to the notice of conclusions.

// RemarksMark is the type of an empty document that is stored at the signing, if the notice then has such
// text. The notice of a meeting that an earlier release signed stays without it.
const RemarksMark = "concluding-remarks"

// HasConcludingRemarks reports whether the notice of m needs a [RemarksMark] to stay as it is.
func HasConcludingRemarks(m *meeting.Meeting) bool {
	w := newWriter(m.Public())
	return slices.ContainsFunc(w.M.Items, func(it *meeting.Item) bool { return w.concluderOf(it) != "" })
}

// writeConcludingRemarks writes the text under each item in which somebody concludes, after a line that
// names them. It leaves out text that the notice has as the chair's remarks or as directions.
func (w *writer) writeConcludingRemarks() {
	for _, it := range w.M.Items {
		who := w.concluderOf(it)
		if who == "" || w.holdsChairsRemarks(it) || w.concluderOf(w.M.Parent(it)) != "" {
			continue
		}

		if remarks := w.CaptureBlocks(func() { w.writeTextBesideDirections(it) }); len(remarks) > 0 {
			w.WriteBlocks(document.Text(prose.WithCommaAfterOffice(prose.UpperFirst(who)) + " kết luận như sau:"))
			w.WriteBlocks(remarks...)
		}
	}
}

// writeTextBesideDirections writes the typed text of an item and its sub-items, except of those in which
// a leader gave directions.
func (w *writer) writeTextBesideDirections(it *meeting.Item) {
	for _, part := range w.M.ItemWithSubItems(it) {
		isAddress := func(s *meeting.Speech) bool { return s.Item == part.ID && w.M.GivesDirections(s) }
		if !slices.ContainsFunc(w.M.Speeches, isAddress) && !w.M.IsOmittedFromMinutes(part) {
			w.writeTextOfItem(part)
		}
	}
}

// concluderOf returns who concludes in the item, which may be nil. It returns "" if the item is about anything
// else, as "Triển khai kết luận của Ban Thường vụ" and "Kết luận thanh tra" are.
func (w *writer) concluderOf(it *meeting.Item) string {
	if it == nil || !w.IsVietnamese() {
		return ""
	}
	heading := strings.NewReplacer("Kết luận", "kết luận", "Phát biểu", "", "phát biểu", "", "Ý kiến", "",
		"có ý kiến", "", "chỉ đạo", "").Replace(it.Name)
	before, after, found := strings.Cut(prose.AsClause(heading), "kết luận")
	who, after := strings.TrimSuffix(strings.Trim(before, " ,"), " và"), strings.TrimLeft(after, " ,;")
	if !found || w.wasSignedWithoutRemarks() {
		return ""
	}

	switch opening, rest := prose.CutOpeningWords(after, wordsAfterConcluding...); {
	case opening == "của" && who == "":
		who = strings.TrimSpace(rest)
	case opening == "của", opening == "" && after != "":
		return ""
	case who+it.Who == "" && strings.Contains(after, "bế mạc"): // its text may only close the meeting
		return ""
	case who == "":
		return prose.AsClause(cmp.Or(w.PresenterOf(it).String(), it.Who, w.appendWhoConcluded("")))
	}

	honorific, _ := name.VietnameseHonorifics.Cut(who)
	role, _ := prose.CutOpeningWords(who, "chủ trì", "chủ tọa", "chủ toạ", "lãnh đạo", "thủ trưởng")
	isPerson := honorific+role != "" || roster.IsOffice(prose.UpperFirst(who))
	has := func(words string) bool { return strings.Contains(who+" ", " "+words+" ") }
	if !isPerson || slices.ContainsFunc(wordsOfOtherConclusions, has) {
		return ""
	}
	return name.Normalize(who)
}

// wordsAfterConcluding holds the words that may follow "kết luận" in the name of such an item.
var wordsAfterConcluding = []string{
	"của", "và", "chung", "hội nghị", "cuộc họp", "phiên họp", "buổi họp", "bế mạc", "giao", "phân công",
}

// wordsOfOtherConclusions holds words that show an item to be about conclusions that already exist, as in
// "Hiệu trưởng triển khai kết luận".
var wordsOfOtherConclusions = []string{
	"tại", "về", "đọc", "triển khai", "công bố", "thông qua", "thông báo", "quán triệt", "phổ biến", "thực hiện",
	"trình bày", "dự thảo",
}

// wasSignedWithoutRemarks reports whether the minutes are signed, and lack a [RemarksMark].
func (w *writer) wasSignedWithoutRemarks() bool {
	text, _ := w.M.SignedText()
	stored, _ := signedtext.Decode(text.Public) // text that cannot be read has no mark
	isMark := func(d signedtext.Document) bool { return d.Type == RemarksMark }
	return !w.M.Signing.IsZero() && !slices.ContainsFunc(stored, isMark)
}
