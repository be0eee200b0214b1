package templates

import (
	"io"
	"strconv"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// AgendaFile is the name of the file of the kinds of meeting, which lies beside the database.
const AgendaFile = "agenda.toml"

// aKey is what a kind of meeting is called in commands.
var aKey = lazy.Regexp(`^[a-z0-9][a-z0-9-]{0,63}$`)

// Agendas reads kinds of meeting: at least one, each with at least one item, all in the form in which a meeting takes
// them. The rules that they name are the standard ones. path is where src is from, for the errors, which are an ErrInput and say
// the line.
func Agendas(path string, src io.Reader) ([]meeting.Template, error) { return agendas(path, src, nil) }

// agendas is Agendas where an office has rules of its own.
func agendas(path string, src io.Reader, rules []meeting.Profile) ([]meeting.Template, error) {
	return tablesOf(path, src, "meeting", "key", func(t table) meeting.Template { return readTemplate(t, rules) })
}

// agendaKeys are what a kind of meeting may have, in the order in which it is written.
var agendaKeys = []string{
	"key", "name", "name-en", "title", "language", "body", "head", "deputy", "members", "member", "called", "persons",
	"every", "symbol", "quorum", "asks",
	"absent-unnamed", "items", "ballots",
}

func readTemplate(t table, rules []meeting.Profile) meeting.Template {
	t.only(agendaKeys...)
	t.need("key", "name", "title", "items")
	var kind meeting.Template
	choice(t, "language", meeting.Languages(), &kind.Language)
	if kind.Language.Lang() == lang.Vietnamese {
		repairVietnamese(t.values)
	}
	kind.Key, kind.Name, kind.English = t.text("key"), t.text("name"), t.text("name-en")
	kind.Title = t.filled("title", meeting.Placeholders())
	if !aKey().MatchString(kind.Key) {
		t.blame("key", ErrForm, lang.Text{
			"chỉ gồm chữ thường không dấu, chữ số và dấu gạch nối, không quá 64 chữ",
			"consists of small letters without accents, digits and hyphens, at most 64",
		})
	}
	kind.Body, kind.Head, kind.Deputy, kind.Members, kind.Symbol = t.text("body"), t.text("head"), t.text("deputy"), t.text("members"), t.text("symbol")
	kind.Form = readForm(t)
	if n, ok := t.values["quorum"].(int64); ok {
		t.values["quorum"] = strconv.FormatInt(n, 10)
	}
	if t.has("quorum") {
		rule, ok := meeting.ParseQuorum(t.text("quorum"))
		if kind.Quorum, kind.Form.Over, kind.Form.Least = rule.Share, rule.Over, rule.Least; !ok {
			t.blame("quorum", ErrForm, lang.Text{
				`phải là phân số, số người hoặc cả hai, như "2/3", "5" hay "1/5, ít nhất 10"`,
				`must be a fraction, a number or both, such as "2/3", "5" or "1/5, at least 10"`,
			})
		}
	}
	if kind.Form.Over && kind.Quorum.Num == kind.Quorum.Den {
		t.blame("quorum", ErrRange, lang.Text{
			"không thể đòi nhiều hơn tất cả: bỏ dấu >", "cannot be more than all members: leave out the >",
		})
	}
	kind.Asks = choices(t, "asks", meeting.Topics())
	for _, item := range t.tables("items", "[[meeting.items]]") {
		kind.Items = append(kind.Items, readItem(item))
	}
	if t.has("ballots") {
		readBallots(t.tables("ballots", "[[meeting.ballots]]"), rules, &kind)
	}
	return kind
}

// repairVietnamese repairs look-alike letters in every string of a decoded TOML
// table and of its arrays of tables.
func repairVietnamese(values map[string]any) {
	for key, value := range values {
		switch value := value.(type) {
		case string:
			values[key] = name.RepairVietnamese(value)
		case []any:
			for _, element := range value {
				if nested, ok := element.(map[string]any); ok {
					repairVietnamese(nested)
				}
			}
		}
	}
}

// readBallots reads what is voted on; no two may be called the same in a meeting.
func readBallots(tables []table, rules []meeting.Profile, kind *meeting.Template) {
	for _, t := range tables {
		kind.Ballots = append(kind.Ballots, readBallot(t, rules))
	}
	titles, first := kind.Setup(time.Now().Year(), time.Now(), func() meeting.ID { return "" }).Titles, map[string]int{}
	for i, t := range tables {
		t.once("name", titles[i].Name, first)
	}
}

// aYear is how the usual period is written.
const aYear meeting.Period = "year"

func readForm(t table) meeting.Form {
	f := meeting.Form{Member: t.text("member"), Called: t.text("called")}
	t.flag("persons", &f.Persons)
	t.flag("absent-unnamed", &f.AbsentUnnamed)
	choice(t, "every", append([]meeting.Period{aYear}, meeting.Periods()[1:]...), &f.Every)
	if f.Every == aYear {
		f.Every = meeting.Yearly
	}
	return f
}

func readBallot(t table, rules []meeting.Profile) meeting.Ballot {
	t.only("name", "places", "office", "rule", "shared")
	t.need("name")
	b := meeting.Ballot{Name: t.filled("name", meeting.Placeholders()), Places: 1}
	if t.has("places") {
		b.Places = t.number("places", 0, mostSeats)
	}
	choice(t, "office", offices, &b.Office)
	t.flag("shared", &b.Shared)
	if b.Office == meeting.HeadOffice && b.Places != 1 {
		t.blame("places", ErrRange,
			lang.Text{"phải là 1, vì chỉ có một người đứng đầu", "must be 1, since there is one head"})
	}
	if called := t.text("rule"); called != "" {
		known := false
		if b.Rule, known = meeting.ProfileNamed(called, rules); !known {
			t.blame("rule", ErrChoice,
				lang.Text{"không có thể lệ tên “%s”: ghi đúng tên trong %s", "names no rule: “%s” is not in %s"},
				called, RulesFile)
		}
	}
	return b
}

// offices are what a ballot may elect to.
var offices = []meeting.Office{meeting.HeadOffice, meeting.DeputyOffice}

func readItem(t table) meeting.NewItem {
	t.only("name", "part", "who", "minutes")
	t.need("name", "part")
	it := meeting.NewItem{
		Name:    t.filled("name", meeting.Placeholders()),
		Who:     t.filled("who", meeting.Placeholders()),
		Minutes: t.number("minutes", 0, meeting.MaxMinutes),
	}
	choice(t, "part", meeting.Parts(), &it.Part)
	return it
}
