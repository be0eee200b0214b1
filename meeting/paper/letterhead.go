package paper

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// document is a paper with what has been written, and what stands on every paper of the meeting. It bears no number:
// those that do are numbered.
func (w *writer) document(file, heading string) Document {
	return Document{
		File:       file,
		Letterhead: Letterhead{Superior: w.headed(w.m.Info.Superior), Agency: w.headed(issuer(w.m.Info))},
		Heading:    heading,
		Notice:     w.m.Info.Notice,
		Body:       w.body,
		Lang:       w.Lang(),
		Letter:     w.American(),
	}
}

// placeDate is where and when a paper is signed.
func (w *writer) placeDate(day string) string {
	if city := name.Normalize(w.m.Info.City); city != "" || w.vietnamese() {
		return orGap(city) + ", " + day
	}
	return day
}

// numbered is the number at the head of a paper. In Vietnamese there is room for one that is not given yet; in English a
// paper bears one only where the office gave it.
func (s style) numbered(number, symbol string) string {
	if !s.vietnamese() && name.Normalize(number) == "" {
		return ""
	}
	return s.in(lang.Text{"Số: %s", "No. %s"}, s.numberOf(number, symbol))
}

// numberOf is the number of a paper with its symbol: "05/BB-CTĐ1", or "……/BB-CTĐ1" while it is left to be filled in. One
// that bears its symbol already stays as it is.
func (s style) numberOf(number, symbol string) string {
	number = orGap(number)
	if strings.Contains(number, "/") || !s.vietnamese() && name.Normalize(symbol) == "" {
		return number
	}
	return s.figures(number) + "/" + orGap(symbol)
}

// figures writes a number of a paper as papers do, from 1 to 9 with a zero; anything else stays as it is.
func (s style) figures(number string) string {
	if n, err := strconv.Atoi(number); err == nil && n > 0 {
		return s.number(n)
	}
	return number
}

// issuer is who issues the papers: the agency, else the cluster.
func issuer(info meeting.Info) string {
	return cmp.Or(name.Normalize(info.Agency), name.Normalize(info.Cluster))
}

// held is when the meeting began or, before that, is to begin.
func held(m *meeting.Meeting) time.Time {
	if t := m.Began(); !t.IsZero() {
		return t
	}
	return m.Info.Start
}

// symbolOf is the symbol of another kind of paper of the same office: "BB-CTĐ1" gives "TTr-CTĐ1".
func symbolOf(kind string, info meeting.Info) string {
	_, office, _ := strings.Cut(name.Normalize(info.Symbol), "-")
	return kind + "-" + orGap(office)
}

// subject is what the meeting's papers are about: its title, and the cluster where the title does not name it.
func (w *writer) subject() []string {
	info := w.m.Info
	if strings.Contains(name.Fold(info.Title), name.Fold(info.Cluster)) {
		return []string{partedAtNumber(name.Normalize(info.Title))}
	}
	return w.ofCluster(info.Title)
}

// briefSubject does not repeat whom the letterhead names: the line may cost a short paper a second page.
func (w *writer) briefSubject() []string {
	lines := w.subject()
	if name.Equal(issuer(w.m.Info), w.m.Info.Cluster) {
		return lines[:1]
	}
	return lines
}

// yearly is what a paper of the whole year is about, which a meeting only looks at.
func (w *writer) yearly(year int) []string { return w.ofCluster(w.year(year)) }

// ofCluster says whose something is, but in English where the head of the paper does.
func (w *writer) ofCluster(what string) []string {
	lines := []string{name.Normalize(what)}
	if w.vietnamese() || !name.Equal(issuer(w.m.Info), w.m.Info.Cluster) {
		lines = append(lines, name.Normalize(w.m.Info.Cluster))
	}
	return lines
}

func (s style) year(year int) string { return s.in(lang.Text{"Năm %d", "%d"}, year) }

// receivers are the lines of Nơi nhận; in Vietnamese the block is part of every form and is printed empty where nothing is
// known.
func (w *writer) receivers() []string {
	var lines []string
	for _, s := range w.m.Info.Receiver {
		if s = name.Normalize(s); s != "" {
			lines = append(lines, s)
		}
	}
	if len(lines) == 0 && w.vietnamese() {
		return []string{gap, "Lưu: VT, " + gap}
	}
	return lines
}

func capitals(s string) string { return strings.ToUpper(name.Normalize(s)) }

// noBreakSpace is a space at which no line ends.
const noBreakSpace = "\u00a0"

// longestUnbroken is the length of a name, in letters, that leaves a line of a subject room for other words.
const longestUnbroken = 40

