package text

import "thuky/meeting/lang"

// Texts for a name that is typed in the field for a motion's result.
var (
	NameFirstHint = lang.Text{"Có thể gõ tên người đề xuất trước.", "You may type the proposer's name first."}
	NameGoesTo    = lang.Text{"Nhấn Enter để ghi tên này vào ô “%s”.", "Press Enter to put this name in “%s”."}
)

// OnVoiceVote is a motion's result in other words. Its argument is the outcome.
var OnVoiceVote = lang.Text{"%s bằng biểu quyết miệng", "%s on a voice vote"}

// Texts for a member who asks that an abstention or a vote against be recorded by name.
var (
	NamedVote = &Command{
		Label:    lang.Text{"ghi tên người bảo lưu ý kiến", "minute an abstention or dissent"},
		Synonyms: lang.Text{"không có ý kiến, không tán thành", "abstain, abstained, against, objection, record by name"},
	}
	NamedVoteSide   = lang.Text{"Ghi là", "To record"}
	NamedVoteHint   = lang.Text{"Thêm một câu vào biên bản. Số phiếu không đổi.", "This adds a sentence. The count stays."}
	NamedAbstention = lang.Text{"không có ý kiến", "abstention"}
	NamedAgainst    = lang.Text{"không tán thành", "vote against"}

	// These are in the meeting's language.
	NamedVoteSentence    = lang.Text{"%s đề nghị ghi vào biên bản là mình %s.", "%s asked that their %s be recorded."}
	NamedVoteOnAmendment = lang.Text{
		"Về đề nghị sửa đổi, %s đề nghị ghi vào biên bản là mình %s.",
		"On the amendment, %s asked that their %s be recorded.",
	}
)

// BaseForAllHint explains the total in the form that starts a meeting's first ballot.
var BaseForAllHint = lang.Text{
	"Có mặt %d trong số %d. Chọn một lần cho các lần bầu còn lại.",
	"%d of %d are present. Your choice also applies to the other elections.",
}
