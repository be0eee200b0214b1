package meeting

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/phrase"
)

// Words holds the terms that a type of organisation uses for its leaders,
// members and documents.
type Words struct {
	Kind    string // the word in an organisation's name that identifies its type, such as "Cụm" (cluster)
	Head    string // the term for its head: "Trưởng Cụm"
	Deputy  string // the term for a deputy head: "Phó Trưởng Cụm"
	Host    string // the party that opens its meetings: "Đơn vị Trưởng Cụm"
	Members string // the term for all members together: "Các đơn vị"
	Symbol  string // the symbol in the reference number of its minutes: "BB-CTĐ"
}

// organisationWords lists the known types of organisation, the default first.
// If several match at the same position in a name, the earlier entry is used.
var organisationWords = []Words{
	{"Cụm", "Trưởng Cụm", "Phó Trưởng Cụm", "Đơn vị Trưởng Cụm", "Các đơn vị", "BB-CTĐ"},
	{"Khối", "Trưởng Khối", "Phó Trưởng Khối", "Đơn vị Trưởng Khối", "Các đơn vị", "BB-KTĐ"},
	{"Hội đồng Thi đua", "Chủ tịch Hội đồng", "Phó Chủ tịch Hội đồng", "Chủ tịch Hội đồng", "Các ủy viên", "BB-HĐTĐKT"},
	{"Hội đồng", "Chủ tịch Hội đồng", "Phó Chủ tịch Hội đồng", "Chủ tịch Hội đồng", "Các ủy viên", "BB-HĐ"},
	{"Ban Chỉ đạo", "Trưởng ban", "Phó Trưởng ban", "Trưởng ban", "Các thành viên", "BB-BCĐ"},
}

// genericWords is used for a Vietnamese organisation of unknown type, and
// englishWords for every organisation that meets in English.
var (
	genericWords = Words{
		Head: "Thủ trưởng", Deputy: "Phó Thủ trưởng", Host: "Ban tổ chức", Members: "Các đơn vị", Symbol: "BB",
	}
	englishWords = Words{Head: "Chair", Deputy: "Vice-Chair", Host: "Chair", Members: "Members"}
)

// WordsOf returns the terms that an organisation uses for its leaders, members
// and documents, judging by its name. If the name mentions several types of
// organisation, such as "Cụm" (cluster) and "Khối" (bloc), the first decides.
func WordsOf(body string, l lang.Lang) Words {
	if l != lang.Vietnamese {
		return englishWords
	}
	text := " " + name.Search(body) + " "
	found, first := genericWords, len(text)
	for _, w := range organisationWords {
		if at := strings.Index(text, " "+name.Search(w.Kind)+" "); at >= 0 && at < first {
			found, first = w, at
		}
	}
	return found
}

// fillPlaceholders returns an agenda text with its [Placeholders] replaced by
// the terms in w and by the year.
func (w Words) fillPlaceholders(l lang.Lang, text string, year int) string {
	return phrase.Fill(l, text, thisYear, year, NextYear, year+1, theHead, w.Head, theDeputy, w.Deputy, theHost, w.Host,
		theMembers, w.Members)
}

// withHeadAndDeputyTerms returns w with the given terms for the organisation's
// head and deputy. An empty argument leaves that term unchanged.
func (w Words) withHeadAndDeputyTerms(head, deputy string) Words {
	w.Host = strings.ReplaceAll(w.Host, w.Head, cmp.Or(head, w.Head))
	w.Head, w.Deputy = cmp.Or(head, w.Head), cmp.Or(deputy, w.Deputy)
	return w
}

// organisationTerms returns the terms that the organisation uses for its
// leaders, members and documents. Terms set for this meeting override the
// defaults for the type of organisation.
func (i Info) organisationTerms() Words {
	w := WordsOf(i.Organisation, i.Locale.Lang()).withHeadAndDeputyTerms(i.Head, i.Deputy)
	w.Members = cmp.Or(i.Settings.membersLabel(i.Locale.Lang()), w.Members)
	return w
}

// ChangeInfo returns the event that replaces the meeting's general details.
// Renaming the organisation can change its default term for its head, and other
// defaults. Fields that still have the old defaults are then updated, and so
// are standard agenda items that use those terms.
func (m *Meeting) ChangeInfo(i Info) InfoChanged {
	if m.hasOpenAgenda && i.Locale.Lang() != m.Info.Locale.Lang() {
		i = i.WithOpenAgendaTerms()
	}
	b := InfoChanged{Info: i.withUpdatedDefaults(m.Info), Given: m.startGivenBy(i)}
	reworded := m.Info.agendaRewriter(b.Info)
	for _, it := range m.Items {
		n := it.NewItem
		n.Name, n.Who = reworded(n.Name), reworded(n.Who)
		if n != it.NewItem {
			b.Items = append(b.Items, n)
		}
	}
	return b
}

