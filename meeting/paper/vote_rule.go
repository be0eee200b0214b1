package paper

import (
	"fmt"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// baseWords says what a share is a share of.
var baseWords = map[tally.Base]lang.Text{
	tally.Members:  {"đơn vị thành viên", "member(s)"},
	tally.Present:  {"đơn vị có mặt", "member(s) present"},
	tally.Voters:   {"đơn vị tham gia bỏ phiếu", "member(s) voting"},
	tally.Issued:   {"phiếu phát ra", "paper(s) issued"},
	tally.Returned: {"phiếu thu về", "paper(s) returned"},
	tally.Valid:    {"phiếu hợp lệ", "valid paper(s)"},
	tally.Marked:   {"phiếu có đánh dấu", "paper(s) with a mark"},
	tally.Cast:     {"phiếu bày tỏ ý kiến", "vote(s) cast"},
}

// answering are the members in an open vote, where there are no papers.
var answering = lang.Text{"đơn vị tham gia biểu quyết", "member(s) voting"}

// openBaseWords says it of an open vote.
var openBaseWords = map[tally.Base]lang.Text{
	tally.Members:  baseWords[tally.Members],
	tally.Present:  baseWords[tally.Present],
	tally.Voters:   answering,
	tally.Issued:   answering,
	tally.Returned: answering,
	tally.Valid:    answering,
	tally.Marked:   answering,
	tally.Cast:     {"ý kiến đồng ý và không đồng ý", "vote(s) cast"},
}

// Figures writes the counts in a sentence: as papers do ("04"), or bare (strconv.Itoa), where bare ones stand beside it.
type Figures func(n int) string

// RuleWords says a rule of votes counted so in one sentence without a full stop.
func RuleWords(l lang.Speaker, m meeting.Method, r tally.Rule, write Figures) string {
	if l.Speaks() == lang.English && r.Threshold.Num == 0 && r.Quota > 0 {
		if r.Quota == 1 {
			return l.T(lang.Text{"nhiều đồng ý nhất", "the most votes in favour"})
		}
		return l.T(lang.Text{"nhiều đồng ý nhất, không quá %s tên", "the most votes in favour, for %s places"},
			write(r.Quota))
	}
	s := l.T(lang.Text{"đạt %s", "%s in favour"}, portion(l, r.Threshold, r.Strict, basesOf(m)[r.Base], write))
	if r.Threshold.Num == 0 {
		s = l.T(lang.Text{"đạt ít nhất %s, không tính theo tỷ lệ", "at least %s in favour, whatever the share"},
			write(1))
	}
	if r.Quota > 0 {
		s += l.T(lang.Text{
			"; lấy không quá %s theo thứ tự %s từ cao xuống thấp", "; %s place(s), filled in order of %s",
		},
			write(r.Quota), agreements(m))
	}
	return s
}

// portion says what share of all there are is needed.
func portion(l lang.Speaker, f tally.Fraction, strict bool, of lang.Text, write Figures) string {
	switch {
	case f.Num == 0:
		return l.T(lang.Text{"ít nhất %s, không tính theo tỷ lệ", "at least %s"}, write(1))
	case strict:
		return l.T(lang.Text{"trên %s tổng số %s", "more than %s of the %s"}, share(f), of)
	case f.Num == f.Den:
		return l.T(lang.Text{"100%% tổng số %s", "all of the %s"}, of)
	}
	return l.T(lang.Text{"từ %s tổng số %s trở lên", "at least %s of the %s"}, share(f), of)
}

// MarkWords says in one sentence without a full stop how a ballot paper is marked and what makes it invalid.
func MarkWords(l lang.Speaker, r tally.Rule, write Figures) string {
	var parts []string
	say := func(t lang.Text, args ...any) { parts = append(parts, l.T(t, args...)) }
	if r.Strike {
		say(lang.Text{"tên không bị gạch tính là đồng ý", "a name that is not struck out counts as a vote for it"})
		if r.Marks > 0 {
			say(lang.Text{"mỗi phiếu để lại không quá %s tên", "at most %s name(s) left on a paper"}, write(r.Marks))
		}
		return list(parts)
	}
	if r.Marks > 0 {
		say(lang.Text{"mỗi phiếu đồng ý không quá %s tên", "at most %s name(s) marked on a paper"}, write(r.Marks))
	}
	switch {
	case oneBox(l, r):
	case r.Both == tally.BothPaper:
		say(lang.Text{
			"phiếu đánh dấu cả hai ô của một tên là không hợp lệ",
			"a paper with both boxes of a name marked is invalid",
		})
	default:
		say(lang.Text{
			"tên bị đánh dấu cả hai ô coi như không đánh dấu", "both boxes of a name marked count as no mark",
		})
	}
	if r.Blank == tally.BlankInvalid {
		say(lang.Text{"phiếu không đánh dấu là không hợp lệ", "a blank paper is invalid"})
	} else {
		say(lang.Text{
			"phiếu không đánh dấu vẫn hợp lệ, không tính là đồng ý", "a blank paper is valid but not a vote in favour",
		})
	}
	return list(parts)
}

// Arithmetic says why a name passes or not, so that anybody can check it: "Cần trên 1/2 tổng số 13 đơn vị thành viên:
// 07 phiếu. Được 09 (69,23%). Đạt."
func Arithmetic(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, write Figures) string {
	if n.Needed == 0 { // it is not known of how many
		return Got(l, r, n, write)
	}
	return Needed(l, m, r, n, write) + " " + Got(l, r, n, write)
}

// Got says what a name got and whether that is enough: "Được 09 (69,23%). Đạt." Where the most votes win, English says
// the votes alone.
func Got(l lang.Speaker, r tally.Rule, n tally.NameResult, write Figures) string {
	s := l.T(lang.Text{"Được %s", "Received %s"}, write(n.Agree))
	if r.Threshold.Num == 0 && l.Speaks() == lang.English {
		return s + "."
	}
	if n.Percent != "" {
		s += " (" + percent(l.Speaks(), n) + ")"
	}
	switch {
	case n.Passes && n.Agree < n.Needed: // by the Chair's casting vote
		return s + "."
	case n.Passes:
		return s + l.T(lang.Text{". Đạt.", ": enough."})
	}
	return s + l.T(lang.Text{". Không đạt.", ": not enough."})
}

// Needed says how many votes a name needs: "Cần trên 1/2 tổng số 13 đơn vị thành viên: 07 phiếu." A member that does not vote
// on itself has left the number they are a share of.
func Needed(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, write Figures) string {
	return l.T(lang.Text{"Cần %s.", "Needed: %s."}, needs(l, m, r, n, write))
}

func needs(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, write Figures) string {
	if r.Threshold.Num == 0 {
		return l.T(lang.Text{"ít nhất %s %s", "at least %s %s"}, write(n.Needed), voices(m))
	}
	return l.T(lang.Text{"%[3]s: %[1]s %[2]s", "%[1]s %[2]s, %[3]s"}, write(n.Needed), voices(m),
		leastOf(l, m, r, n, write))
}

// leastOf says what share of whom a name needs: "trên 1/2 tổng số 13 đơn vị thành viên".
func leastOf(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, write Figures) string {
	least := lang.Text{"ít nhất %s tổng số %s %s", "at least %s of %s %s"}
	switch {
	case r.Strict:
		least = lang.Text{"trên %s tổng số %s %s", "more than %s of %s %s"}
	case r.Threshold.Num == r.Threshold.Den:
		least = lang.Text{"%s tổng số %s %s", "%s of %s %s"}
	}
	s := l.T(least, share(r.Threshold), write(n.Base), basesOf(m)[r.Base])
	if out := n.Recused + n.Away; out > 0 && r.Base != tally.Cast {
		s += l.T(lang.Text{
			" (không tính %s đơn vị không biểu quyết về chính đơn vị mình)", ", excluding %s as the candidate",
		},
			write(out))
	}
	return s
}

// share writes hundredths, and all there are, as a percentage, as the rules themselves do, and halves and the like in
// English words; other fractions as they are.
func share(f tally.Fraction) lang.Text {
	switch f.Den {
	case 100:
		return lang.Same(fmt.Sprintf("%d%%", f.Num))
	case f.Num:
		return lang.Text{"100%", "all"}
	}
	if words, ok := shareWords[f]; ok {
		return lang.Text{f.String(), words}
	}
	return lang.Same(f.String())
}

var shareWords = map[tally.Fraction]string{
	{Num: 1, Den: 2}: "half",
	{Num: 1, Den: 3}: "one-third",
	{Num: 2, Den: 3}: "two-thirds",
	{Num: 1, Den: 4}: "one-quarter",
	{Num: 3, Den: 4}: "three-quarters",
}

// percent writes a name's share: "69,23%", "69.23%"; nothing where there is none.
func percent(l lang.Lang, n tally.NameResult) string {
	if n.Percent == "" {
		return ""
	}
	return decimal(l, string(n.Percent)) + "%"
}

// methodWords says how a round is held.
func methodWords(m meeting.Method) lang.Text {
	switch {
	case m.Secret():
		return lang.Text{"bỏ phiếu kín", "secret ballot"}
	case m == meeting.RollCallVote:
		return lang.Text{"biểu quyết gọi tên", "roll call"}
	case m == meeting.Consensus:
		return lang.Text{"lấy ý kiến nhất trí", "general consent"}
	}
	return lang.Text{"biểu quyết giơ tay", "show of hands"}
}

// act is what the hall does in a round.
func act(m meeting.Method) lang.Text {
	switch {
	case m.Secret():
		return lang.Text{"bỏ phiếu", "ballot"}
	case m == meeting.Consensus:
		return lang.Text{"lấy ý kiến", "vote"}
	}
	return lang.Text{"biểu quyết", "vote"}
}

// voices are what is counted for a name: papers, or those who agree.
func voices(m meeting.Method) lang.Text {
	if m.Secret() {
		return lang.Text{"phiếu", "vote(s)"}
	}
	return lang.Text{"ý kiến đồng ý", "vote(s)"}
}

// agreements is what names are put in order by: papers, or those who agree where there are none.
func agreements(m meeting.Method) lang.Text {
	if m.Secret() {
		return lang.Text{"số phiếu", "votes"}
	}
	return lang.Text{"số tán thành", "votes"}
}

// level says that names have as many votes as each other.
func level(m meeting.Method) lang.Text {
	if m.Secret() {
		return lang.Text{"bằng phiếu", "tied"}
	}
	return lang.Text{"bằng nhau", "tied"}
}

// basesOf says what a share is a share of where votes are counted so.
func basesOf(m meeting.Method) map[tally.Base]lang.Text {
	if m.Secret() {
		return baseWords
	}
	return openBaseWords
}

// wayWords says how a tie may be settled, as a rule names it.
func (s style) wayWords(way meeting.Way, m meeting.Method) string {
	switch way {
	case meeting.RunOff:
		return s.in(lang.Text{"%s lại giữa những tên %s", "a further %s between the %s"}, act(m), level(m))
	case meeting.HigherScore:
		return s.in(lang.Text{"chọn theo điểm cao hơn", "the higher score"})
	case meeting.Lot:
		return s.in(lang.Text{"bốc thăm", "a lot"})
	case meeting.ChairWay:
		return s.in(lang.Text{"theo kết luận của chủ tọa", "the Chair's decision"})
	case meeting.Council:
		return s.in(lang.Text{"chuyển Hội đồng Thi đua - Khen thưởng xem xét", "referral to the parent body"})
	}
	return s.in(lang.Text{"để trống", "the place stays vacant"})
}
