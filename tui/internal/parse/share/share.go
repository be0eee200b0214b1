// Package share reads a share of the votes, such as "two-thirds of the votes cast".
//
// Its tests are in tui/internal/story/boxes, which types shares in the real fields.
package share

import (
	"errors"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// The errors of [Parse].
var (
	ErrNone     = errors.New("no share")
	ErrBareHalf = errors.New("a half may mean at least half, or more than half")
)

// atLeast is the spelling that quorumSpelling gives to every way of saying "at least".
const atLeast = " at least "

// quorumSpelling converts the words of a majority to those that [meeting.ParseQuorum] knows.
var quorumSpelling = strings.NewReplacer(">=", atLeast, "≥", atLeast, " từ ", atLeast, " tu ", atLeast,
	"ít nhất", atLeast, "it nhat", atLeast, "simple majority", "majority", "phan tu", "/4")

// Parse stores the share at the start of s in r. It accepts any share that a quorum may have. A share
// means at least that much, unless it follows ">" or "more than". total is the [NameOfTotal] in the
// words after the share.
func Parse(s string, r *tally.Rule) (total string, err error) {
	s = quorumSpelling.Replace(" " + strings.ToLower(s))
	words := strings.Fields(s)
	for i := range words { // take the fewest words, since a quorum ignores "of the members"
		q, ok := meeting.ParseQuorum(strings.Join(words[:i+1], " "))
		switch {
		case !ok || q.Least > 0:
			continue
		case IsHalf(q.Share) && !q.Over && !strings.Contains(s, atLeast):
			return "", ErrBareHalf
		}
		r.Threshold, r.Strict = q.Share, q.Over || q.Share.Num == 0
		return NameOfTotal(strings.Join(words[i+1:], " ")), nil
	}
	return "", ErrNone
}

// IsHalf reports whether f equals 1/2.
func IsHalf(f tally.Fraction) bool { return 2*f.Num == f.Den }

// NameOfTotal returns [name.Search] of s without the words that only join a share to its total. It returns
// "votes cast" for "of the votes cast", and "" for "trở lên".
func NameOfTotal(s string) string {
	s = " " + name.Search(s) + " "
	for _, word := range []string{"of", "the", "at least", "majority", "in favour", "tong so", "tro len"} {
		s = strings.ReplaceAll(s, " "+word+" ", " ")
	}
	return strings.TrimSpace(s)
}

// totalEndings lists the words that end the name of each total, as [NameOfTotal] gives them.
var totalEndings = map[tally.Base][]string{
	tally.Members:  {"voting members", "membership", "chinh thuc", "trieu tap"},
	tally.Present:  {"present", "attending", "in attendance", "co mat", "du hop", "tham du"},
	tally.Voters:   {"voting", "bieu quyet", "bo phieu", "tham gia bieu quyet", "tham gia bo phieu"},
	tally.Cast:     {"cast", "present and voting"},
	tally.Valid:    {"valid votes", "valid papers", "hop le"},
	tally.Returned: {"returned", "thu ve"},
	tally.Issued:   {"issued", "phat ra"},
}

// totalNouns removes the words before an ending that a quorum does not know.
var totalNouns = strings.NewReplacer(" those ", " ", " all ", " ", " votes ", " ", " papers ", " ", " phieu ", " ",
	" delegates ", " ", " directors ", " ", " doan vien ", " ", " dang vien ", " ", " xa vien ", " ")

// BaseNamed returns the base that total, a result of [NameOfTotal], names. It reads "co mat" and "those
// present" alike. It returns "" if any word is unknown.
func BaseNamed(total string) tally.Base {
	for base, endings := range totalEndings {
		for _, ending := range endings {
			noun, found := strings.CutSuffix(" "+total, " "+ending)
			if found && isMembers(totalNouns.Replace(noun+" ")) {
				return base
			}
		}
	}
	if isMembers(total) {
		return tally.Members
	}
	return ""
}

// isMembers reports whether words say no more than "of the members".
func isMembers(words string) bool {
	q, ok := meeting.ParseQuorum("1/2 " + words)
	return ok && q.Least == 0
}