// WithOpenAgendaTerms returns i with the terms that a meeting without an agenda has
// in the language of i. It keeps a title that the secretary chose.
func (i Info) WithOpenAgendaTerms() Info {
	l, title := i.Locale.Lang(), lang.Text{"Cuộc họp", "Meeting"}
	if i.Title == "" || slices.Contains(title[:], i.Title) {
		i.Title = title[l]
	}
	i.Settings.Member, i.Settings.Called = "", ""
	if l == lang.Vietnamese {
		i.Settings.Member, i.Settings.Called = "thành viên", staffMeetingName
	}
	return i
}

// withUpdatedDefaults returns i with the defaults updated that depend on other
// details, such as the organisation's name. These are the titles of the head
// and deputy, the symbol in reference numbers and the city. The parameter
// "previous" holds the details before the change. A field is updated only if it
// still has its old default.
func (i Info) withUpdatedDefaults(previous Info) Info {
	before, after := WordsOf(previous.Organisation, previous.Locale.Lang()), WordsOf(i.Organisation, i.Locale.Lang())
	for _, field := range []struct {
		value                  *string
		oldDefault, newDefault string
	}{
		{&i.Head, before.Head, after.Head},
		{&i.Deputy, before.Deputy, after.Deputy},
		{&i.Symbol, before.Symbol, after.Symbol},
		{&i.City, previous.Town(), cmp.Or(i.Town(), i.City)},
	} {
		if *field.value == field.oldDefault {
			*field.value = field.newDefault
		}
	}
	return i
}

// withTermsForOrganisationType returns i with its terms, such as the title of
// the head, corrected for the type of organisation. Early versions of the
// program gave every meeting the terms for a cluster of organisations (Cụm).
func (i Info) withTermsForOrganisationType() Info {
	if WordsOf(i.Organisation, i.Locale.Lang()).Kind == "" {
		return i
	}
	return i.withUpdatedDefaults(Info{Organisation: organisationWords[0].Kind})
}

// standardAgendaTexts lists the texts in standard agendas that contain an
// organisation's terms. An item that matches one exactly is updated when the
// terms change.
var standardAgendaTexts = map[lang.Lang][]string{
	lang.Vietnamese: {"{trưởng}", "{phó}", "{đơn vị trưởng}", "{thành viên}", "Công bố {trưởng}, {phó} năm {năm sau}"},
	lang.English:    {"{head}", "{deputy}", "Reports of the {head}, the Secretary and the Treasurer"},
}

// agendaRewriter returns a function that rewrites a standard agenda text after
// a change in the organisation's terms, such as the title of its head. The
// receiver has the old terms, and the parameter "next" has the new ones. The
// function leaves other texts unchanged.
func (i Info) agendaRewriter(next Info) func(text string) string {
	l, replacements := i.Locale.Lang(), map[string]string{}
	for _, s := range slices.Backward(standardAgendaTexts[l]) { // backwards, so that the first of two equal texts wins
		replacements[i.organisationTerms().fillPlaceholders(l, s, i.Year)] = next.organisationTerms().
			fillPlaceholders(l, s, i.Year)
	}
	return func(text string) string {
		if replacement, ok := replacements[text]; ok {
			return replacement
		}
		return text
	}
}

// placePattern matches an administrative division and its name, such as "tỉnh
// Hòa Bình", "Tỉnh ủy Hòa Bình" or "quận 1". The first group detects "hợp tác
// xã", which is a cooperative and not a commune.
var placePattern = lazy.Regexp(`(?:^|[^\pL])((?i:hợp tác )?)` +
	`((?i:tỉnh(?: ủy)?|thành ủy|thành phố|tp\.?|thị xã|thị trấn|quận|huyện|phường|xã|đặc khu))` +
	`\s+(\d+|\p{Lu}\p{Ll}+(?:\s+\p{Lu}\p{Ll}+)*)`)

// placeIn finds a place in an organisation's name, to print beside the date on
// documents (địa danh). For example, "Sở Nội vụ tỉnh Hòa Bình" gives "Hòa
// Bình". A place named by a number or after a person keeps its prefix, as in
// "Thành phố Hồ Chí Minh". placeIn returns "" if it finds no place.
func placeIn(body string) string {
	for _, found := range placePattern().FindAllStringSubmatch(name.Normalize(body), -1) {
		cooperative, kind, called := found[1], found[2], found[3]
		switch {
		case cooperative != "":
		case called == "Hồ Chí Minh":
			return "Thành phố " + called
		case called[0] <= '9':
			return strings.ToUpper(kind[:1]) + kind[1:] + " " + called
		default:
			return called
		}
	}
	return ""
}

// Town guesses the place to print beside the date on documents. It looks in the
// venue and in the names of the organisation and its parent organisation. It
// returns "" if none of them names a place.
func (i Info) Town() string {
	venue := name.Normalize(i.Place[strings.LastIndex(i.Place, ",")+1:])
	if !townPattern().MatchString(venue) || buildingPattern().MatchString(venue) {
		venue = ""
	}
	return cmp.Or(placeIn(i.Place), venue, placeIn(i.Organisation), placeIn(i.Superior))
}

