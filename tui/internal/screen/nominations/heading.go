package nominations

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// This file finds the majority in a heading of the agenda, such as "Bylaws (two-thirds vote required)".
// A share counts only among words about voting, so "ngày 2/3" and "a half share of the field" are none.

// A wordSet holds words in the form that [name.Search] returns, separated by spaces.
type wordSet string

func (s wordSet) has(word string) bool { return strings.Contains(" "+string(s)+" ", " "+word+" ") }

// The words from which the statement of a majority is made.
const (
	voteWords wordSet = "vote votes voting majority supermajority favour favor pass passage carry threshold " +
		"approval approve adopt adoption agree ballots phieu"
	needWords    wordSet = "required requires requiring needed needs needing necessary must can phai"
	presentWords wordSet = "present attending attendance"
	memberWords  wordSet = "members membership directors trustees owners delegates councillors board"
	shareWords   wordSet = "half third thirds quarter quarters fourth fourths fifth fifths tenths " +
		"one two three four nine mot hai ba bon tu nam phan nua ban"
	otherWords wordSet = "a an the of all those and in at least more than over or not less is are be have simple " +
		"super absolute minimum cast valid entire full total affirmative yes shares " +
		"it nhat toi thieu tren qua hon tro len khong duoi dat duoc co tong so ty ti le hop cac cua"

	// A percentage without any of these words may be the result of a survey, as in "80% in favour".
	ruleWords wordSet = "vote votes voting majority supermajority pass passage carry threshold ballots phieu " +
		"least more over minimum nhat thieu tren hon len"

	// These words may lead to a statement within a clause, as in "by a 2/3 vote", or follow one.
	leadWords wordSet = "by with theo voi"
	tailWords wordSet = "to for under per as theo de moi thi"
)

// headingSpelling replaces each phrase about voting with a standard keyword, and rewrites each
// share in a form that [parseMajority] accepts.
var headingSpelling = strings.NewReplacer(
	"to pass", "pass", "to carry", "pass", "to approve", "pass", "to adopt", "pass",
	"present and voting", "votes cast", "unanimous", "100%", "thông qua", "pass", "yêu cầu", "required",
	"tán thành", "favour", "đồng ý", "favour", "nhất trí", "favour", "biểu quyết", "vote", "đa số", "majority",
	"có mặt", "present", "dự họp", "present", "tham dự", "present",
	"thành viên", "members", "hội viên", "members", "ủy viên", "members", "uỷ viên", "members",
	"đoàn viên", "members", "đảng viên", "members", "đại biểu", "members", "cổ đông", "members",
	"túc số", "quorum", "tư cách đại biểu", "quorum", "điểm danh", "quorum", "credentials", "quorum",
	"not required", "waived", "not needed", "waived", "không cần", "waived",
	"đơn vị", "members", "chính thức", "full", "triệu tập", "full",
	" per cent", "%", " percent", "%", " phần trăm", "%", "⅔", "2/3", "¾", "3/4", "/3rds", "/3", "/3rd", "/3",
	"/4ths", "/4", "66.7%", "2/3", "66.67%", "2/3", "66,7%", "2/3", "66,67%", "2/3",
)

// clauseBreaks marks the ends of the clauses of a heading.
var clauseBreaks = strings.NewReplacer(
	"(", "|", ")", "|", "[", "|", "]", "|", ":", "|", ";", "|", ", ", "|", ". ", "|", " - ", "|", "–", "|", "—", "|",
)

// ReadMajority returns the majority that an agenda item states, or the zero Majority. heading
// includes the item's name and its presenter, because the presenter may really be the end of the
// name. lines are the lines below the heading. A line counts only if it starts with the majority,
// because other lines may quote the rule that is being proposed.
func ReadMajority(l meeting.Language, heading string, lines []string) Majority {
	for clause := range strings.SplitSeq(clauseBreaks.Replace(respell(heading)), "|") {
		if strings.HasSuffix(strings.TrimSpace(clause), "quorum") { // "Quorum (two-thirds of members)"
			break
		}
		if x := majorityInClause(strings.Fields(clause), true); x.IsStated() {
			return x
		}
	}
	for _, line := range lines {
		words := strings.Fields(strings.ReplaceAll(clauseBreaks.Replace(respell(line)), "|", " "))
		if x := majorityInClause(words, false); x.IsStated() {
			return x
		}
	}

	if l == meeting.Britain && strings.Contains(name.Search(heading), "special resolution") {
		return specialResolution()
	}
	return Majority{}
}