// unbroken keeps the official name of every title on one line of a subject, and the words that are often
// there: "Cờ thi đua Ngành Tư / pháp" and "Giám / đốc" read badly.
func unbroken(m *meeting.Meeting, s string) string {
	names := []string{"Giám đốc Sở", "Giám đốc", "Chủ tịch", "danh hiệu"}
	for _, t := range m.Titles {
		if n := name.Normalize(bare(t.Office != meeting.Award, t.OnPaper())); utf8.RuneCountInString(n) <= longestUnbroken {
			names = append(names, n)
		}
	}
	slices.SortFunc(names, func(a, b string) int { return cmp.Compare(len(b), len(a)) }) // one may be part of another
	for _, n := range names {
		if n != "" {
			s = strings.ReplaceAll(s, n, strings.ReplaceAll(n, " ", noBreakSpace))
		}
	}
	return s
}

// headed is the name of a body in the capitals of a letterhead. Vietnamese words have spaces within them, so a name that needs two lines
// is parted only where a capital or a small word showed that another part of it begins: "SỞ TÀI CHÍNH / TỈNH AN BÌNH".
func (s style) headed(body string) string {
	if body = name.Normalize(body); !s.vietnamese() || utf8.RuneCountInString(body) <= longestPair {
		return unparted(capitals(body))
	}
	parts := strings.Split(nextPart().ReplaceAllString(body, "$1$3\n$2$4"), "\n")
	for i, part := range parts {
		if parts[i] = capitals(part); utf8.RuneCountInString(part) <= longestPair {
			parts[i] = strings.ReplaceAll(parts[i], " ", noBreakSpace)
		} else {
			parts[i] = unparted(parts[i])
		}
	}
	return strings.Join(parts, " ")
}

// nextPart is the space before another part of a name: a capital after a word in small letters, a word that joins or names a place.
var nextPart = lazy.Regexp(`( \p{Ll}+|,) (\p{Lu})|(\pL) ((?i:và|thuộc|khối|các|tỉnh|thành phố|huyện|quận|phường) \pL)`)

// unparted keeps what a dash joins in the name of a body on one line: "HỘI ĐỒNG / THI ĐUA - KHEN THƯỞNG".
func unparted(s string) string {
	return joined().ReplaceAllStringFunc(s, func(pair string) string {
		if utf8.RuneCountInString(pair) > longestPair {
			return dash().ReplaceAllString(pair, noBreakSpace+"$1")
		}
		return strings.ReplaceAll(pair, " ", noBreakSpace)
	})
}

var (
	joined = lazy.Regexp(`(?:\S+ )?\S+ [-–] \S+(?: \S+)?`)
	dash   = lazy.Regexp(` ([-–])`)
)

// longestPair is the length of such a pair, in capitals, that the narrow half of a letterhead has room for.
const longestPair = 22

// signature is room for one of the officers, under a phrase; nobody known by the office alone has a name printed.
func (w *writer) signature(office string, o meeting.Officer) Signature {
	return w.signedBy(w.phrase(office), o.Person.Name)
}

// signedBy is a signatory's place. How to sign is said where the name is left to be written and, in English, where only the
// date is.
func (w *writer) signedBy(office, signer string) Signature {
	s := Signature{Office: name.Normalize(office), Name: name.Normalize(signer)}
	if name.Equal(s.Name, s.Office) { // known by the office alone
		s.Name = ""
	}
	if w.vietnamese() {
		s.Office = capitals(office)
	} else {
		s.Hint = "(Signature and date)"
	}
	if s.Name == "" {
		s.Hint = w.phrase("signatures.hint")
	} else if w.council() && strings.HasSuffix(s.Office, "CHỦ TỊCH HỘI ĐỒNG") { // with the office held outside it
		p, _ := w.only(func(p meeting.Person) bool { return name.Equal(p.Name, signer) && outside(p) != "" })
		s.Post = outside(p)
	}
	return s
}

// signatures are those of Mẫu 1.9: the secretary on the left, the chair on the right. English minutes are signed by the
// chair and the secretary, American ones by the secretary alone.
func (w *writer) signatures() []Signature {
	secretary := w.secretarySignature()
	switch {
	case w.American():
		return []Signature{secretary}
	case w.vietnamese():
		return append([]Signature{secretary}, w.chairSignatures()...)
	case w.words.Persons: // when the next meeting has approved them
		return w.chairSignatures()
	}
	return append(w.chairSignatures(), secretary)
}

// secretarySignature is that of the first secretary. Where none is named the room is printed all the same.
func (w *writer) secretarySignature() Signature {
	var secretary meeting.Officer
	if all := w.m.With(meeting.Secretary); len(all) > 0 {
		secretary = all[0]
	}
	return w.signature("signatures.secretary", secretary)
}

