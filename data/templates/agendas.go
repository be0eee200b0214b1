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

// AgendaFile is the name of the file of meeting types, in the database's
// folder.
const AgendaFile = "agenda.toml"

// keyPattern matches a valid key, the name by which commands refer to a meeting
// type.
var keyPattern = lazy.Regexp(`^[a-z0-9][a-z0-9-]{0,63}$`)

// Agendas parses a file of meeting types. The file must have at least one type,
// each with at least one agenda item. Every returned Template can be used to
// create a meeting. Its votes may refer only to the standard rules.
//
// An error in the content wraps [ErrInput], and gives path and the line number.
func Agendas(path string, src io.Reader) ([]meeting.Template, error) {
	return parseAgendas(path, src, nil)
}

// parseAgendas parses a file of meeting types, whose votes may refer to the
// given rules as well as the standard ones. See Agendas.
func parseAgendas(path string, src io.Reader, rules []meeting.NamedRule) ([]meeting.Template, error) {
	convert := func(t tomlTable) meeting.Template { return readMeetingType(t, rules) }
	return parseTableArray(path, src, "meeting", "key", convert)
}

// agendaKeys lists the keys of a meeting type, in the order in which the
// default file has them.
var agendaKeys = []string{
	"key", "name", "name-en", "title", "language", "body", "head", "deputy", "members", "member", "called", "persons",
	"every", "symbol", "masthead", "quorum", "quorum-basis", "quorum-in-votes", "votes", "rounding", "motions",
	"asks", "absent-unnamed", "items", "ballots",
}

