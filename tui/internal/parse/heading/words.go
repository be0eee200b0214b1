// Package heading reads what a heading of the agenda says about its votes: the share that they need, and
// whether an award has a limit.
//
// No list of words tells "(cần 2/3)" from a plan's target, "(cần đạt 95%)". The package therefore finds
// too much, and the screens ask the secretary whenever a finding matters.
package heading

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/name"
)

// A wordSet holds words in the form that [name.Search] returns, separated by spaces.
type wordSet string

func (s wordSet) has(word string) bool { return strings.Contains(" "+string(s)+" ", " "+word+" ") }

// The words from which the statement of a majority is made.
const (
	voteWords    wordSet = "vote votes voting majority supermajority pass passage carry threshold ballots phieu"
	assentWords  wordSet = "favour favor approval approve adopt adoption agree"
	needWords    wordSet = "required requires requiring needed needs needing necessary must can phai"
	floorWords   wordSet = "least more over minimum nhat thieu tren hon len"
	presentWords wordSet = "present attending attendance"
	memberWords  wordSet = "members membership directors trustees owners delegates councillors board"
	otherWords   wordSet = "half third thirds quarter quarters fourth fourths fifth fifths tenths " +
		"one two three four nine mot hai ba bon tu nam phan nua " +
		"a an the of all those and in at than or not less is are be have simple " +
		"super absolute cast valid entire full total affirmative yes shares " +
		"it toi qua tro khong duoi dat duoc co tong so ty ti le hop cac cua"

	// These words may lead to a statement within a clause, as in "by a 2/3 vote", or follow one.
	leadWords wordSet = "by with theo voi"
	tailWords wordSet = "to for under per as theo de moi thi"

	// A statement that ends with one of these words breaks off before its total, as "75% of the" does.
	totalLeadWords wordSet = "of the all those entire full total so cac"

	// A lone fraction after one of these words is a day and a month, or the name of a class.
	dateWords wordSet = "ngay hom dip lop meeting dated"
)

// headingSpelling replaces each phrase about voting with a standard keyword, and rewrites each
// share in a form that package share accepts.
var headingSpelling = strings.NewReplacer(
	"to pass", "pass", "to carry", "pass", "to approve", "pass", "to adopt", "pass",
	"present and voting", "votes cast", "unanimously", "100%", "unanimous", "100%",
	"voting rights", "rights", "voting power", "power",
	"thông qua", "pass", "yêu cầu", "required",
	"tán thành", "favour", "đồng ý", "favour", "nhất trí", "favour", "biểu quyết", "vote", "đa số", "majority",
	"có mặt", "present", "dự họp", "present", "tham dự", "present",
	"thành viên", "members", "hội viên", "members", "ủy viên", "members", "uỷ viên", "members",
	"đoàn viên", "members", "đảng viên", "members", "đại biểu", "members", "cổ đông", "members",
	"not required", "waived", "not needed", "waived", "không cần", "waived",
	"đơn vị", "members", "chính thức", "full", "triệu tập", "full",
	" per cent", "%", " percent", "%", " phần trăm", "%", " %", "%", "⅔", "2/3", "¾", "3/4", "/3rds", "/3", "/3rd", "/3",
	"/4ths", "/4", "66.7%", "2/3", "66.67%", "2/3", "66,7%", "2/3", "66,67%", "2/3", "66.6%", "2/3", "66.66%", "2/3",
	"quá bán", "quá nửa", "“", "", "”", "", `"`, "",
)

// clauseBreaks marks the ends of the clauses of a heading.
var clauseBreaks = strings.NewReplacer(
	"(", "|", ")", "|", "[", "|", "]", "|", ":", "|", ";", "|", ", ", "|", ". ", "|", " - ", "|", "–", "|", "—", "|",
)

// clausesOf returns the clauses of s in the standard spelling.
func clausesOf(s string) []string {
	s = headingSpelling.Replace(strings.ToLower(strings.TrimRight(name.Normalize(s), ".?!* ")))
	return strings.Split(clauseBreaks.Replace(s), "|")
}

// A statement is a run of words about voting within a clause.
type statement struct {
	words  []string
	before string // the word that precedes them, as [name.Search] returns it; empty if they start the clause
	after  string // likewise, the word that follows them

	followsDateWord bool // one of the dateWords comes earlier in the clause
}

// statementsIn returns the statements of one clause.
func statementsIn(clause string) (found []statement) {
	words := strings.Fields(clause)
	hasDateWord, searched := false, 0 // among words[:searched]
	for start := 0; start < len(words); start++ {
		end := start
		for end < len(words) && isAboutVoting(words[end]) {
			end++
		}
		if end == start {
			continue
		}

		s := statement{words: words[start:end]}
		hasDateWord = hasDateWord || statement{words: words[searched:start]}.has(dateWords)
		s.followsDateWord, searched = hasDateWord, start
		if start > 0 {
			s.before = name.Search(words[start-1])
		}
		if end < len(words) {
			s.after = name.Search(words[end])
		}
		found, start = append(found, s), end
	}
	return found
}

// isAboutVoting reports whether word is a figure, a sign, or one of the words that state a majority.
func isAboutVoting(word string) bool {
	const known = voteWords + " " + assentWords + " " + needWords + " " + floorWords + " " + presentWords + " " +
		memberWords + " " + otherWords
	return !slices.ContainsFunc(strings.Fields(name.Search(word)), func(part string) bool {
		return !known.has(part) && strings.ContainsFunc(part, unicode.IsLetter)
	})
}

func (s statement) String() string { return strings.Join(s.words, " ") }

func (s statement) has(set wordSet) bool {
	return slices.ContainsFunc(strings.Fields(name.Search(s.String())), set.has)
}

func (s statement) isPercentage() bool { return strings.Contains(s.String(), "%") }

// isDate reports whether s is a day and a month, as in "nhân dịp Quốc khánh 2/9" and "the meeting of 3/4".
func (s statement) isDate() bool {
	words := s.words
	if words[0] == "of" && len(words) > 1 {
		words = words[1:]
	}

	isFraction := strings.Contains(words[0], "/") && !s.has(voteWords+" "+memberWords+" "+needWords)
	return isFraction && (s.followsDateWord || s.before == "on")
}
