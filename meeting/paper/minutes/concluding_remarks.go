package minutes

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/internal/signedtext"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/roster"
)

// This file copies the text under an item such as "Hiệu trưởng kết luận" to the notice of conclusions. A heading
// only proposes its paragraphs. The notice has those that the secretary has confirmed.

// RemarksMark is the type of an empty document that is stored at the signing, if any paragraphs are proposed.
// Earlier releases stored unaskedMark, or nothing. The notices of their signed meetings stay as they were.
const RemarksMark, unaskedMark = "confirmed-remarks", "concluding-remarks"

// A Remark is a paragraph that a heading proposes for the notice.
type Remark struct {
	Section meeting.SectionID
	Text    string
}

// ProposedRemarks returns the paragraphs under items such as "Hiệu trưởng kết luận". The notice has only
// those that the secretary has confirmed; see [meeting.NoticeDoubt].
func ProposedRemarks(m *meeting.Meeting) (remarks []Remark) {
	w := newWriter(m.Public())
	if !w.needsConfirmedRemarks() {
		return nil
	}
	for _, it := range w.M.Items {
		if !w.hasProposedRemarks(it) {
			continue
		}
		section := meeting.ItemSection(it.ID)
		for _, text := range w.M.TypedTextsInSection(section) {
			for _, p := range paragraphsOf(text.Lines) {
				if strings.TrimSpace(p) != "" {
					remarks = append(remarks, Remark{section, p})
				}
			}
		}
	}
	return remarks
}

// WithNoticeAnswered returns a view of m in which the [ProposedRemarks] that await an answer are all in the notice,
// or none is. It does not change m.
func WithNoticeAnswered(m *meeting.Meeting, all bool) *meeting.Meeting {
	answers := m.Answers(meeting.NoticeDoubt)
	var open []string
	for _, r := range ProposedRemarks(m) {
		digest := meeting.ParagraphDigest(r.Section, r.Text)
		if _, isAnswered := answers[digest]; !isAnswered {
			open = append(open, digest)
		}
	}

	if all {
		return m.WithAnswer(meeting.ParagraphsAnswered{Doubt: meeting.NoticeDoubt, Yes: open})
	}
	return m.WithAnswer(meeting.ParagraphsAnswered{Doubt: meeting.NoticeDoubt, No: open})
}

// hasProposedRemarks reports whether the item's own text is proposed for the notice.
func (w *writer) hasProposedRemarks(it *meeting.Item) bool {
	return w.IsVietnamese() && (w.holdsChairsRemarks(it) || (w.isUnderRemarks(it) && w.hasTextBesideDirections(it)))
}

// paragraphsOf returns lines, with the rows of each table joined.
func paragraphsOf(lines []string) (paragraphs []string) {
	for i, line := range lines {
		if i > 0 && markup.IsTableRow(line) && markup.IsTableRow(lines[i-1]) {
			paragraphs[len(paragraphs)-1] += "\n" + line
		} else {
			paragraphs = append(paragraphs, line)
		}
	}
	return paragraphs
}

// writeTextOfItem writes the ordinary text under an item that belongs in the notice.
func (w *writer) writeTextOfItem(it *meeting.Item) {
	section := meeting.ItemSection(it.ID)
	asks, confirmed := w.needsConfirmedRemarks(), w.M.Answers(meeting.NoticeDoubt)
	for _, text := range w.M.TypedTextsInSection(section) {
		kept := slices.DeleteFunc(paragraphsOf(text.Lines), func(p string) bool {
			return asks && strings.TrimSpace(p) != "" && !confirmed[meeting.ParagraphDigest(section, p)]
		})
		w.WriteTypedText(strings.Join(kept, "\n"), !text.Plain)
	}
}

// writeConcludingRemarks writes the text under each item in which somebody concludes, after a line that
// names them, or else after the item's name. It leaves out text that the notice has as the chair's remarks or as
// directions.
func (w *writer) writeConcludingRemarks() {
	for _, it := range w.M.Items {
		if !w.proposesRemarks(it) || w.holdsChairsRemarks(it) || w.proposesRemarks(w.M.Parent(it)) {
			continue
		}

		lead := prose.AsClause(it.Name) + ":"
		if who := w.concluderOf(it); who != "" {
			lead = prose.WithCommaAfterOffice(prose.UpperFirst(who)) + " kết luận như sau:"
		}
		if remarks := w.CaptureBlocks(func() { w.writeTextBesideDirections(it) }); len(remarks) > 0 {
			w.WriteBlocks(document.Text(prose.UpperFirst(lead)))
			w.WriteBlocks(remarks...)
		}
	}
}