// chairSignatures are those of the chair, or of two, side by side; of more, the first signs on behalf of all (TM.,
// NĐ 30/2020/NĐ-CP, Phụ lục I).
func (w *writer) chairSignatures() []Signature {
	chairs := w.m.With(meeting.Chair)
	if w.congress() { // one signs for its Đoàn Chủ tịch
		chairs = chairs[:min(1, len(chairs))]
	}
	switch len(chairs) {
	case 0:
		return []Signature{w.signature("signatures.chair", meeting.Officer{})}
	case 1:
		if w.headsCouncil(chairs[0].Person) && w.m.Phrases["signatures.chair"] == "" {
			return []Signature{w.signedBy(w.m.Info.Head, chairs[0].Person.Name)}
		}
		return []Signature{w.signature("signatures.chair", chairs[0])}
	case 2:
		return []Signature{w.signature("signatures.chair", chairs[0]), w.signature("signatures.chair", chairs[1])}
	default:
		return []Signature{w.signature("signatures.chairs", chairs[0])}
	}
}

// headSignature is that of the cluster's head, or of who signs in the head's place, by the authority that the office
// gave. A name is printed where it is given or, of the head, where the record knows it. Where members are persons and nothing says
// who heads them, who chaired signs, by the office held.
func (w *writer) headSignature() Signature {
	info := w.m.Info
	chairs := w.m.With(meeting.Chair)
	termless := w.words.Persons && name.Equal(info.Head, meeting.WordsOf("", w.Lang()).Head)
	if head := w.staffHead(); termless && head != "" {
		info.Head, info.Deputy = head, "Phó "+head
	}
	if termless && name.Normalize(info.Authority+info.Signatory+info.Signer) == "" {
		if len(chairs) == 0 || clause(chairs[0].Person.Office) == "" {
			return w.chairSignatures()[0]
		}
		info.Signatory, info.Signer = chairs[0].Person.Office, chairs[0].Person.Name
	}
	if w.vietnamese() && info.Authority == "" && name.Equal(plain(info.Signatory, info), "Phó "+info.Head) {
		info.Authority = "KT." // a deputy never signs in another way
	}
	info.Head, info.Authority = plain(info.Head, info), plain(info.Authority, info)
	above, prefix, usual := authorityLines(info)
	office := orGap(plain(cmp.Or(name.Normalize(info.Signatory), usual), info))
	signer := name.Normalize(info.Signer)
	if signer == "" && name.Equal(office, info.Head) {
		signer = w.headName()
	}
	if signer == "" && w.words.Persons {
		signer = w.holder(office)
	}
	s := w.signedBy(prefix+office, signer)
	s.Authority = above
	return s
}

// headsCouncil reports whether somebody is the Chủ tịch of the Hội đồng that meets, and signs as such.
func (w *writer) headsCouncil(p meeting.Person) bool {
	return w.council() && p.Name != "" && name.Equal(p.Name, cmp.Or(w.headName(), w.holder(w.m.Info.Head)))
}

// headName is who heads the body, as far as the record knows: a council is headed by the head of its office, where she chaired.
func (w *writer) headName() string {
	if heads := w.m.ClusterHeads; heads != nil {
		for _, u := range w.m.Units { // a unit heads the cluster, and somebody signs for it
			if name.Equal(u.Name, heads.Head.Name) && !w.words.Persons {
				return u.Sent().Name
			}
		}
		return heads.Head.Name
	}
	for _, o := range w.m.With(meeting.Chair) {
		part := leading().FindStringSubmatch(name.Normalize(o.Person.Office))
		if w.council() && part != nil && part[1] == "" && w.holder(w.m.Info.Head) == "" {
			return o.Person.Name
		}
	}
	return ""
}

// authorities are the ways in which somebody signs for others (NĐ 30/2020/NĐ-CP, Phụ lục I): on behalf of a body, in the
// head's place, on the head's orders, authorised by the head.
var authorities = []string{"TM.", "KT.", "TL.", "TUQ."}

// authorityLines are what stands above the office of who signs, in capitals, and what before it: "Q." alone stands in
// the line of the office. Where only the letters were typed, whom they mean is said: the body that issues the paper, or
// the cluster's head. The usual office is that of who signs so as a rule; on orders or authorised, anybody may.
func authorityLines(info meeting.Info) (above, prefix, usual string) {
	typed := capitals(info.Authority)
	letters, whom, _ := strings.Cut(typed, " ")
	letters = strings.TrimSuffix(letters, ".") + "."
	ofHead := whom == "" || name.Equal(whom, info.Head)
	switch {
	case typed == "":
		return "", "", info.Head
	case info.Locale.Lang() != lang.Vietnamese: // in the office's own words
		return name.Normalize(info.Authority), "", info.Head
	case letters == "Q." && ofHead:
		return "", "Q. ", info.Head
	case !slices.Contains(authorities, letters):
		return typed, "", ""
	case letters == "TM.":
		return letters + " " + cmp.Or(whom, capitals(issuer(info))), "", info.Head
	case letters == "KT." && ofHead:
		usual = info.Deputy
	}
	return letters + " " + cmp.Or(whom, capitals(info.Head)), "", usual
}
