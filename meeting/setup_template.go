package meeting

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/pelletier/go-toml/v2"

	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// The placeholders for the texts of a [Template]. They also match without
// diacritics, and by their English names: {year}, {next year}, {head},
// {deputy}, {host} and {membership}.
const (
	thisYear   = "năm"           // the year under review
	NextYear   = "năm sau"       // the year after that
	theHead    = "trưởng"        // Words.Head
	theDeputy  = "phó"           // Words.Deputy
	theHost    = "đơn vị trưởng" // Words.Host
	theMembers = "thành viên"    // Words.Members
)

// Placeholders returns the placeholders that the texts of a Template may
// contain.
func Placeholders() []string {
	return []string{thisYear, NextYear, theHead, theDeputy, theHost, theMembers}
}

// Template is a meeting type, such as a board meeting or an AGM. It supplies
// the title, agenda and settings of a new meeting. Fields that are left empty
// take default values.
type Template struct {
	Key     string    // the name in files and commands: lower-case letters, digits and hyphens
	Name    string    // the label in pickers
	English string    `toml:"name-en"` // the label on English screens; defaults to Name
	Title   string    // the meeting's title, with placeholders
	Items   []NewItem // without IDs; Name and Who may have placeholders

	Language Language // defaults to Vietnamese

	Body     string         // the organisation that meets; empty if not known yet
	Head     string         // overrides Words.Head, which is otherwise derived from Body
	Deputy   string         // overrides Words.Deputy
	Members  string         // overrides Words.Members
	Symbol   string         // overrides Words.Symbol
	Settings Settings       // the meeting settings
	Quorum   tally.Fraction // defaults to two thirds in Vietnamese, and half in English
	Ballots  []Ballot       // if empty and the agenda has a Balloting item, a default is used
	Asks     []Topic        // the set-up topics to ask about; empty means all

	Weighting   Weighting   `toml:"-"` // zero if each member has one vote
	QuorumBasis QuorumBasis `toml:"quorum-basis"`
	Motions     NamedRule   `toml:"-"` // the rule to propose for motions; the default is used if it has no name
	Masthead    Masthead    // the heading of its Vietnamese documents
}

// InitialEvents returns the event payloads that give a new meeting of this type
// its weighting, the basis of its quorum, its rule for motions and its house
// style. They are the settings for [NewMeetingEvents].
func (t Template) InitialEvents() (bodies []Body) {
	if t.Weighting.Measure != OneVoteEach {
		bodies = append(bodies, VotesWeighted{Weighting: t.Weighting})
	}
	if t.QuorumBasis != InPerson {
		bodies = append(bodies, QuorumBasisSet{t.QuorumBasis})
	}
	if t.Motions.Name != "" {
		rule := t.Motions.AsShowOfHandsRule()
		rule.Weighted = t.Weighting.Measure != OneVoteEach
		bodies = append(bodies, MotionRuleSet{rule})
	}
	if t.Masthead == PartyMasthead {
		bodies = append(bodies, HouseStyleSet{communistPartyHouseStyle()})
	}
	return bodies
}

// Ballot describes an election or award in a [Template].
type Ballot struct {
	Name   string    // may have placeholders
	Seats  int       `toml:"places"` // the number of seats; 0 means as many as pass
	Office Office    // the office to fill; empty for an award
	Rule   NamedRule // the voting rule; the default is used if it has no name
	Shared bool      // shares a combined ballot paper with others marked Shared
}

// Topic is a group of questions that the user answers to set up a new meeting,
// such as those about its members or agenda.
type Topic string

// The groups of questions in the set-up of a new meeting. If a group is
// skipped, the meeting type supplies the answers.
const (
	AskMembers Topic = "members"
	AskPeople  Topic = "people" // chair, secretary, tellers, guests
	AskAgenda  Topic = "agenda"
	AskBallots Topic = "ballots"
	AskPapers  Topic = "papers" // quorum, terms and letterhead
)

// Topics returns the set-up topics in the order in which they are asked.
func Topics() []Topic { return []Topic{AskMembers, AskPeople, AskAgenda, AskBallots, AskPapers} }

// These organisation names are used until the user enters one: defaultCluster
// for a conference of organisations, and defaultAgency for other Vietnamese
// meetings. English meetings use defaultOrganisation.
const (
	defaultCluster      = "Cụm thi đua"
	defaultAgency       = "Cơ quan"
	defaultOrganisation = "Organisation"
)