func respell(s string) string {
	return headingSpelling.Replace(strings.ToLower(strings.TrimRight(name.Normalize(s), ". ")))
}

// majorityInClause returns the majority that the words of one clause state. If mayFollowWords is false,
// the statement must start the clause.
func majorityInClause(words []string, mayFollowWords bool) Majority {
	for start := 0; start < len(words); start++ {
		end := start
		for end < len(words) && isAboutVoting(words[end]) {
			end++
		}

		s := statement{words: words[start:end]}
		if start > 0 {
			s.before = name.Search(words[start-1])
		}
		if end < len(words) {
			s.after = name.Search(words[end])
		}

		isStated := s.majority().IsStated()
		if isStated && s.endsWell() && s.isAboutMajority() {
			return s.majority()
		}
		if !mayFollowWords || (isStated && s.has(voteWords)) { // "Replace the 2/3 vote with a simple majority"
			break
		}
		start = end
	}
	return Majority{}
}

// isAboutVoting reports whether word is a figure, a sign, or one of the words that state a majority.
func isAboutVoting(word string) bool {
	sets := []wordSet{voteWords, needWords, presentWords, memberWords, shareWords, otherWords}
	return !slices.ContainsFunc(strings.Fields(name.Search(word)), func(part string) bool {
		isKnown := slices.ContainsFunc(sets, func(s wordSet) bool { return s.has(part) })
		return !isKnown && strings.ContainsFunc(part, unicode.IsLetter)
	})
}

// A statement is a run of words about voting within a clause.
type statement struct {
	words  []string
	before string // the word that precedes them, as [name.Search] returns it; empty if they start the clause
	after  string // likewise, the word that follows them
}

// endsWell reports whether the words after s leave its meaning as it is.
func (s statement) endsWell() bool {
	if s.after == "" || s.after == "waived" {
		return s.after == ""
	}
	return s.has(voteWords) && (tailWords.has(s.after) || (s.after == "by" && s.has(needWords)))
}

func (s statement) String() string { return strings.Join(s.words, " ") }

func (s statement) has(set wordSet) bool {
	return slices.ContainsFunc(strings.Fields(name.Search(s.String())), set.has)
}

// isAboutMajority reports whether the share in s is one of votes, and not a date or an amount.
func (s statement) isAboutMajority() bool {
	isPercentage := strings.Contains(s.String(), "%")
	isOfMembers := !isPercentage && (s.has(memberWords) || s.has(presentWords)) // not "95% of members present"
	switch {
	case s.before == "waived", s.before == "rule" && s.words[0] == "requiring":
		return false
	case isPercentage && !s.has(needWords) && !s.has(ruleWords):
		return false
	case s.before == "": // "(2/3 vote)", "(75% needed)", "(two-thirds)", but not "(2/3)"
		isInWords := !isPercentage && s.has(shareWords)
		return s.has(voteWords) || s.has(needWords) || isOfMembers || isInWords
	case s.has(needWords): // "Sale requires two-thirds", but not "Roof needs 60%"
		return s.has(voteWords) || !isPercentage
	}
	return leadWords.has(s.before) && (s.has(voteWords) || isOfMembers) // not "Cut dues by two-thirds"
}

// majority returns the highest share in s with its total, because "majority" alone means over half.
// It returns the zero Majority if there is no share that by-laws would ask for.
func (s statement) majority() (x Majority) {
	const voters = 3000 // enough to tell "two-thirds" from "more than two-thirds"
	for i := range s.words {
		var r tally.Rule
		_, err := parseMajority(strings.Join(s.words[i:], " "), &r)
		isUsual := 2*r.Threshold.Num >= r.Threshold.Den && (r.Threshold.Den <= 10 || r.Threshold.Den == 100)
		isPossible := err == nil && isUsual && r.Needed(voters) <= voters
		if isPossible && (!x.IsStated() || r.Needed(voters) > x.share.Needed(voters)) {
			x.share = r
		}
	}

	switch {
	case !x.IsStated():
	case s.has("cast voting"):
		x.share.Base = tally.Cast
	case s.has(presentWords):
		x.share.Base = tally.Present
	case s.has(memberWords):
		x.share.Base = tally.Members
	}
	return x
}