func readMeetingType(t tomlTable, rules []meeting.NamedRule) meeting.Template {
	t.rejectUnknownKeys(agendaKeys...)
	t.requireKeys("key", "name", "title", "items")

	var meetingType meeting.Template
	readChoice(t, "language", meeting.Languages(), &meetingType.Language)
	if meetingType.Language.Lang() == lang.Vietnamese {
		repairVietnamese(t.values)
	}

	meetingType.Key = t.readText("key")
	meetingType.Name = t.readText("name")
	meetingType.English = t.readText("name-en")
	meetingType.Title = t.readTextWithPlaceholders("title", meeting.Placeholders())
	if !keyPattern().MatchString(meetingType.Key) {
		t.reportKeyError("key", ErrForm, lang.Text{
			"chỉ được gồm chữ thường không dấu, chữ số và dấu gạch nối, tối đa 64 ký tự",
			"must have at most 64 characters, using only a to z, digits and hyphens",
		})
	}

	meetingType.Body = t.readText("body")
	meetingType.Head = t.readText("head")
	meetingType.Deputy = t.readText("deputy")
	meetingType.Members = t.readText("members")
	meetingType.Symbol = t.readText("symbol")
	readChoice(t, "masthead", []meeting.Masthead{meeting.PartyMasthead}, &meetingType.Masthead)
	meetingType.Settings = readMeetingSettings(t)

	if n, ok := t.values["quorum"].(int64); ok {
		t.values["quorum"] = strconv.FormatInt(n, 10)
	}
	if t.hasKey("quorum") {
		rule, ok := meeting.ParseQuorum(t.readText("quorum"))
		meetingType.Quorum, meetingType.Settings.Over, meetingType.Settings.Least = rule.Share, rule.Over, rule.Least
		if !ok {
			t.reportKeyError("quorum", ErrForm, lang.Text{
				`phải là phân số, số người hoặc cả hai, như "2/3", "5" hay "1/5, ít nhất 10"`,
				`must be a fraction, a number or both, such as "2/3", "5" or "1/5, at least 10"`,
			})
		}
	}
	if meetingType.Settings.Over && meetingType.Quorum.Num == meetingType.Quorum.Den {
		t.reportKeyError("quorum", ErrRange, lang.Text{
			"không thể lớn hơn tổng số thành viên. Hãy bỏ dấu >", "cannot be more than all members. Remove the >",
		})
	}
	readChoice(t, "quorum-basis", meeting.QuorumBases()[1:], &meetingType.QuorumBasis)

	meetingType.Weighting = readWeighting(t)
	meetingType.Motions = readMotionRule(t, rules)
	meetingType.Asks = readChoices(t, "asks", meeting.Topics())

	for _, item := range t.readTables("items", "[[meeting.items]]") {
		meetingType.Items = append(meetingType.Items, readAgendaItem(item))
	}
	if t.hasKey("ballots") {
		readElections(t.readTables("ballots", "[[meeting.ballots]]"), rules, &meetingType)
	}
	return meetingType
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

// readElections reads the elections and awards from the given TOML tables, and
// adds them to meetingType. Their names must be unique after their placeholders
// are filled in.
func readElections(tables []tomlTable, rules []meeting.NamedRule, meetingType *meeting.Template) {
	for _, t := range tables {
		meetingType.Ballots = append(meetingType.Ballots, readElection(t, rules))
	}
	elections := meetingType.Setup(time.Now().Year(), time.Now(), func() meeting.ID { return "" }).Elections
	seenLines := map[string]int{}
	for i, t := range tables {
		t.requireUnique("name", elections[i].Name, seenLines)
	}
}

// yearlyKeyword is the word in agenda.toml for meeting.Yearly, the default
// period.
const yearlyKeyword meeting.Period = "year"

func readMeetingSettings(t tomlTable) meeting.Settings {
	f := meeting.Settings{Member: t.readText("member"), Called: t.readText("called")}
	t.readBool("persons", &f.Persons)
	t.readBool("absent-unnamed", &f.AbsentUnnamed)
	readChoice(t, "every", append([]meeting.Period{yearlyKeyword}, meeting.Periods()[1:]...), &f.Every)
	if f.Every == yearlyKeyword {
		f.Every = meeting.Yearly
	}
	return f
}

// readWeighting reads how a meeting type weights its votes.
func readWeighting(t tomlTable) (w meeting.Weighting) {
	readChoice(t, "votes", meeting.VoteWeightUnits()[1:], &w.Measure)
	readChoice(t, "rounding", meeting.Roundings()[1:], &w.Rounding)
	t.readBool("quorum-in-votes", &w.QuorumInVotes)
	if w.Measure == meeting.OneVoteEach && w != (meeting.Weighting{}) {
		t.reportKeyError("votes", ErrMissing, lang.Text{
			"còn thiếu, trong khi đã có “rounding” hoặc “quorum-in-votes”. Hãy thêm mục này",
			"is missing, but “rounding” and “quorum-in-votes” need it. Add it",
		})
	}
	return w
}

func readElection(t tomlTable, rules []meeting.NamedRule) meeting.Ballot {
	t.rejectUnknownKeys("name", "places", "office", "rule", "shared")
	t.requireKeys("name")
	b := meeting.Ballot{Name: t.readTextWithPlaceholders("name", meeting.Placeholders()), Seats: 1}
	if t.hasKey("places") {
		b.Seats = t.readInt("places", 0, maxSeats)
	}
	readChoice(t, "office", offices, &b.Office)
	t.readBool("shared", &b.Shared)
	if b.Office == meeting.HeadOffice && b.Seats != 1 {
		t.reportKeyError("places", ErrRange,
			lang.Text{
				"phải là 1, vì chỉ có một người đứng đầu",
				"must be 1, because only one person can head the organisation",
			})
	}
	b.Rule = readNamedRule(t, "rule", rules)
	return b
}

// readNamedRule returns the voting rule that a key names, from the given rules or the
// standard ones. It returns the zero NamedRule if the key is missing or the rule unknown.
func readNamedRule(t tomlTable, key string, rules []meeting.NamedRule) meeting.NamedRule {
	ruleName := t.readText(key)
	if ruleName == "" {
		return meeting.NamedRule{}
	}
	rule, known := meeting.FindRule(ruleName, rules)
	if !known {
		t.reportKeyError(key, ErrChoice, lang.Text{
			"ghi thể lệ “%s” không có trong %s. Hãy sửa lại tên thể lệ",
			"refers to the rule “%s”, which is not in %s. Correct the name",
		}, ruleName, RulesFile)
	}
	return rule
}

// readMotionRule returns the rule that a meeting type names for its motions, or the
// zero NamedRule if it names none.
func readMotionRule(t tomlTable, rules []meeting.NamedRule) meeting.NamedRule {
	rule := readNamedRule(t, "motions", rules)
	if rule.Name != "" && rule.AsShowOfHandsRule().ValidateAsMotionRule() != nil {
		t.reportKeyError("motions", ErrChoice, lang.Text{
			"ghi thể lệ “%s”, vốn cần phiếu bầu hoặc ứng viên. Hãy chọn thể lệ dùng được khi giơ tay",
			"refers to the rule “%s”, which needs ballot papers or candidates. Choose one for a show of hands",
		}, rule.Name)
	}
	return rule
}

// offices lists the offices that an election can fill.
var offices = []meeting.Office{meeting.HeadOffice, meeting.DeputyOffice}

func readAgendaItem(t tomlTable) meeting.NewItem {
	t.rejectUnknownKeys("name", "part", "who", "minutes")
	t.requireKeys("name", "part")
	it := meeting.NewItem{
		Name:    t.readTextWithPlaceholders("name", meeting.Placeholders()),
		Who:     t.readTextWithPlaceholders("who", meeting.Placeholders()),
		Minutes: t.readInt("minutes", 0, meeting.MaxMinutes),
	}
	readChoice(t, "part", meeting.ItemTypes(), &it.Type)
	return it
}