// The last part of a venue is taken as a town, such as "Sơn La", if it matches
// townPattern but not buildingPattern, which excludes names such as "Hội
// Trường".
var (
	townPattern     = lazy.Regexp(`^\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+){1,2}$`)
	buildingPattern = lazy.Regexp(
		`^(?i:hội (?:trường|nghị)|phòng|nhà|trung tâm|trụ sở|khách sạn|văn phòng|tầng)(?: |$)`)
)

// CouncilType records whether the group that meets is a council (Hội đồng), whose
// documents have their own form. The rest of a meeting's type is in its [Settings].
type CouncilType string

// The types of council.
const (
	NoCouncil       CouncilType = "none"
	OrdinaryCouncil CouncilType = "council"
	AwardsCouncil   CouncilType = "awards" // Hội đồng Thi đua - Khen thưởng
)

// MayBeCouncil reports whether the meeting can be a council's. That needs a
// Vietnamese meeting of individuals.
func (i Info) MayBeCouncil() bool { return i.conventions().mayBeCouncil }

// TypeOfCouncil returns the type of council that meets: the stored choice, or else
// a proposal from the organisation's name.
func (i Info) TypeOfCouncil() CouncilType {
	switch {
	case !i.MayBeCouncil():
		return NoCouncil
	case i.Council != "":
		return i.Council
	case !strings.HasPrefix(i.organisationTerms().Kind, "Hội đồng"):
		return NoCouncil
	case hasTitlePrefix(i.Organisation, []string{"hội đồng "}) &&
		name.HasPhrase(name.Letters, i.Organisation, "khen thưởng"):
		return AwardsCouncil
	}
	return OrdinaryCouncil
}

// features returns the features that an event needs to store i.
func (i Info) features() []feature {
	return slices.Concat(classifiedFeature.asSliceIf(i.Council != ""), designatedFeature.asSliceIf(i.Submitter != ""),
		schoolFeature.asSliceIf(i.SchoolYear),
		nounsFeature.asSliceIf(i.Settings.MeetingNoun+i.Settings.DecidingBody != ""))
}

// Company holds the details that identify a company in the minutes of its
// shareholders' meetings. Either may be empty.
type Company struct {
	HeadOffice string `json:"head_office,omitempty"` // the address
	Code       string `json:"code,omitempty"`        // the registered number (mã số doanh nghiệp)
}

// MustIdentifyCompany reports whether the minutes must give the details of a
// [Company], as those of a Vietnamese shareholders' meeting must.
func (m *Meeting) MustIdentifyCompany() bool {
	return m.Weighting.Measure == Shares && m.Info.conventions().identifiesCompany
}

// unionTerms holds pairs of a default Vietnamese term and its replacement, for
// the committees that run a trade union congress.
var unionTerms = []string{
	"Tổ trưởng kiểm phiếu", "Trưởng Ban bầu cử", "Thành viên kiểm phiếu", "Ủy viên Ban bầu cử",
	"Tổ kiểm phiếu", "Ban bầu cử", "TỔ KIỂM PHIẾU", "BAN BẦU CỬ",
}

// Roles returns the roles that officers can have in this meeting. The
// Credentials role, which checks the delegates' eligibility, is included only
// for a trade union congress, if the running item elects them, or if someone already has it.
func (m *Meeting) Roles() []Role {
	hasPanel := m.Info.conventions().electsCredentialsPanel || len(m.With(Credentials)) > 0 ||
		m.LacksCredentialsPanel(m.RunningItem())
	return filter(roles, func(r Role) bool { return r != Credentials || hasPanel })
}

// LacksCredentialsPanel reports whether the next motion of the item elects the committee
// that checks the delegates' credentials, and nobody has been named for it yet.
// The item may be nil.
func (m *Meeting) LacksCredentialsPanel(it *Item) bool {
	if it == nil || len(m.With(Credentials)) > 0 {
		return false
	}
	motion := name.Search(m.Proposed(it))
	return strings.HasPrefix(motion, "bau ") && strings.Contains(motion, " ban tham tra")
}

// TellerWhoIsCandidate returns a teller (a person who counts votes) who is also
// a candidate in an election that has not begun, and that election. It applies
// only to a congress, and returns nil, nil if there is no such teller.
func (m *Meeting) TellerWhoIsCandidate() (*Officer, *Election) {
	for _, o := range m.With(HeadTeller, Teller) {
		for _, e := range m.Elections {
			if !m.Info.conventions().tellersMayNotStand || m.LastRound(e) != nil {
				continue
			}
			stands := slices.ContainsFunc(m.Candidates(e), func(c Candidate) bool {
				called, _, _ := strings.Cut(c.Name, ",") // an office may follow the name
				return name.Equal(called, o.Person.Name) || name.Equal(called, o.Person.Called())
			})
			if stands {
				return &o, e
			}
		}
	}
	return nil, nil
}

// ElectionRule returns the default voting rule for a new election or award in
// this meeting.
func (m *Meeting) ElectionRule() NamedRule {
	if own, ok := FindRule(unionRuleName, nil); ok && m.Info.conventions().tradeUnion {
		return own
	}
	return ElectionRule(m.Info.Locale.Language)
}