// LacksOrganisation reports whether the organisation's name is still the
// placeholder "Cơ quan" or "Organisation".
func (i Info) LacksOrganisation() bool {
	return i.Organisation == defaultAgency || i.Organisation == defaultOrganisation
}

// KnownOrganisation returns the organisation's name, or "" if it is a placeholder.
func (i Info) KnownOrganisation() string {
	if i.LacksOrganisation() {
		return ""
	}
	return i.Organisation
}

// WithOrganisation returns a copy of i with the given name of the organisation.
// An empty name is stored as a placeholder, which documents do not print.
func (i Info) WithOrganisation(organisation string) Info {
	switch {
	case organisation != "":
		i.Organisation = organisation
	case i.LacksOrganisation():
	case i.Locale.Lang() == lang.Vietnamese:
		i.Organisation = defaultAgency
	default:
		i.Organisation = defaultOrganisation
	}
	return i
}

// For returns a copy of the meeting type for the organisation with the given
// name.
func (t Template) For(body string) Template {
	t.Body = body
	return t
}

// organisationName returns t.Body, or a generic name if it is empty.
func (t Template) organisationName() string {
	switch {
	case t.Body != "":
		return t.Body
	case t.Language.Lang() != lang.Vietnamese:
		return defaultOrganisation
	case !t.Settings.meetingTypeConventions().defaultTerms:
		return defaultAgency
	}
	return defaultCluster
}

// organisationTerms returns the terms that the organisation uses for its
// leaders, members and documents. Terms set in the template override the
// defaults for the type of organisation.
func (t Template) organisationTerms() Words {
	own := WordsOf(t.organisationName(), t.Language.Lang()).withHeadAndDeputyTerms(t.Head, t.Deputy)
	own.Members = cmp.Or(t.Members, t.Settings.membersLabel(t.Language.Lang()), own.Members)
	own.Symbol = cmp.Or(t.Symbol, own.Symbol)
	return own
}

// TemplatesIn returns the meeting types to offer in the language l, the default
// first. It returns the organisation's own types in that language or, if there
// are none, the standard types. The time zone of the given time selects British
// or American English; see [LanguageIn].
func TemplatesIn(l lang.Lang, own []Template, now time.Time) []Template {
	return TemplatesOf(LanguageIn(l, now), own)
}

// TemplatesOf returns the meeting types to offer in a language, the default
// first. Unlike [TemplatesIn], it takes a Language, which already specifies the
// country.
func TemplatesOf(l Language, own []Template) []Template {
	kinds := slices.DeleteFunc(slices.Clone(own), func(t Template) bool { return t.Language.Lang() != l.Lang() })
	if len(kinds) == 0 {
		return standardTemplates(l)
	}
	return kinds
}

// AllTemplates returns the meeting types of every language, those in l first.
func AllTemplates(l lang.Lang, own []Template, now time.Time) []Template {
	all := TemplatesIn(l, own, now)
	for other := range lang.Codes() {
		if lang.Lang(other) != l {
			all = append(all, TemplatesIn(lang.Lang(other), own, now)...)
		}
	}
	return all
}

// TemplateOf returns the meeting type with the given key, or the first in the
// list if there is no match. The list must not be empty.
func TemplateOf(key string, all []Template) Template {
	return all[max(0, slices.IndexFunc(all, func(t Template) bool { return t.Key == key }))]
}

// In returns the name of the meeting type for display in the given language,
// "vi" or "en".
func (t Template) In(lang string) string {
	if lang == "en" && t.English != "" {
		return t.English
	}
	return t.Name
}

// TitleIn returns the title of a meeting of this type for the given year.
func (t Template) TitleIn(year int) string { return t.fillPlaceholders(t.Title, year) }

// Agenda returns the agenda of a meeting of this type for the given year. Each
// item's ID is the given prefix followed by a number.
func (t Template) Agenda(prefix string, year int) []NewItem {
	items := make([]NewItem, len(t.Items))
	for i, it := range t.Items {
		it.ID = ID(fmt.Sprintf("%s-%02d", prefix, i+1))
		it.Name, it.Who = t.fillPlaceholders(it.Name, year), t.fillPlaceholders(it.Who, year)
		items[i] = it
	}
	return items
}

func (t Template) fillPlaceholders(text string, year int) string {
	return t.organisationTerms().fillPlaceholders(t.Language.Lang(), text, year)
}

