package prose

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
)

// NewDocument returns a Document with the body written so far and the fields
// that all of the meeting's documents share. It has no reference number; see
// ReferenceLine. Unless the caller sets File, the table of documents does.
func (w *Writer) NewDocument(heading string) document.Document {
	issuer := IssuerName(w.M.Info)
	if issuer == BlankField && !w.followsOfficialForm() {
		issuer = ""
	}
	return document.Document{
		Letterhead: document.Letterhead{
			Superior: w.letterheadName(w.M.Info.Superior), Agency: w.letterheadIssuer(issuer),
		},
		Heading: heading,
		Notice:  w.M.Info.Notice,
		Body:    w.Body,
		Lang:    w.Lang(),
		Letter:  w.American(),
		Party:   w.IsParty,
		Plain:   w.isPlain,

		MastheadText: slices.Clone(w.M.HouseStyle.MastheadText),
	}
}

// NewCutOuts returns a document of pieces that are handed out or displayed, such as ballot
// papers. It has a name, but no letterhead, heading or page numbers.
func (w *Writer) NewCutOuts(name string, body []document.Block) document.Document {
	d := w.NewDocument("")
	d.Name, d.Body, d.Letterhead, d.Notice, d.Unpaged = name, body, document.Letterhead{}, "", true
	return d
}

// followsOfficialForm reports whether documents have the State's or the Party's
// letterhead, in which a missing detail is a blank to fill in.
func (s Formatter) followsOfficialForm() bool { return s.IsVietnamese() && !s.isPlain }

// PlaceDateLine returns the letterhead line that says where and when a document
// is signed.
func (w *Writer) PlaceDateLine(date string) string {
	if city := name.Normalize(w.M.Info.City); city != "" || w.followsOfficialForm() {
		return TextOrBlankField(city) + ", " + date
	}
	return date
}

// MinutesPlaceDateLine returns the line with the place and date for the minutes
// and the tellers' report. The State's form has none (NĐ 30/2020/NĐ-CP, Phụ lục
// III, Mẫu 1.9), so the result is "" unless the organisation wants the line.
func (w *Writer) MinutesPlaceDateLine() string {
	if !w.IsParty && !w.M.HouseStyle.DatedMinutes {
		return ""
	}
	return w.PlaceDateLine(w.FormatDay(cmp.Or(w.M.ClosedAt, StartTime(w.M))))
}

// noNumber is typed in place of the number of a document that has none.
const noNumber = "-"

// ReferenceLine returns the letterhead line with a document's reference number.
// If number is empty, an official form has a blank to fill in, and other
// documents have no line. No document has the line if number is noNumber.
func (s Formatter) ReferenceLine(number, symbol string) string {
	if number == noNumber || (!s.followsOfficialForm() && name.Normalize(number) == "") {
		return ""
	}
	if s.IsParty {
		return "Số " + s.ReferenceNumber(number, symbol)
	}
	return s.Localise(lang.Text{"Số: %s", "No. %s"}, s.ReferenceNumber(number, symbol))
}

// ReferenceNumber joins a document's number and its suffix of letters, as in
// "05/BB-CTĐ1" or, for the Communist Party, "05-BB/CB". An empty number becomes
// a blank to fill in. A number that already includes its letters is returned
// unchanged, but one such as "02/2026" gets them.
func (s Formatter) ReferenceNumber(number, symbol string) string {
	if number == noNumber { // another document cites this one
		number = ""
	}
	number = TextOrBlankField(number)
	hasSlash, hasLetters := strings.Contains(number, "/"), strings.ContainsFunc(number, unicode.IsLetter)
	needsSymbol := (s.followsOfficialForm() && !hasSlash) || name.Normalize(symbol) != ""
	if (hasSlash && hasLetters) || !needsSymbol {
		return number
	}
	if s.IsParty {
		documentType, issuer := splitSymbol(symbol)
		return s.PadDocumentNumber(number) + "-" + TextOrBlankField(documentType) + "/" + TextOrBlankField(issuer)
	}
	return s.PadDocumentNumber(number) + "/" + TextOrBlankField(symbol)
}

