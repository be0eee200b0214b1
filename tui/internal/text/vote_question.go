package text

import "thuky/meeting/lang"

// Texts for a name that is typed in the field for a motion's result.
var (
	NameFirstHint = lang.Text{"Có thể gõ tên người đề xuất trước.", "You may type the proposer's name first."}
	NameGoesTo    = lang.Text{"Nhấn Enter để ghi tên này vào ô “%s”.", "Press Enter to put this name in “%s”."}
)

// OnVoiceVote is a motion's result in other words. Its argument is the outcome.
var OnVoiceVote = lang.Text{"%s bằng biểu quyết miệng", "%s on a voice vote"}

// Texts for a member who asks that an abstention be recorded by name.
var (
	NamedVote = &Command{
		Label:    lang.Text{"ghi tên người không có ý kiến", "record an abstention by name"},
		Synonyms: lang.Text{"không biểu quyết", "abstain, abstained"},
	}
	NamedVoteHint = lang.Text{
		"Thêm một câu vào biên bản. Số phiếu không đổi.", "This adds a sentence. The count stays.",
	}

	// NamedVoteSentences holds the sentence for a motion and, under true, for an amendment.
	NamedVoteSentences = map[bool]lang.Text{
		false: {"%s đề nghị ghi biên bản là mình không có ý kiến.", "%s asked that their abstention be recorded."},
		true: {
			"%s đề nghị ghi biên bản là mình không có ý kiến về sửa đổi.",
			"%s asked that their abstention on the amendment be recorded.",
		},
	}
)

// BaseForAllHint explains the total in the form that starts a meeting's first ballot.
var BaseForAllHint = lang.Text{
	"Có mặt %d trong số %d. Chọn một lần cho các lần bầu còn lại.",
	"%d of %d are present. Your choice also applies to the other elections.",
}
