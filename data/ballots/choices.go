package ballots

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// maxChoices limits the different answers to a question. A question with more
// is surely answered in free text.
const maxChoices = 200

// noCandidate stands for the index of a choice that is an abstention.
const noCandidate = -1

// An answer is one response to the only question of an online form.
type answer struct {
	line     int
	serial   string
	text     string
	hasLines bool // the cell had several lines
}

// containsCandidateNames reports whether a response in an online form seems to
// name candidates, as in a single-choice or checkbox question. Any text that is
// not a ballot mark, such as a vote for or against, is assumed to be names.
func (a answer) containsCandidateNames() bool {
	_, isMark := parseMark(a.text)
	return !isMark
}

// isForOrAgainst reports whether the answer is a vote for or against.
func (a answer) isForOrAgainst() bool { return !a.containsCandidateNames() && !isAbstention(a.text) }

// isAbstention reports whether an answer is empty or says "Abstain".
func isAbstention(text string) bool {
	m, ok := parseMark(text)
	return ok && m == tally.None
}

// countOnlineFormAnswers counts the answers to an online form that has one
// question. The answers must be either all votes for or against, or all choices
// of candidates. For choices, it starts a new count whose candidates are the
// names in the answers, in order of appearance.
func (r *ballotReader) countOnlineFormAnswers() error {
	choice := slices.IndexFunc(r.answers, answer.containsCandidateNames)
	vote := slices.IndexFunc(r.answers, answer.isForOrAgainst)
	if choice >= 0 && vote >= 0 {
		return r.errorAt(r.answers[choice].line, r.columns[0], lang.Text{
			"%q là một lựa chọn, còn %q ở dòng %d là đồng ý hoặc không đồng ý. Hãy sửa để các câu trả lời cùng một loại",
			"%q is a choice, but %q on line %d is a vote for or against. Reword the answers so that all are of one type",
		}, excerpt(r.answers[choice].text), r.answers[vote].text, r.answers[vote].line)
	}

	if choice < 0 {
		for _, a := range r.answers {
			if err := r.count.add(tally.Paper{Serial: a.serial}, []string{a.text}); err != nil {
				return err
			}
		}
		return nil
	}

	names, chosen, err := r.readChosenCandidates(r.vote.rule.Quota)
	if err != nil {
		return err
	}
	r.count, err = startOrdinaryCount(r.vote, header{names: names, isForm: true})
	if _, _, hasTwins := findTwins(names); hasTwins || err != nil {
		return r.errorAt(r.answers[0].line, r.columns[0], lang.Text{
			"một tên được viết theo nhiều cách trong cột này. Hãy viết thống nhất",
			"a name is spelt in more than one way in this column. Use one spelling",
		})
	}

	cells := make([]string, len(names))
	for i, a := range r.answers {
		clear(cells)
		for _, candidate := range chosen[i] {
			cells[candidate] = tally.Agree.String()
		}
		if err := r.count.add(tally.Paper{Serial: a.serial}, cells); err != nil {
			return err
		}
	}
	return nil
}

// readChosenCandidates parses the answers to an online form in which voters
// choose candidates. names lists each candidate found, once. chosen[i] lists
// the candidates chosen in answer i, as indexes into names. An answer of
// "Abstain" chooses nobody.
func (r *ballotReader) readChosenCandidates(seats int) (names []string, chosen [][]int, err error) {
	separator, err := r.detectNameSeparator(seats)
	if err != nil {
		return nil, nil, err
	}

	indexes := map[string]int{}
	chosen = make([][]int, len(r.answers))
	for i, a := range r.answers {
		for choice := range strings.SplitSeq(a.text, separator) {
			choice = name.Normalize(choice)
			if isAbstention(choice) {
				continue
			}

			key := name.Fold(choice)
			switch _, known := indexes[key]; {
			case known:
			case classifyOption(choice) == abstentionOption:
				indexes[key] = noCandidate
			default:
				indexes[key], names = len(names), append(names, choice)
			}
			if indexes[key] == noCandidate {
				continue
			}

			if len(names) > maxChoices {
				return nil, nil, r.errorAt(a.line, r.columns[0], lang.Text{
					"câu hỏi có hơn %d câu trả lời khác nhau. Chỉ kiểm được câu hỏi có sẵn lựa chọn",
					"the question has more than %d different answers. Only a question with fixed choices can be counted",
				}, maxChoices)
			}
			chosen[i] = append(chosen[i], indexes[key])
		}
	}

	if len(names) == 0 {
		return nil, nil, r.errorAt(r.answers[0].line, r.columns[0], lang.Text{
			"không câu trả lời nào ghi tên ứng viên. Hãy kiểm tra cột này",
			"no answer names a candidate. Check this column",
		})
	}
	return names, chosen, r.checkSingleNames(names, chosen)
}

// detectNameSeparator returns the text that separates the names in an online
// form's answers, as in "Ann;Ben" or "Ann, Ben". It returns an error if it
// cannot tell.
//
// Downloaded answers use a semicolon. Google Sheets uses a comma, but a name
// may contain a comma too. So "Ann, Ben" counts as two names only if another
// voter answered just "Ann" or just "Ben".
//
// If there is only one seat, both must occur as whole answers. That is because
// "Approve, with changes" may be a single choice, offered beside "Approve".
func (r *ballotReader) detectNameSeparator(seats int) (string, error) {
	const semicolon, comma = ";", ", "
	if slices.ContainsFunc(r.answers, func(a answer) bool { return strings.Contains(a.text, semicolon) }) {
		return semicolon, nil
	}

	seenIn, doubtfulLine, separator := map[string]string{}, 0, semicolon
	for _, a := range r.answers {
		seenIn[a.text] = a.text
	}

	for _, a := range r.answers {
		for part := range strings.SplitSeq(a.text, comma) {
			switch other, seen := seenIn[part]; {
			case !seen:
				seenIn[part] = a.text
			case other == a.text:
			case other == part && seats == 1 && !eachPartIsAlsoAnAnswer(strings.Split(a.text, comma), seenIn):
				return "", r.errorAt(a.line, r.columns[0], doubtfulCommaText)
			case other == part && seats == 1:
				separator = comma
			case other == part:
				return comma, nil
			default:
				doubtfulLine = a.line
			}
		}
	}

	if doubtfulLine > 0 && seats != 1 {
		return "", r.errorAt(doubtfulLine, r.columns[0], doubtfulCommaText)
	}
	return separator, nil
}

// eachPartIsAlsoAnAnswer reports whether each of answerParts is some voter's
// whole answer to an online form. For example, the answer "Ann, Ben" has the
// parts "Ann" and "Ben". The result is true if one voter answered just "Ann"
// and another just "Ben".
//
// answerContaining maps each part to an answer that contains it. A whole answer
// must map to itself, as in "Ann": "Ann".
func eachPartIsAlsoAnAnswer(answerParts []string, answerContaining map[string]string) bool {
	return !slices.ContainsFunc(answerParts, func(part string) bool { return answerContaining[part] != part })
}

var doubtfulCommaText = lang.Text{
	"không rõ dấu phẩy ngăn cách các tên hay là một phần của tên. Hãy ghi dấu ; sau mỗi tên",
	"the comma may separate names or be part of one. Put a semicolon after each name",
}
