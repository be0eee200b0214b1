package terms

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

// BallotBaseNouns names each total that a majority can be calculated from in a
// secret ballot.
var BallotBaseNouns = map[tally.Base]lang.Text{
	tally.Members:  {"đơn vị thành viên", "member(s)"},
	tally.Present:  {"đơn vị có mặt", "member(s) present"},
	tally.Voters:   {"đơn vị tham gia bỏ phiếu", "member(s) voting"},
	tally.Issued:   {"phiếu phát ra", "paper(s) issued"},
	tally.Returned: {"phiếu thu về", "paper(s) returned"},
	tally.Valid:    {"phiếu hợp lệ", "valid paper(s)"},
	tally.Marked:   {"phiếu có đánh dấu", "paper(s) with a mark"},
	tally.Cast:     {"phiếu bày tỏ ý kiến", "vote(s) cast"},
}

// MembersVotingNoun replaces the nouns for ballot papers in an open vote.
var MembersVotingNoun = lang.Text{"đơn vị tham gia biểu quyết", "member(s) voting"}

// openVoteBaseNouns names each total that a majority can be calculated from in
// a vote that is not secret.
var openVoteBaseNouns = map[tally.Base]lang.Text{
	tally.Members:  BallotBaseNouns[tally.Members],
	tally.Present:  BallotBaseNouns[tally.Present],
	tally.Voters:   MembersVotingNoun,
	tally.Issued:   MembersVotingNoun,
	tally.Returned: MembersVotingNoun,
	tally.Valid:    MembersVotingNoun,
	tally.Marked:   MembersVotingNoun,
	tally.Cast:     {"ý kiến đồng ý và không đồng ý", "vote(s) cast"},
}

// ForOrAgainstRule describes the votes that a name needs if [meeting.Round.IsForOrAgainst] is true.
var ForOrAgainstRule = lang.Text{"số đồng ý nhiều hơn số không đồng ý", "more votes for than against"}

// RoundRuleWords is like [RuleWords] for the vote r.
func (w *Writer) RoundRuleWords(r *meeting.Round, format Figures) string {
	if r.IsForOrAgainst() {
		return w.T(ForOrAgainstRule)
	}
	return RuleWords(SpeakerAbout(w, w.M.Election(r.Election)), r.Method, PrintedRule(r), format)
}

// The texts of [RuleWords] that mention seats.
var (
	mostVotesForSeats = lang.Text{"nhiều đồng ý nhất, không quá %s tên", "the most votes in favour, for %s seats"}
	seatsClause       = lang.Text{
		"; lấy không quá %s chỉ tiêu theo thứ tự %s từ cao xuống thấp", "; %s seat(s), filled in order of %s",
	}
)

// RuleWords describes the rule r for a vote by method m, as one sentence
// without a full stop.
func RuleWords(l lang.Speaker, m meeting.Method, r tally.Rule, format Figures) string {
	if describe := ballot.DefinitionOf(r).Describe; describe != nil {
		majority := DescribeRequiredShare(l, r.Threshold, r.Strict, MajorityBaseNoun(m, r), format)
		return describe(ballot.Wording{Speaker: l, Number: format}, r, majority)
	}
	if l.Speaks() == lang.English && r.Threshold.Num == 0 && r.Quota > 0 {
		if r.Quota == 1 {
			return l.T(lang.Text{"nhiều đồng ý nhất", "the most votes in favour"})
		}
		return l.T(mostVotesForSeats, format(r.Quota))
	}
	s := l.T(lang.Text{"đạt %s", "%s in favour"},
		DescribeRequiredShare(l, r.Threshold, r.Strict, MajorityBaseNoun(m, r), format))
	if r.Threshold.Num == 0 {
		s = l.T(lang.Text{"đạt ít nhất %s, không tính theo tỷ lệ", "at least %s in favour, whatever the share"},
			format(1))
	}
	if r.Quota > 0 {
		s += l.T(seatsClause, format(r.Quota), NounForNumberOfVotes(m))
	}
	return s
}

