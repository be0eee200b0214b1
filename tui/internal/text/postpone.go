package text

import "thuky/meeting/lang"

// Texts of the form that postpones an election.
var (
	ElectionPostpone      = lang.Text{"hoãn bầu cử", "postpone an election"}
	PostponementRecorded  = lang.Text{"Đã ghi việc hoãn ở mục “%s”.", "The postponement is minuted under “%s”."}
	PostponedElection     = lang.Text{"Cuộc bầu cử", "Election"}
	AllRemainingElections = lang.Text{"tất cả các cuộc còn lại", "all that remain"}
	PostponementHint      = lang.Text{
		"Có thể để trống. Biên bản sẽ có thêm một câu; xóa câu ấy là thôi hoãn.",
		"Optional. This adds a sentence to the minutes. To cancel the postponement, delete that sentence.",
	}
)

// ListPostponed is the status of the list of candidates for a postponed election.
var ListPostponed = lang.Text{"đã hoãn bầu cử", "election postponed"}

// Sentences that the form adds to the minutes, in the meeting's language.
var (
	OneElectionPostponed  = lang.Text{"Cuộc bầu cử (%s) được hoãn lại.", "The election (%s) was postponed."}
	AllElectionsPostponed = lang.Text{"Việc bầu cử được hoãn lại.", "The elections were postponed."}
	RemainingPostponed    = lang.Text{
		"Các cuộc bầu cử còn lại được hoãn lại.", "The remaining elections were postponed.",
	}
	PostponementReason = lang.Text{"Lý do: %s.", "Reason: %s."}
)