// proposesRemarks reports whether the name of the item, which may be nil, proposes its text for the notice.
func (w *writer) proposesRemarks(it *meeting.Item) bool {
	if it == nil {
		return false
	}
	if w.concluderOf(it) != "" {
		return true
	}

	before, _, found := strings.Cut(name.Fold(it.Name), "kết luận")
	if !found || name.HasPhrase(name.Letters, before, wordsOfOtherConclusions...) { // "Thực hiện kết luận kỳ trước"
		return false
	}

	hasOwnLead := func(sub *meeting.Item) bool { return w.proposesRemarks(sub) || w.holdsChairsRemarks(sub) }
	return w.needsConfirmedRemarks() && !slices.ContainsFunc(w.M.ItemWithSubItems(it)[1:], hasOwnLead)
}

// isUnderRemarks reports whether the item, or one above it, proposes its text for the notice.
func (w *writer) isUnderRemarks(it *meeting.Item) bool {
	return it != nil && (w.proposesRemarks(it) || w.isUnderRemarks(w.M.Parent(it)))
}

// writeTextBesideDirections writes the typed text of an item and its sub-items, except of those in which
// a leader gave directions.
func (w *writer) writeTextBesideDirections(it *meeting.Item) {
	for _, part := range w.M.ItemWithSubItems(it) {
		if w.hasTextBesideDirections(part) {
			w.writeTextOfItem(part)
		}
	}
}

// hasTextBesideDirections reports whether the item is printed, and has no address.
func (w *writer) hasTextBesideDirections(it *meeting.Item) bool {
	isAddress := func(s *meeting.Speech) bool { return s.Item == it.ID && w.M.GivesDirections(s) }
	return !slices.ContainsFunc(w.M.Speeches, isAddress) && !w.M.IsOmittedFromMinutes(it)
}

// concluderOf returns who concludes in the item, which may be nil. It returns "" if the item has other business
// too, as "Hiệu trưởng giải đáp và kết luận" has, or is about anything else, as "Kết luận thanh tra" is.
// The notices of signed meetings depend on these rules, so they must not change.
func (w *writer) concluderOf(it *meeting.Item) string {
	if it == nil || !w.IsVietnamese() {
		return ""
	}
	before, after, found := strings.Cut(prose.AsClause(strings.Replace(it.Name, "Kết luận", "kết luận", 1)), "kết luận")
	if !found || (!w.needsConfirmedRemarks() && !w.wasSignedWith(unaskedMark)) {
		return ""
	}

	who, subject := withoutWaysOfSpeaking(before), withoutLaterSteps(after)
	switch opening, rest := prose.CutOpeningWords(subject, wordsAfterConcluding...); {
	case opening == "của" && who == "":
		who = strings.TrimSpace(rest)
	case opening == "của", opening == "" && subject != "", hasSeparator(subject):
		return ""
	case who+it.Who == "" && strings.Contains(after, "bế mạc"): // its text may only close the meeting
		return ""
	case who+it.Who == "" && hasSeparator(before): // anybody may speak in "Ý kiến và kết luận"
		return ""
	case who == "":
		return prose.AsClause(cmp.Or(w.PresenterOf(it).String(), it.Who, w.appendWhoConcluded("")))
	}

	if !isOnlyPerson(who) {
		return ""
	}
	return name.Normalize(withoutLastSeparator(who))
}

// withoutWaysOfSpeaking returns "Chủ tọa" for "Chủ tọa phát biểu chỉ đạo và". After other words, "và" stays.
func withoutWaysOfSpeaking(words string) string {
	for _, way := range []string{"Phát biểu", "phát biểu", "phát biểu ý kiến", "Ý kiến", "có ý kiến", "chỉ đạo"} {
		if rest, found := strings.CutSuffix(withoutLastSeparator(words), way); found {
			return withoutWaysOfSpeaking(rest)
		}
	}
	return strings.TrimSpace(words)
}

// withoutLaterSteps returns "hội nghị" for the words " hội nghị, giao nhiệm vụ và bế mạc" after "kết luận".
func withoutLaterSteps(words string) string {
	words = strings.NewReplacer("phát biểu", "", "chỉ đạo", "").Replace(words)
	for {
		rest, separator, last := cutAtLastSeparator(words)
		step, _ := prose.CutOpeningWords(last, wordsAfterConcluding...)
		switch {
		case separator != "" && strings.TrimSpace(rest) == "":
			return last
		case separator == "", step == "" && last != "":
			return strings.TrimSpace(words)
		}
		words = rest
	}
}