// DescribeRequiredShare describes the share of a total that a candidate needs,
// such as "more than half of the members". base is the name of that total.
func DescribeRequiredShare(l lang.Speaker, f tally.Fraction, strict bool, base lang.Text, format Figures) string {
	switch {
	case f.Num == 0:
		return l.T(lang.Text{"ít nhất %s, không tính theo tỷ lệ", "at least %s"}, format(1))
	case strict:
		return l.T(lang.Text{"trên %s tổng số %s", "more than %s of the %s"}, formatFraction(f), base)
	case f.Num == f.Den:
		return l.T(lang.Text{"100%% tổng số %s", "all of the %s"}, base)
	}
	return l.T(lang.Text{"từ %s tổng số %s trở lên", "at least %s of the %s"}, formatFraction(f), base)
}

// MarkWords describes how a ballot paper is marked under the rule r and when it
// is invalid, as one sentence without a full stop.
func MarkWords(l lang.Speaker, r tally.Rule, format Figures) string {
	return prose.JoinSemicolons(ballot.TypeForRule(r).Rules(ballot.Wording{Speaker: l, Number: format}))
}

// Arithmetic explains why the candidate n passes or fails, so that anyone can
// check it. It gives the votes needed, the votes received and the outcome.
func Arithmetic(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, format Figures) string {
	if n.Needed == 0 { // the total is unknown
		return Got(l, r, n, format)
	}
	return Needed(l, m, r, n, format) + " " + Got(l, r, n, format)
}

// Got returns text stating how many votes the candidate n received, with their
// percentage, and whether they are enough. If the most votes win, the English
// text gives only the votes.
func Got(l lang.Speaker, r tally.Rule, n tally.NameResult, format Figures) string {
	if r.Threshold.Num == 0 && l.Speaks() == lang.English {
		return l.T(lang.Text{"Được %s.", "Received %s."}, format(n.Agree))
	}
	received := VotesReceivedClause(l, r, n, format)
	switch {
	case n.Passes && n.Agree < n.Needed: // passed on the chair's casting vote
		return received + "."
	case n.Passes:
		return received + l.T(lang.Text{". Đạt.", ": enough."})
	}
	return received + l.T(lang.Text{". Không đạt.", ": not enough."})
}

// VotesReceivedClause returns a clause stating how many votes the candidate n
// received, with their percentage if it is known.
func VotesReceivedClause(l lang.Speaker, r tally.Rule, n tally.NameResult, format Figures) string {
	s := l.T(lang.Text{"Được %s", "Received %s"}, format(n.Agree))
	if n.Percent != "" {
		s += " (" + n.ShareUnder(r).Format(l.Speaks()) + ")"
	}
	return s
}

// Needed returns a sentence stating how many votes the candidate n needs, and
// which share of which total that is. The total excludes a member who may not
// vote on their own candidacy.
func Needed(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, format Figures) string {
	return l.T(lang.Text{"Cần %s.", "Needed: %s."}, VotesNeededClause(l, m, r, n, format))
}

// NeededSentence is like [Needed] for the candidate or motion n in the vote r.
func (w *Writer) NeededSentence(r *meeting.Round, n tally.NameResult) string {
	return Needed(w, r.Method, PrintedRule(r), n, w.VoteCountFormatter(r))
}

// RequiredShare is like [DescribeRequiredShare] for the rule of the vote r.
func (w *Writer) RequiredShare(r *meeting.Round, format Figures) string {
	if r.IsForOrAgainst() {
		return w.T(ForOrAgainstRule)
	}
	return DescribeRequiredShare(w, r.Rule.Threshold, r.Rule.Strict, BaseNoun(r), format)
}

// BaseNoun is like [MajorityBaseNoun] for the vote r.
func BaseNoun(r *meeting.Round) lang.Text { return MajorityBaseNoun(r.Method, PrintedRule(r)) }

// VotesNeededClause returns a clause stating how many votes the candidate n
// needs, and which share of which total that is. Unlike [Needed], it has no
// label or full stop.
func VotesNeededClause(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, format Figures) string {
	if r.Threshold.Num == 0 {
		return l.T(lang.Text{"ít nhất %s %s", "at least %s %s"}, format(n.Needed), NounAfterVoteCount(m))
	}
	return l.T(lang.Text{"%[3]s: %[1]s %[2]s", "%[1]s %[2]s, %[3]s"}, format(n.Needed), NounAfterVoteCount(m),
		thresholdClause(l, m, r, n, format))
}