// splitSymbol splits the letters of a reference number, such as "BB-CTĐ1" or
// "BB/CB", into those for the document's type and those for its issuer.
func splitSymbol(symbol string) (documentType, issuer string) {
	symbol = name.Normalize(symbol)
	if at := strings.IndexAny(symbol, "-/"); at >= 0 {
		return symbol[:at], symbol[at+1:]
	}
	return symbol, ""
}

// PadDocumentNumber adds a leading zero to a document's number if it is from 1
// to 9 and the document is in Vietnamese. It returns text that is not a
// positive integer unchanged.
func (s Formatter) PadDocumentNumber(number string) string {
	if n, err := strconv.Atoi(number); err == nil && n > 0 {
		return s.FormatCount(n)
	}
	return number
}

// IssuerName returns the name of the organisation that issues the documents:
// the agency if one is set, or else the organisation that meets.
func IssuerName(info meeting.Info) string {
	return cmp.Or(name.Normalize(info.Agency), OrganisationName(info))
}

// OrganisationName returns the name of the organisation that meets, or a blank
// to fill in if that name is still a placeholder.
func OrganisationName(info meeting.Info) string {
	if info.LacksOrganisation() {
		return BlankField
	}
	return name.Normalize(info.Organisation)
}

// ShortOrganisationName returns the name of the organisation that meets, for use
// in a sentence. It prefers the name in the letterhead if that is a shorter
// form of it.
func (w *Writer) ShortOrganisationName() string {
	full := OrganisationName(w.M.Info)
	if issuer := IssuerName(w.M.Info); strings.HasPrefix(full, issuer) {
		return AsClause(issuer)
	}
	return AsClause(full)
}

// StartTime returns when the first item of the minutes began or, if none has, the meeting's
// planned start.
func StartTime(m *meeting.Meeting) time.Time {
	var start time.Time
	for _, it := range m.Items {
		if len(it.Spans) > 0 && (start.IsZero() || it.Spans[0].From.Before(start)) && !m.IsOnlyInProgramme(it) {
			start = it.Spans[0].From
		}
	}
	return cmp.Or(start, m.Began(), m.Info.Start)
}

// MeetingDay returns a time on the day of the meeting.
func MeetingDay(m *meeting.Meeting) time.Time { return m.DayAndTimeToDisplay(StartTime(m)).Time }

// ReferenceSuffix returns the letters that follow a document's number. They are
// the abbreviation of the document's type and that of the organisation: if the
// minutes have "BB-CTĐ1", the abbreviation "TTr" gives "TTr-CTĐ1".
func ReferenceSuffix(abbreviation string, info meeting.Info) string {
	_, office := splitSymbol(info.Symbol)
	return abbreviation + "-" + TextOrBlankField(office)
}

// SubjectLines returns the subject of the meeting's documents: its title,
// followed by the organisation unless the title names it.
func (w *Writer) SubjectLines() []string {
	info := w.M.Info
	if w.TitleNamesOrganisation() {
		return []string{breakBeforeCongressNumber(name.Normalize(info.Title))}
	}
	return w.subjectWithOrganisation(info.Title)
}

// TitleNamesOrganisation reports whether the meeting's title includes the name of
// the organisation that meets.
func (w *Writer) TitleNamesOrganisation() bool {
	return strings.Contains(name.Fold(w.M.Info.Title), name.Fold(w.M.Info.Organisation))
}

// BriefSubjectLines is like SubjectLines, but omits the organisation if the
// letterhead names it. The extra line could push a short document onto a second
// page.
func (w *Writer) BriefSubjectLines() []string {
	lines := w.SubjectLines()
	if name.Equal(IssuerName(w.M.Info), w.M.Info.Organisation) {
		return lines[:1]
	}
	return lines
}

// SubjectLinesForYear returns the subject of a document that covers a whole year
// and not just this meeting.
func (w *Writer) SubjectLinesForYear(year int) []string {
	return w.subjectWithOrganisation(w.FormatYear(year))
}

