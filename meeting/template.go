package meeting

import (
	"cmp"
	"embed"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/pelletier/go-toml/v2"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// The placeholders in the texts of a Template; they are found without their diacritics, and by their English names: {year}, {next year}, {head}, {deputy}, {host}, {membership}.
const (
	ThisYear   = "năm"           // the year the meeting is about
	NextYear   = "năm sau"       // the one after
	TheHead    = "trưởng"        // the body's words: see Words
	TheDeputy  = "phó"           //
	TheHost    = "đơn vị trưởng" //
	TheMembers = "thành viên"    //
)

// Placeholders lists what the texts of a Template may leave to be filled in.
func Placeholders() []string {
	return []string{ThisYear, NextYear, TheHead, TheDeputy, TheHost, TheMembers}
}

// Template is a kind of meeting: what a meeting of it is called, its usual agenda, and what its body is like. All but the first
// may be left to what is usual.
type Template struct {
	Key     string    // for files and commands: small letters, digits and hyphens
	Name    string    // to choose it by
	English string    `toml:"name-en"` // the same for an English screen; empty: Name
	Title   string    // of a meeting, with placeholders
	Items   []NewItem // with placeholders in Name and Who, and no identities yet

	Language Language // of such a meeting; empty: Vietnamese

	Body    string         // that meets; empty: still to be said
	Head    string         // the body's words, where its name does not tell them: see Words
	Deputy  string         //
	Members string         //
	Symbol  string         //
	Form    Form           // whether they are persons, what they and the meeting are called, when the next one follows
	Quorum  tally.Fraction // of the members; zero: two thirds, or half of those who speak English
	Ballots []Ballot       // what is voted on; none: the usual, where the agenda has a ballot
	Asks    []Topic        // what is asked for when such a meeting is made, besides its name and hour; none: all of it
}

// Ballot is what names are voted on for: an award, or an office to which somebody is elected.
type Ballot struct {
	Name   string  // with placeholders
	Places int     // 0: as many as pass
	Office Office  // to which it elects; empty: an award
	Rule   Profile // by which; without a name: the usual one
	Shared bool    // on one ballot paper with the others that say so
}

// Topic is something that a new meeting is asked about.
type Topic string

// The topics. What is not asked is as the kind has it.
const (
	AskMembers Topic = "members"
	AskPeople  Topic = "people" // chair, secretary, tellers, guests
	AskAgenda  Topic = "agenda"
	AskBallots Topic = "ballots"
	AskPapers  Topic = "papers" // quorum, words and letterhead
)

// Topics lists the topics, in the order in which they are asked.
func Topics() []Topic { return []Topic{AskMembers, AskPeople, AskAgenda, AskBallots, AskPapers} }

// Asked reports whether a meeting of the kind is asked about a topic.
func (t Template) Asked(topic Topic) bool { return len(t.Asks) == 0 || slices.Contains(t.Asks, topic) }

// usualBody is who meets, as long as nobody says so; anyAgency where that is no conference of units.
const (
	usualBody = "Cụm thi đua"
	anyAgency = "Cơ quan"
)

// For is the template for a meeting of a body, by its name.
func (t Template) For(body string) Template {
	t.Body = body
	return t
}

// who is the body that meets, by its name as far as it is known.
func (t Template) who() string {
	switch {
	case t.Body != "":
		return t.Body
	case t.Language.Lang() != lang.Vietnamese:
		return "Organisation"
	case !t.Form.usual():
		return anyAgency
	}
	return usualBody
}

func (t Template) words() Words {
	own := WordsOf(t.who(), t.Language.Lang()).headed(t.Head, t.Deputy)
	own.Members, own.Symbol = cmp.Or(t.Members, t.Form.members(t.Language.Lang()), own.Members), cmp.Or(t.Symbol,
		own.Symbol)
	return own
}

// TemplatesIn are the kinds of meeting to choose from in l, the one to propose first: those of an office's own that are in that
// language or, where none is, the standard ones. English is American where the clock is that now is told by.
func TemplatesIn(l lang.Lang, own []Template, now time.Time) []Template {
	return TemplatesOf(LanguageIn(l, now), own)
}

// TemplatesOf are they where it is known how the language is spoken.
func TemplatesOf(l Language, own []Template) []Template {
	kinds := slices.DeleteFunc(slices.Clone(own), func(t Template) bool { return t.Language.Lang() != l.Lang() })
	if len(kinds) == 0 {
		return standardTemplates(l)
	}
	return kinds
}

// AllTemplates are the kinds of meeting in every language, those in l first.
func AllTemplates(l lang.Lang, own []Template, now time.Time) []Template {
	all := TemplatesIn(l, own, now)
	for other := range lang.Codes() {
		if lang.Lang(other) != l {
			all = append(all, TemplatesIn(lang.Lang(other), own, now)...)
		}
	}
	return all
}

// TemplateOf finds a kind by its key, and is the first where none is named so.
func TemplateOf(key string, all []Template) Template {
	return all[max(0, slices.IndexFunc(all, func(t Template) bool { return t.Key == key }))]
}

// In is the template's name on a screen in "vi" or "en".
func (t Template) In(lang string) string {
	if lang == "en" && t.English != "" {
		return t.English
	}
	return t.Name
}

// TitleIn is the title of such a meeting about year.
func (t Template) TitleIn(year int) string { return t.fill(t.Title, year) }

// Agenda makes the items of such a meeting about year, each with an identity of its own made of prefix.
func (t Template) Agenda(prefix string, year int) []NewItem {
	items := make([]NewItem, len(t.Items))
	for i, it := range t.Items {
		it.ID = ID(fmt.Sprintf("%s-%02d", prefix, i+1))
		it.Name, it.Who = t.fill(it.Name, year), t.fill(it.Who, year)
		items[i] = it
	}
	return items
}

func (t Template) fill(text string, year int) string {
	return t.words().fill(t.Language.Lang(), text, year)
}

// usual is what a meeting in a language has where its kind says nothing: how many must be there and, where the agenda has a ballot,
// what it is on.
var usual = [...]struct {
	quorum tally.Fraction
	ballot Ballot
}{
	lang.Vietnamese: {tally.Fraction{Num: 2, Den: 3}, Ballot{Name: "Cờ thi đua", Places: 1}},
	lang.English:    {tally.Fraction{Num: 1, Den: 2}, Ballot{Name: "{head}", Places: 1, Office: HeadOffice}},
}

// Setup makes a meeting of the template about a year, on a day at 14:00, with what is usual wherever the kind says nothing. Its
// members and officers are still to come, and the body, where the template is For none.
func (t Template) Setup(year int, day time.Time, id func() ID) Setup {
	start, words, usual, ballots := t.afternoon(day), t.words(), usual[t.Language.Lang()], t.Ballots
	s := Setup{
		Info: Info{
			Title:      t.TitleIn(year),
			Cluster:    t.who(),
			Year:       year,
			Start:      start.UTC(),
			Quorum:     cmp.Or(t.Quorum, usual.quorum),
			Head:       words.Head,
			Deputy:     words.Deputy,
			Letterhead: Letterhead{Symbol: words.Symbol},
			Form:       t.Form,
		},
		Items: t.Agenda("item", year),
	}
	if t.Language.Lang() == lang.Vietnamese {
		s.Info.City, s.Info.Receiver = PlaceIn(t.who()), []string{"Như thành phần dự", "Lưu: VT"}
	} else {
		s.Info.Locale = LocaleAt(t.Language, start)
	}
	if len(ballots) == 0 && slices.ContainsFunc(t.Items, func(it NewItem) bool { return it.Part == Balloting }) {
		ballots = []Ballot{usual.ballot}
	}
	for _, b := range ballots {
		s.Titles = append(s.Titles, b.title(id(), t.fill(b.Name, year), t.Language))
	}
	return s
}

// afternoon is 14:00 of a day, by the clock that it is told by; of a conference in Vietnamese, by that of Vietnam.
func (t Template) afternoon(day time.Time) time.Time {
	if t.Language.Lang() == lang.Vietnamese {
		day = day.In(Zone)
	}
	return time.Date(day.Year(), day.Month(), day.Day(), 14, 0, 0, 0, day.Location())
}

// title makes a title of the ballot, which is called so in a meeting.
func (b Ballot) title(id ID, called string, l Language) NewTitle {
	t := NewTitle{ID: id, Name: called, Office: b.Office}
	t.Rule.Quota, t.Rule.Marks = b.Places, b.Places
	if b.Rule.Name == "" {
		b.Rule = ElectionRule(l)
	}
	t.Shared = b.Shared
	return b.Rule.On(t).WithRecipients()
}

// standard are the kinds of meeting and the rules that are there before an office writes its own, in the form in which it does.
//
//go:embed standard
var standard embed.FS

// StandardAgendas is the file of the standard kinds of meeting where a language is spoken so.
func StandardAgendas(l Language) []byte {
	switch {
	case l.Lang() == lang.Vietnamese:
		l = Vietnam
	case l != America:
		l = Britain
	}
	return standardFile("agenda." + string(l))
}

// StandardRules is the file of the standard rules in a language.
func StandardRules(l lang.Lang) []byte { return standardFile("rules." + l.String()) }

func standardFile(name string) []byte {
	text, _ := standard.ReadFile("standard/" + name + ".toml") // which is in the program
	return text
}

// Templates lists the kinds of meeting that are ready to be set up, the usual one first. Names are Vietnamese: they go
// into the minutes. Their order follows the custom of the clusters; each may be changed before the meeting and in it. Who
// heads the body that meets is named by its own words.
func Templates() []Template { return standardTemplates(Vietnam) }

// EnglishTemplates lists the kinds of meeting that are minuted in English, the usual one first. Their agendas are those
// common in Britain and elsewhere; a body's own constitution or by-laws come before any of it.
func EnglishTemplates() []Template { return standardTemplates(Britain) }

func standardTemplates(l Language) []Template {
	var file struct {
		Meeting []struct {
			Template
			Form
			Quorum  string
			Ballots []struct {
				Ballot
				Rule string
			}
		}
	}
	decode(StandardAgendas(l), &file)
	kinds := make([]Template, len(file.Meeting))
	for i, k := range file.Meeting {
		kind := k.Template
		quorum, _ := ParseQuorum(k.Quorum) // none where none is said
		kind.Form = k.Form
		kind.Quorum, kind.Form.Least = quorum.Share, quorum.Least
		kind.Form.Over = quorum.Over || l == America // where more than the usual half must come
		for _, b := range k.Ballots {
			b.Ballot.Rule, _ = ProfileNamed(b.Rule, nil)
			kind.Ballots = append(kind.Ballots, b.Ballot)
		}
		kinds[i] = kind
	}
	return kinds
}

// standardRules are the standard rules, by language. They leave the quota to each title: see Profile.On.
var standardRules = sync.OnceValue(func() (all [][]Profile) {
	for l := range lang.Codes() {
		var file struct {
			Rule []struct {
				Profile
				Rule
			}
		}
		decode(StandardRules(lang.Lang(l)), &file)
		rules := make([]Profile, len(file.Rule))
		for i, r := range file.Rule {
			r.Profile.Rule = r.Rule
			r.Profile.Rule.Blank, r.Profile.Rule.Both = tally.BlankValid, tally.BothPaper // as where nothing is said
			rules[i] = r.Profile
		}
		all = append(all, rules)
	}
	return all
})

// decode reads a standard file, which is in form.
func decode(text []byte, into any) {
	if err := toml.Unmarshal(text, into); err != nil {
		panic(err)
	}
}

// StandardAgenda is the usual agenda of a year-end conference that sums up year, each item with an identity of its
// own made of prefix.
func StandardAgenda(prefix string, year int) []NewItem { return Templates()[0].Agenda(prefix, year) }

// LanguageIn is how a language is spoken where such a clock is: English is American from Hawaii to the east coast.
func LanguageIn(l lang.Lang, now time.Time) Language {
	const eastern, hawaii = -4 * 3600, -10 * 3600 // seconds
	switch _, offset := now.Zone(); {
	case l == lang.Vietnamese:
		return Vietnam
	case offset <= eastern && offset >= hawaii:
		return America
	}
	return Britain
}

// ElectionRule is the usual rule for an office where a language is spoken.
func ElectionRule(l Language) Profile {
	switch {
	case l.Lang() == lang.Vietnamese:
		return Profile{Rule: UsualRule(lang.Vietnamese)}
	case l == America: // where each of the elected needs a majority
		p, _ := ProfileNamed("Majority of the papers", nil)
		return p
	}
	return Majorities()[0]
}