// thresholdClause describes the share of the total that the candidate n needs,
// such as more than half of the 13 members.
func thresholdClause(l lang.Speaker, m meeting.Method, r tally.Rule, n tally.NameResult, format Figures) string {
	template := lang.Text{"ít nhất %s tổng số %s %s", "at least %s of %s %s"}
	switch {
	case r.Strict:
		template = lang.Text{"trên %s tổng số %s %s", "more than %s of %s %s"}
	case r.Threshold.Num == r.Threshold.Den:
		template = lang.Text{"%s tổng số %s %s", "%s of %s %s"}
	}
	s := l.T(template, formatFraction(r.Threshold), format(n.Base), MajorityBaseNoun(m, r))
	if excluded := n.Recused + n.Away; excluded > 0 && r.Base != tally.Cast {
		s += l.T(lang.Text{
			" (không tính %s đơn vị không biểu quyết về chính đơn vị mình)", ", excluding %s as the candidate",
		}, format(excluded))
	}
	return s
}

// TiedAdjective returns the word for candidates who have equal votes under
// method m.
func TiedAdjective(m meeting.Method) lang.Text {
	if m.Secret() {
		return lang.Text{"bằng phiếu", "tied"}
	}
	return lang.Text{"bằng nhau", "tied"}
}

// presentOrByProxy is a base that exists only for wording. See [PrintedRule].
const presentOrByProxy tally.Base = "present-or-by-proxy"

// PrintedRule returns the rule of r for describing it, and not for counting. If proxies
// alone widened a majority of the members present, its base says so.
func PrintedRule(r *meeting.Round) tally.Rule {
	rule := r.Rule
	addsOnlyProxies := r.RuleAsOpened().Base == tally.Present && r.Proxies > 0 && r.Written == 0
	if addsOnlyProxies && !rule.Weighted && ballot.UsesMajority(rule) {
		rule.Base = presentOrByProxy
	}
	return rule
}

// MajorityBaseNoun returns the name of the total, such as the members present,
// from which the rule r calculates its majority under the voting method m.
func MajorityBaseNoun(m meeting.Method, r tally.Rule) lang.Text {
	switch {
	case r.Base == presentOrByProxy:
		return lang.Text{"đơn vị có mặt hoặc ủy quyền", "member(s) present in person or by proxy"}
	case r.Weighted:
		return weightedBaseNouns[r.Base]
	case m.Secret():
		return BallotBaseNouns[r.Base]
	}
	return openVoteBaseNouns[r.Base]
}

// DescribeTieBreak describes a way to settle a tie, for the text of a rule.
func (w *Writer) DescribeTieBreak(way meeting.Way, m meeting.Method) string {
	if way == meeting.RunOff {
		format := lang.Text{"%s lại giữa những tên %s", "a further %s between the %s"}
		return w.localise(format, NounForVotingMethod(m), TiedAdjective(m))
	}
	return w.localise(cmp.Or(tieBreakRules[way], lang.Text{"để trống", "the seat stays vacant"}))
}

var tieBreakRules = map[meeting.Way]lang.Text{
	meeting.HigherScore: {"chọn theo điểm cao hơn", "the higher score"},
	meeting.Lot:         {"bốc thăm", "a lot"},
	meeting.ChairWay:    {"theo kết luận của chủ tọa", "the Chair's decision"},
	meeting.Council:     {"chuyển Hội đồng Thi đua - Khen thưởng xem xét", "referral to the parent organisation"},
}

// weightedBaseNouns names each total that a majority can be calculated from, if
// members have different numbers of votes.
var weightedBaseNouns = map[tally.Base]lang.Text{
	tally.Members:  {"phiếu biểu quyết hiện có", "total vote(s)"},
	tally.Present:  {"phiếu biểu quyết có mặt", "vote(s) present"},
	tally.Voters:   {"phiếu biểu quyết dự họp", "vote(s) represented"},
	tally.Issued:   {"phiếu biểu quyết phát ra", "vote(s) issued"},
	tally.Returned: {"phiếu biểu quyết thu về", "vote(s) returned"},
	tally.Valid:    {"phiếu biểu quyết hợp lệ", "valid vote(s)"},
	tally.Marked:   {"phiếu biểu quyết có đánh dấu", "vote(s) on marked papers"},
	tally.Cast:     {"phiếu tán thành và không tán thành", "vote(s) cast"},
}

// NameOfTotalForMajority returns a label for base, such as "votes present". The
// base is the total against which a majority is measured.
func NameOfTotalForMajority(l lang.Speaker, base tally.Base) string {
	return l.T(lang.Same("%s"), weightedBaseNouns[base])
}
