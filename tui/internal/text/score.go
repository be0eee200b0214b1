package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts about scores and scoring criteria.
var (
	ScoresName      = lang.Text{"Điểm", "Scores"}
	ScoresOf        = lang.Text{"%d / %d đơn vị có điểm", "%d of %d have scores"}
	ScoresLack      = lang.Text{"thiếu %d", "%d missing"}
	RankingSection  = lang.Text{"Bảng điểm", "Scores"}
	CriteriaSection = lang.Text{"Tiêu chí", "Criteria"}
	RegisterSection = lang.Text{"Đăng ký thi đua", "Entries"}
	ScoresCrossed   = lang.Text{"nhập điểm thẩm định", "enter verified scores"}
	ScoresSelf      = lang.Text{"nhập điểm tự chấm", "enter their own scores"}
	ScoresNone      = lang.Text{
		"Ở đây sẽ là điểm và thứ hạng của các đơn vị.", "The scores and ranks of the members will stand here.",
	}
	ScoresFirst = lang.Text{
		"Chưa có tiêu chí: nhấn → rồi + để thêm, hoặc Ctrl+O lấy điểm từ tệp.",
		"No criteria yet: press → and + to add them, or Ctrl+O for a file.",
	}
	ScoresUsed = lang.Text{
		"Điểm thẩm định; nơi chưa có thì điểm tự chấm. Điểm thưởng cộng vào, điểm trừ trừ đi.",
		"Verified scores, else their own. Bonuses are added, penalties taken off.",
	}
	ColRank      = lang.Text{"Hạng", "Rank"}
	ColSelf      = lang.Text{"Tự chấm", "Own"}
	ColTotal     = lang.Text{"Tổng", "Total"}
	RankTied     = lang.Text{"%d=", "%d="}
	CriteriaNone = lang.Text{
		"Ở đây sẽ là các tiêu chí; có thể dán cả danh sách, mỗi dòng một tiêu chí.",
		"The criteria will stand here; a whole list can be pasted, one a line.",
	}
	CriterionAdd    = lang.Text{"thêm tiêu chí", "add criterion"}
	CriterionEdit   = lang.Text{"sửa tiêu chí", "edit criterion"}
	CriterionRemove = lang.Text{"xóa tiêu chí", "remove criterion"}
	CriterionName   = lang.Text{"Tiêu chí", "Criterion"}
	CriterionKind   = lang.Text{"Loại điểm", "Kind"}
	CriterionMax    = lang.Text{"Điểm tối đa", "Maximum"}
	CriterionMaxTip = lang.Text{"0: không giới hạn.", "0: none."}
	ColMax          = lang.Text{"Tối đa", "Max"}
	NoMax           = lang.Text{"không giới hạn", "none"}
	MaxSum          = lang.Text{"Tổng điểm chuẩn: %s", "Basic points in all: %s"}
	MaxOf           = lang.Text{"%s · tối đa %s", "%s · at most %s"}
)

// CriterionKinds holds the display name of each type of scoring criterion. The
// type determines how the criterion's points count towards the total.
var CriterionKinds = map[meeting.CriterionKind]lang.Text{
	meeting.Basic:   {"điểm chuẩn", "basic"},
	meeting.Bonus:   {"điểm thưởng", "bonus"},
	meeting.Penalty: {"điểm trừ", "penalty"},
}

// Texts of the list of members, people and teams that are entered for awards.
var (
	RegisterAdd     = lang.Text{"thêm đăng ký", "add an entry"}
	RegisterUnits   = lang.Text{"mọi đơn vị đăng ký", "enter every member"}
	RegisterStrike  = lang.Text{"loại, có lý do", "rule out, with a reason"}
	RegisterRestore = lang.Text{"đủ điều kiện trở lại", "eligible again"}
	RegisterRemove  = lang.Text{"xóa dòng nhập nhầm", "delete an entry made by mistake"}
	RegisterUnit    = lang.Text{"Đơn vị", "Member"}
	RegisterNames   = lang.Text{"Đăng ký cho", "Who is entered"}
	RegisterHint    = lang.Text{
		"Cá nhân, tập thể: mỗi dòng một tên, dán được cả danh sách. Để trống: chính đơn vị đăng ký.",
		"People or groups, one a line; lists can be pasted. Empty: the member itself.",
	}
	RegisterNone = lang.Text{
		"Ở đây sẽ là những đơn vị đã đăng ký danh hiệu.", "Those who have entered for an award will stand here.",
	}
	RegisterEligible = lang.Text{"✓ đủ điều kiện", "✓ eligible"}
	RegisterStruck   = lang.Text{"✗ bị loại", "✗ ruled out"}
	FunnelLine       = lang.Text{"%d đăng ký · %d bị loại · còn %d", "%d entered · %d ruled out · %d remain"}
	FunnelReason     = lang.Text{"%s\u00a0(%d)", "%s\u00a0(%d)"} // keeps the number on the same line
	FunnelWhole      = lang.Text{"cả %d danh hiệu: %s", "all %d together: %s"}
)

// Texts for using scores and the entries for awards to nominate candidates and
// to break ties.
var (
	NominateTop      = lang.Text{"đề cử theo điểm", "nominate by score"}
	NominateTopCount = lang.Text{"Số đơn vị điểm cao nhất", "How many of the best"}
	NominateTopHint  = lang.Text{
		"Bằng điểm ở vị trí cuối thì đề cử tất cả các đơn vị bằng điểm.",
		"Of a tie for the last place, all are nominated.",
	}
	ByScore            = lang.Text{"chủ trì căn cứ kết quả chấm điểm", "the Chair, by the scores"}
	StruckOut          = lang.Text{"bị loại khi đăng ký: %s", "ruled out: %s"}
	NominateRegistered = lang.Text{"đề cử theo đăng ký", "nominate those entered"}
	NominatedSoFar     = lang.Text{"đã có %d, vừa ghi %s", "%d so far, the last: %s"}
	NominatedMany      = lang.Text{"Đã đề cử %d.", "%d nominated."}
	ScoreRank          = lang.Text{"%s điểm · hạng %d", "%s points · rank %d"}
	ScoreReason        = lang.Text{"Điểm: %s.", "Scores: %s."}
)

// scoreEventNames names the event types of scoring.
var scoreEventNames = map[string]lang.Text{
	"criteria-set":   {"tiêu chí chấm điểm", "scoring criteria"},
	"scores-entered": {"nhập điểm", "scores entered"},
}
