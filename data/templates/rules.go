package templates

import (
	"encoding/json"
	"errors"
	"io"

	"thuky/data/ballots"
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// RulesFile is the name of the file of voting rules, in the database's folder.
const RulesFile = "rules.toml"

// maxSeats is the limit in a rules file on the number of seats to fill, and on
// the number of names that a voter may mark.
const maxSeats = 9999

// ruleKeys lists the keys of a rule, in the order in which the default file has
// them.
var ruleKeys = []string{
	"name", "year", "source", "method", "base", "threshold", "strict", "quota", "marks", "blank", "both", "strike",
	"weighted", "paper", "options", "sealed", "recuse", "ties", "nobody", "ceiling", "ceiling-source", "outdated",
}

// Rules parses a file of voting rules. The file must have at least one, and
// every returned rule can be used in a vote. Omitted keys take their values
// from [tally.Default], except that marks defaults to the quota. The keys
// threshold and strict must be given together.
//
// An error in the content wraps [ErrInput], and gives path and the line number.
func Rules(path string, src io.Reader) ([]meeting.NamedRule, error) {
	return parseTableArray(path, src, "rule", "name", readRule)
}

func readRule(t tomlTable) meeting.NamedRule {
	t.rejectUnknownKeys(ruleKeys...)
	t.requireKeys("name", "method", "base")
	if t.hasKey("threshold") != t.hasKey("strict") {
		t.reportKeyError("threshold", ErrMissing, lang.Text{
			"phải đi kèm “strict”. Hãy ghi strict = true nếu phải vượt tỷ lệ này, " +
				"strict = false nếu chỉ cần đạt",
			"must be set together with “strict”. " +
				"Use strict = true for more than the threshold, or strict = false for at least the threshold",
		})
	}

	p := meeting.NamedRule{
		Name: t.readText("name"), Rule: meeting.Rule{Rule: tally.Default(""), Source: t.readText("source")},
	}
	if t.hasKey("year") {
		p.Year = t.readInt("year", 1900, 9999)
	}

	r := &p.Rule
	readChoice(t, "method", meeting.Methods(), &r.Method)
	readChoice(t, "base", tally.Bases(), &r.Base)
	t.readFraction("threshold", &r.Threshold)
	t.readBool("strict", &r.Strict)
	r.Quota = t.readInt("quota", 0, maxSeats)
	readPaperType(t, &r.Rule)
	if ballot.DefinitionOf(r.Rule).ShowsQuestionInRuleForm(ballot.AskMarkLimit) {
		r.Marks = r.Quota
	}
	if t.hasKey("marks") {
		r.Marks = t.readInt("marks", 0, maxSeats)
	}

	readChoice(t, "blank", []tally.Blank{tally.BlankValid, tally.BlankInvalid}, &r.Blank)
	readChoice(t, "both", []tally.Both{tally.BothPaper, tally.BothName}, &r.Both)
	t.readBool("strike", &r.Strike)
	t.readBool("weighted", &r.Weighted)
	t.readBool("sealed", &r.Sealed)
	t.readBool("recuse", &r.Recuse)
	r.Ties = readChoices(t, "ties", meeting.Ways())
	readChoice(t, "nobody", meeting.Nobodies(), &r.Nobody)

	t.readFraction("ceiling", &p.Ceiling.Share)
	p.Ceiling.Source = t.readText("ceiling-source")
	if p.Ceiling.Source != "" && !t.hasKey("ceiling") {
		t.reportKeyError("ceiling", ErrMissing, lang.Text{
			"còn thiếu, trong khi đã có “ceiling-source”. Hãy thêm mục này hoặc bỏ “ceiling-source”",
			"is missing, but “ceiling-source” needs it. Add it or remove “ceiling-source”",
		})
	}
	readChoice(t, "outdated", meeting.Outdatings(), &p.Outdated)

	if field, err := r.Fault(); err != nil {
		message := ruleConflicts[field]
		if sentence, ok := lang.Sentence(err); ok && field == "options" {
			t.reportError(t.lineOf(field), &lang.Error{Kind: ErrRule, Text: sentence})
		}
		if ruleErr, ok := errors.AsType[*tally.RuleError](err); ok {
			message = ballots.RuleWords(ruleErr)
		}
		t.reportKeyError(field, ErrRule, message)
	}
	return p
}

// readPaperType sets the type of ballot paper in r, and that type's options. The
// type itself checks the options later.
func readPaperType(t tomlTable, r *tally.Rule) {
	var papers []tally.PaperType
	for _, d := range ballot.Definitions() {
		if d.Paper != "" {
			papers = append(papers, d.Paper)
		}
	}
	readChoice(t, "paper", papers, &r.Paper)
	wanted := lang.Text{"một bảng, như { levels = [\"A\", \"B\"] }", "a table, such as { levels = [\"A\", \"B\"] }"}
	options, ok := typedValue[map[string]any](t, "options", wanted)
	if !ok {
		return
	}
	encoded, err := json.Marshal(options)
	if err != nil || r.Options.UnmarshalJSON([]byte(name.Normalize(string(encoded)))) != nil {
		t.reportKeyError("options", ErrForm, lang.Text{"phải là %s", "must be %s"}, wanted)
	}
}

// ruleConflicts has the message for each key whose value is valid alone, but
// conflicts with the rest of the rule.
var ruleConflicts = map[string]lang.Text{
	"method": {
		"không hợp với loại phiếu ở mục “paper”. Hãy đặt method = \"secret-papers\"",
		"does not suit the type of ballot paper in “paper”. Set method = \"secret-papers\"",
	},
	"recuse": {
		"chỉ dùng được khi method là hands hoặc roll-call. Hãy đặt recuse = false",
		"applies only to the methods hands and roll-call. Set recuse = false",
	},
	"nobody": {
		"không dùng được khi method là consensus. Hãy bỏ mục này", "does not apply to the method consensus. Remove it",
	},
	"strike": {
		"không dùng được cùng với “nobody”. Hãy bỏ một trong hai mục",
		"cannot be used with “nobody”. Remove one of them",
	},
	"sealed": {
		"chỉ dùng được khi bỏ phiếu kín. Hãy đặt sealed = false", "applies only to secret ballots. Set sealed = false",
	},
	"base": {
		"không thể là issued, vì cách biểu quyết này không phát phiếu. Hãy chọn members, present hay voters",
		"cannot be issued, because this method has no ballot papers. Use members, present or voters",
	},
}