// subjectWithOrganisation returns a document's subject and the organisation's
// name as two lines. An English or plain document omits the name if its
// letterhead has it. Every document omits a placeholder name.
func (w *Writer) subjectWithOrganisation(subject string) []string {
	lines := []string{name.Normalize(subject)}
	needsName := w.followsOfficialForm() || !name.Equal(IssuerName(w.M.Info), w.M.Info.Organisation)
	if needsName && !w.M.Info.LacksOrganisation() {
		lines = append(lines, name.Normalize(w.M.Info.Organisation))
	}
	return lines
}

// PlaceLine returns the line of an English heading that says where the meeting
// is held. A label fits a hall as well as "Teleconference" or "Online".
func (w *Writer) PlaceLine(place string) string {
	return w.Phrase("minutes.place") + ": " + name.Normalize(place)
}

// FormatYear formats a year as a subject line: "Năm 2024" or "2024".
func (w *Writer) FormatYear(year int) string {
	return w.Localise(lang.Text{"Năm %s", "%s"}, w.M.Info.YearName(year))
}

// RecipientLines returns the list of recipients (Nơi nhận). Every official
// form has this block, so it gets blanks if no recipients are set. Plain
// documents have no recipients.
func (w *Writer) RecipientLines() []string {
	if w.isPlain {
		return nil
	}
	var lines []string
	for _, s := range w.M.Info.Receiver {
		s = name.Normalize(s)
		if s != "" {
			lines = append(lines, s)
		}
	}
	if len(lines) == 0 && w.IsVietnamese() {
		return []string{BlankField, "Lưu: VT, " + BlankField}
	}
	return lines
}

// NormaliseUpper returns s as one line, in capitals.
func NormaliseUpper(s string) string { return strings.ToUpper(name.Normalize(s)) }

// NoBreakSpace is a space at which a line cannot break.
const NoBreakSpace = "\u00a0"

// maxUnbrokenLength is the length, in runes, of the longest name that is kept
// on one line of a subject. A longer one would leave no space for other words.
const maxUnbrokenLength = 40