// Setup returns the initial content of a new meeting of this type. The meeting
// reviews the given year, and starts at 14:00 on the given day. Defaults fill
// in whatever the template leaves empty. The caller must add members and
// officers, and name the organisation unless it used [Template.For].
func (t Template) Setup(year int, day time.Time, id func() ID) Setup {
	start, words, ballots := t.defaultStart(day), t.organisationTerms(), t.Ballots
	conventions := conventionsOf(t.Language, t.Settings)
	s := Setup{
		Info: Info{
			Title:        t.TitleIn(year),
			Organisation: t.organisationName(),
			Year:         year,
			Start:        start.UTC(),
			Quorum:       cmp.Or(t.Quorum, conventions.defaultQuorum),
			Head:         words.Head,
			Deputy:       words.Deputy,
			Letterhead:   Letterhead{Symbol: words.Symbol},
			Settings:     t.Settings,
		},
		Items: t.Agenda("item", year),
	}
	t.localise(&s.Info, start)
	if len(ballots) == 0 && slices.ContainsFunc(t.Items, func(it NewItem) bool { return it.Type == Balloting }) {
		ballots = []Ballot{defaultBallot(conventions)}
	}
	for _, b := range ballots {
		election := b.newElection(id(), t.fillPlaceholders(b.Name, year), t.Language)
		if t.Weighting.Measure != OneVoteEach && election.Rule.Method.Secret() {
			election.Rule.Weighted = ballot.DefinitionOf(election.Rule.Rule).Weighs
		}
		s.Elections = append(s.Elections, election)
	}
	return s
}

// localise sets the details of a new meeting that depend on the language of its
// documents: the letterhead in Vietnamese, and the locale otherwise.
func (t Template) localise(info *Info, start time.Time) {
	if t.Language.Lang() == lang.Vietnamese {
		info.City, info.Receiver = placeIn(t.organisationName()), DefaultRecipients()
	} else {
		info.Locale = LocaleAt(t.Language, start)
	}
}

// defaultBallot returns the default award or election for a meeting type whose
// agenda has an item for voting but names no award or election.
func defaultBallot(c conventions) Ballot {
	if c.awardByDefault {
		return Ballot{Name: "Cờ thi đua", Seats: 1}
	}
	return Ballot{Name: "{head}", Seats: 1, Office: HeadOffice}
}

// defaultStart returns 14:00 on the given day, in the same time zone. Meetings
// in Vietnamese use Vietnam's time zone instead.
func (t Template) defaultStart(day time.Time) time.Time {
	if t.Language.Lang() == lang.Vietnamese {
		day = day.In(Zone)
	}
	return time.Date(day.Year(), day.Month(), day.Day(), 14, 0, 0, 0, day.Location())
}

// newElection returns the election or award that b describes, with the given ID
// and name.
func (b Ballot) newElection(id ID, titleName string, l Language) NewElection {
	e := NewElection{ID: id, Name: titleName, Office: b.Office}
	e.Rule.Quota, e.Rule.Marks = b.Seats, b.Seats
	if b.Rule.Name == "" {
		b.Rule = ElectionRule(l)
	}
	e.Shared = b.Shared
	return b.Rule.On(e).WithRecipients()
}

// standardFiles holds the built-in meeting types and voting rules. They use the
// same format as the files in which an organisation defines its own.
//
//go:embed standard
var standardFiles embed.FS

// StandardAgendas returns the TOML file that defines the standard meeting types
// for l.
func StandardAgendas(l Language) []byte {
	switch {
	case l.Lang() == lang.Vietnamese:
		l = Vietnam
	case l != America:
		l = Britain
	}
	return readStandardFile("agenda." + string(l))
}

// StandardRules returns the TOML file that defines the standard voting rules
// for l.
func StandardRules(l lang.Lang) []byte { return readStandardFile("rules." + l.String()) }

func readStandardFile(name string) []byte {
	text, _ := standardFiles.ReadFile("standard/" + name + ".toml") // the file is embedded, so this cannot fail
	return text
}

// Templates returns the standard Vietnamese meeting types, the default first.
// Item names are in Vietnamese because they appear in the minutes, and use the
// organisation's own terms for its leaders. The agendas follow the custom of
// emulation clusters, which are groups of organisations that compete for
// awards. They can be changed before and during the meeting.
func Templates() []Template { return standardTemplates(Vietnam) }