// isOnlyPerson reports whether words name somebody and nothing else, as "Bà Hạnh, Hiệu trưởng," does.
func isOnlyPerson(words string) bool {
	has := func(other string) bool { return strings.Contains(words+" ", " "+other+" ") }
	if slices.ContainsFunc(wordsOfOtherConclusions, has) {
		return false
	}

	first, separator, last := cutAtLastSeparator(words)
	switch {
	case separator == "":
		return startsWithPerson(words)
	case last == "": // only a comma that closes an office may precede the verb
		return separator == "," && hasSeparator(first) && endsInTerm(first) && isOnlyPerson(first)
	case startsWithPerson(last): // a further office, but not "Hiệu trưởng và Chủ tịch"
		return separator != " và " && endsInTerm(first) && isOnlyPerson(first)
	}
	return name.IsCapitalised(last) && endsInTerm(first) && isOnlyPerson(first) // "Sở Văn hóa, Thể thao và Du lịch"
}

// startsWithPerson reports whether words start with an honorific, a role in the meeting or an office.
func startsWithPerson(words string) bool {
	honorific, _ := name.VietnameseHonorifics.Cut(words)
	role, _ := prose.CutOpeningWords(words, "chủ trì", "chủ tọa", "chủ toạ", "lãnh đạo", "thủ trưởng")
	return honorific+role != "" || roster.IsOffice(prose.UpperFirst(words))
}

// endsInTerm reports whether the last part of words may be only a name or an office. It then has two syllables,
// or ends in a name or a body, as "Bí thư chi bộ" does, but "Chủ tọa giải đáp" does not.
func endsInTerm(words string) bool {
	if _, separator, last := cutAtLastSeparator(words); separator != "" {
		words = last
	}
	syllables := strings.Fields(words)
	if len(syllables) <= 2 {
		return true
	}
	end := strings.Join(syllables[len(syllables)-2:], " ")
	isBody := slices.Contains(wordsAfterConcluding, end) || roster.NamesParty(prose.UpperFirst(end))
	return isBody || end != strings.ToLower(end)
}

// cutAtLastSeparator divides words at the last comma, "và" or the like. separator is "" if there is none.
func cutAtLastSeparator(words string) (before, separator, after string) {
	start := -1
	for _, s := range []string{",", ";", " - ", " – ", " / ", " & ", " và "} {
		if at := strings.LastIndex(words+" ", s); at > start {
			start, separator = at, s
		}
	}
	if start < 0 {
		return words, "", ""
	}
	return words[:start], separator, strings.TrimSpace(words[min(len(words), start+len(separator)):])
}

// hasSeparator reports whether [cutAtLastSeparator] divides words.
func hasSeparator(words string) bool {
	_, separator, _ := cutAtLastSeparator(words)
	return separator != ""
}

// withoutLastSeparator returns words without any separator and spaces at their end.
func withoutLastSeparator(words string) string {
	if before, _, after := cutAtLastSeparator(words); after == "" {
		words = before
	}
	return strings.TrimSpace(words)
}

// wordsAfterConcluding holds the words that may follow "kết luận" in the name of such an item.
var wordsAfterConcluding = []string{
	"của", "chung", "hội nghị", "cuộc họp", "phiên họp", "buổi họp", "bế mạc", "giao", "phân công", "triển khai",
}

// wordsOfOtherConclusions holds words that show an item to be about conclusions that already exist, as in
// "Hiệu trưởng triển khai kết luận".
var wordsOfOtherConclusions = []string{
	"tại", "về", "đọc", "triển khai", "công bố", "thông qua", "thông báo", "quán triệt", "phổ biến", "thực hiện",
	"trình bày", "dự thảo",
}

// needsConfirmedRemarks reports whether the minutes are unsigned, or have a [RemarksMark].
func (w *writer) needsConfirmedRemarks() bool {
	return w.M.Signing.IsZero() || w.wasSignedWith(RemarksMark)
}

// wasSignedWith reports whether the text that was stored at the signing has the given mark.
func (w *writer) wasSignedWith(mark string) bool {
	text, _ := w.M.SignedText()
	if !strings.Contains(strings.Join(text.Public, ""), mark) { // much quicker than decoding
		return false
	}

	stored, _ := signedtext.Decode(text.Public) // text that cannot be read has no mark
	return slices.ContainsFunc(stored, func(d signedtext.Document) bool { return d.Type == mark })
}