// KeepNamesTogether puts no-break spaces into the names of elections and awards
// in s, and into some common terms. A Vietnamese word can contain spaces, and
// reads badly if a line breaks within it.
func KeepNamesTogether(m *meeting.Meeting, s string) string {
	names := []string{"Giám đốc Sở", "Giám đốc", "Chủ tịch", "danh hiệu"}
	for _, e := range m.Elections {
		n := name.Normalize(TrimElectionVerb(e.Office != meeting.Award, e.OnPaper()))
		if utf8.RuneCountInString(n) <= maxUnbrokenLength {
			names = append(names, n)
		}
	}
	// Replace the longest first, because one name may contain another.
	slices.SortFunc(names, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	for _, n := range names {
		if n != "" {
			s = strings.ReplaceAll(s, n, strings.ReplaceAll(n, " ", NoBreakSpace))
		}
	}
	return s
}

// letterheadName returns an organisation's name in capitals, for a letterhead.
// It also limits where a long name can wrap, because a Vietnamese word can
// contain spaces. A line may break only before a capitalised or linking word
// that starts a new part of the name: "SỞ TÀI CHÍNH / TỈNH AN BÌNH".
func (s Formatter) letterheadName(organisation string) string {
	organisation = name.Normalize(organisation)
	if !s.IsVietnamese() || utf8.RuneCountInString(organisation) <= letterheadWidth {
		return keepDashedWordsTogether(NormaliseUpper(organisation))
	}
	parts := strings.Split(namePartBoundaryPattern().ReplaceAllString(organisation, "$1$3\n$2$4"), "\n")
	for i, part := range parts {
		parts[i] = NormaliseUpper(part)
		if utf8.RuneCountInString(part) <= letterheadWidth {
			parts[i] = strings.ReplaceAll(parts[i], " ", NoBreakSpace)
		} else {
			parts[i] = keepDashedWordsTogether(parts[i])
		}
	}
	return strings.Join(parts, " ")
}

// letterheadIssuer is like letterheadName, but a long name breaks after its
// number if both halves fit: "KHỐI THI ĐUA SỐ 3 / TỈNH AN BÌNH".
func (w *Writer) letterheadIssuer(organisation string) string {
	usual, whole := w.letterheadName(organisation), NormaliseUpper(organisation)
	_, rest, _ := strings.Cut(whole, " SỐ ")
	number, second, _ := strings.Cut(rest, " ")
	first := strings.TrimSuffix(whole, " "+second)

	fits := func(s string) bool { return utf8.RuneCountInString(s) <= letterheadWidth }
	needsTwoLines := !fits(whole) && fits(first) && fits(second)
	if !needsTwoLines || strings.Trim(number, "0123456789") != "" {
		return usual
	}
	return strings.ReplaceAll(first, " ", NoBreakSpace) + " " + strings.ReplaceAll(second, " ", NoBreakSpace)
}

// namePartBoundaryPattern matches the space before a new part of a name: a
// capital after a lower-case word, a linking word, or a word for a type of
// place.
var namePartBoundaryPattern = lazy.Regexp(
	`( \p{Ll}+|,) (\p{Lu})|(\pL) ((?i:và|thuộc|khối|các|tỉnh|thành phố|huyện|quận|phường) \pL)`)

// keepDashedWordsTogether prevents line breaks between the words that a dash
// joins in s: "HỘI ĐỒNG / THI ĐUA - KHEN THƯỞNG". If they are too long for one
// line, it only keeps the dash from starting a line.
func keepDashedWordsTogether(s string) string {
	return dashedWordsPattern().ReplaceAllStringFunc(s, func(pair string) string {
		if utf8.RuneCountInString(pair) > letterheadWidth {
			return spacedDashPattern().ReplaceAllString(pair, NoBreakSpace+"$1")
		}
		return strings.ReplaceAll(pair, " ", NoBreakSpace)
	})
}

var (
	dashedWordsPattern = lazy.Regexp(`(?:\S+ )?\S+ [-–] \S+(?: \S+)?`)
	spacedDashPattern  = lazy.Regexp(` ([-–])`)
)

// letterheadWidth is the number of capitals that fit on a line in the narrow
// half of a letterhead.
const letterheadWidth = 22

// AttendeesRecipient is the recipient line that means "all who attended". It
// suits the minutes but not a proposal, which lists no attendees.
const AttendeesRecipient = "Như thành phần dự"

// breakBeforeCongressNumber adds no-break spaces to a congress's title, so that
// it wraps just before the congress's number, such as "lần thứ V" (the fifth).
// Other titles are returned unchanged.
func breakBeforeCongressNumber(title string) string {
	at := congressNumberPattern().FindStringSubmatchIndex(title)
	if at == nil {
		return title
	}
	organisation, numberAndTerm := strings.TrimSpace(title[:at[4]]), title[at[4]:]
	if utf8.RuneCountInString(organisation) <= maxUnbrokenLength {
		organisation = strings.ReplaceAll(organisation, " ", NoBreakSpace)
	}
	return organisation + " " + strings.ReplaceAll(numberAndTerm, " ", NoBreakSpace)
}

// CongressLetterheadName returns the title of a congress for a letterhead. Its
// number and its term of office each stay on one line.
func (w *Writer) CongressLetterheadName() string {
	part := congressNumberPattern().FindStringSubmatch(name.Normalize(w.M.Info.Title))
	if part == nil {
		return w.letterheadName(w.M.Info.Title)
	}
	unbreakable := func(s string) string { return strings.ReplaceAll(NormaliseUpper(s), " ", NoBreakSpace) }
	return strings.TrimSpace(w.letterheadName(part[1]) + " " + unbreakable(part[2]) + " " + unbreakable(part[3]))
}

// congressNumberPattern finds the number and the term of office in a congress's title.
var congressNumberPattern = lazy.Regexp(`^(?i)(đại hội .+?),? (lần thứ \S+) ?(nhiệm kỳ [\d –-]+)?$`)

// TrimElectionVerb returns the name of an election without a leading "Election
// of" or "Bầu", because the surrounding sentence has those words. It does nothing
// unless isElection is set.
func TrimElectionVerb(isElection bool, name string) string {
	if !isElection {
		return name
	}
	return WithoutRepeat("election of", WithoutRepeat("bầu", name))
}