// EnglishTemplates returns the standard British meeting types, the default
// first. Their agendas follow common practice in Britain and elsewhere; an
// organisation's own constitution or by-laws take precedence.
func EnglishTemplates() []Template { return standardTemplates(Britain) }

// parsedTemplates maps a Language to its standard meeting types. The picker of
// meeting types asks for them once per row, and parsing them is slow.
var parsedTemplates sync.Map

// standardTemplates returns a copy of the standard meeting types for l.
func standardTemplates(l Language) []Template {
	cached, _ := parsedTemplates.Load(l)
	templates, ok := cached.([]Template)
	if !ok {
		templates = parseStandardTemplates(l)
		parsedTemplates.Store(l, templates)
	}
	templates = slices.Clone(templates)
	for i := range templates {
		t := &templates[i]
		t.Items, t.Ballots, t.Asks = slices.Clone(t.Items), slices.Clone(t.Ballots), slices.Clone(t.Asks)
	}
	return templates
}

func parseStandardTemplates(l Language) []Template {
	var file struct {
		Meeting []struct {
			Template
			Settings
			Quorum        string
			Motions       string
			Votes         Measure
			Rounding      Rounding
			QuorumInVotes bool `toml:"quorum-in-votes"`
			AbsentUnnamed bool `toml:"absent-unnamed"`
			Ballots       []struct {
				Ballot
				Rule string
			}
		}
	}
	mustDecodeTOML(StandardAgendas(l), &file)

	kinds := make([]Template, len(file.Meeting))
	for i, k := range file.Meeting {
		kind := k.Template
		quorum, _ := ParseQuorum(k.Quorum) // zero if the file gives no quorum
		kind.Settings, kind.Settings.AbsentUnnamed = k.Settings, k.AbsentUnnamed
		kind.Weighting = Weighting{Measure: k.Votes, Rounding: k.Rounding, QuorumInVotes: k.QuorumInVotes}
		if k.Motions != "" {
			kind.Motions, _ = FindRule(k.Motions, nil)
		}
		kind.Quorum, kind.Settings.Least = quorum.Share, quorum.Least
		kind.Settings.Over = quorum.Over || (k.Quorum == "" && conventionsOf(l, kind.Settings).quorumExceedsShare)
		for _, b := range k.Ballots {
			b.Ballot.Rule, _ = FindRule(b.Rule, nil)
			kind.Ballots = append(kind.Ballots, b.Ballot)
		}
		kinds[i] = kind
	}
	return kinds
}

// standardRules returns the standard voting rules, indexed by language. They
// leave the number of seats to each election; see NamedRule.On.
var standardRules = sync.OnceValue(func() (all [][]NamedRule) {
	for l := range lang.Codes() {
		var file struct {
			Rule []struct {
				NamedRule
				Rule
			}
		}
		mustDecodeTOML(StandardRules(lang.Lang(l)), &file)
		rules := make([]NamedRule, len(file.Rule))
		for i, r := range file.Rule {
			r.NamedRule.Rule = r.Rule
			// These are the defaults in a rules file.
			r.NamedRule.Rule.Blank, r.NamedRule.Rule.Both = tally.BlankValid, tally.BothPaper
			rules[i] = r.NamedRule
		}
		all = append(all, rules)
	}
	return all
})

// mustDecodeTOML decodes an embedded file. It panics if the file is invalid, or has a key that
// no field takes. A field that is renamed therefore needs a tag with its key.
func mustDecodeTOML(text []byte, into any) {
	if err := toml.NewDecoder(bytes.NewReader(text)).DisallowUnknownFields().Decode(into); err != nil {
		panic(err)
	}
}

// LanguageIn returns the regional variant of a language for the time zone of
// the given time. English is American from Hawaii to the US east coast, and
// British elsewhere.
func LanguageIn(l lang.Lang, now time.Time) Language {
	const eastern, hawaii = -4 * 3600, -10 * 3600 // UTC offsets in seconds
	switch _, offset := now.Zone(); {
	case l == lang.Vietnamese:
		return Vietnam
	case offset <= eastern && offset >= hawaii:
		return America
	}
	return Britain
}

// ElectionRule returns the default voting rule for an election in language l.
func ElectionRule(l Language) NamedRule {
	switch c := conventionsOf(l, Settings{}); {
	case !c.namedMajorities:
		return NamedRule{Rule: majorityOfMembersRule()}
	case c.winnerNeedsHalf:
		p, _ := FindRule("Majority of the papers", nil)
		return p
	}
	return Majorities()[0]
}
